package donation

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// PoolStatus is the state of a pool.
type PoolStatus string

// The states of a pool. An exhausted one is active again when money comes back.
const (
	PoolActive    PoolStatus = "active"
	PoolPaused    PoolStatus = "paused"
	PoolExhausted PoolStatus = "exhausted"
)

// Pool is money that is added to what others give.
type Pool struct {
	ID        store.ID      `cbor:"1,keyasint"`
	Tenant    string        `cbor:"2,keyasint"`
	Label     string        `cbor:"3,keyasint"` // encrypted under the appliance's key
	Currency  string        `cbor:"4,keyasint"`
	Total     ledger.Amount `cbor:"5,keyasint"`
	Left      ledger.Amount `cbor:"6,keyasint"`
	Ratio     int64         `cbor:"7,keyasint"` // of a donation, in parts per million
	Most      ledger.Amount `cbor:"8,keyasint"` // for one donation
	Status    PoolStatus    `cbor:"9,keyasint"`
	CreatedAt store.Time    `cbor:"10,keyasint"`
	Returned  ledger.Amount `cbor:"11,keyasint,omitempty" since:"5"` // to its sponsor
}

var (
	pools         = store.NewTable("donation.pools", func(p *Pool) store.ID { return p.ID })
	poolsByTenant = store.AddIndex(pools, "created", func(p *Pool) (store.Pair[store.Text, store.Newest], bool) {
		return store.PairOf(store.Text(p.Tenant), store.Newest(p.CreatedAt)), true
	})
	// matching has the pools that add to donations, the oldest first.
	matching = store.AddIndex(pools, "matching", func(p *Pool) (store.Pair[store.Text, store.Time], bool) {
		return store.PairOf(store.Text(p.Tenant+" "+p.Currency), p.CreatedAt), p.Status == PoolActive
	})
)

// Pools visits the pools of a tenant, newest first.
func Pools(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, Pool] {
	return poolsByTenant.Scan(r, store.Text(tenant), after)
}

// PoolTotal is how many pools a tenant has.
func PoolTotal(r store.Reader, tenant string) int64 { return countOf(r, poolCount, tenant) }

// account holds the money of a pool.
func (p *Pool) account() store.ID {
	return ledger.Clearing(p.Tenant, ledger.Matching, p.Currency, string(p.ID))
}

// Funding is the input of OpenPool.
type Funding struct {
	Label   string         `cbor:"1,keyasint"`
	Wallet  store.ID       `cbor:"2,keyasint"`
	Total   ledger.Amount  `cbor:"3,keyasint"`
	Ratio   int64          `cbor:"4,keyasint"`
	Most    ledger.Amount  `cbor:"5,keyasint"`
	Booking wallet.Booking `cbor:"6,keyasint"`
}

// OpenPool moves money of an administrator into a new pool.
var OpenPool = fsm.Command[Funding, Pool]{
	Name: "donation.open_pool/1",
	Rejects: fsm.Rejections{identity.ErrForbidden, wallet.ErrNotFound, wallet.ErrInactive, wallet.ErrAboveCap, wallet.ErrKYCRequired,
		ledger.ErrInsufficient},
	Words: fsm.Words{Act: "open a matching pool from {party:Wallet}", Group: "money"},
}

func openPool(ctx *fsm.Context, c Funding) (Pool, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.QGoodAdmin) {
		return Pool{}, identity.ErrForbidden
	}
	p := Pool{
		ID: ctx.NewID("mp"), Tenant: ctx.Actor.Tenant, Label: c.Label, Total: c.Total, Left: c.Total, Ratio: c.Ratio, Most: c.Most,
		Status: PoolActive, CreatedAt: ctx.Now,
	}
	done, err := wallet.Move(ctx, &wallet.Operation{
		Kind: "donation", Action: "matching_pool_opened", Event: PooledEvent,
		Payer: wallet.Side{Own: true, Missing: wallet.ErrNotFound, Inactive: wallet.ErrInactive},
		Payee: wallet.Side{System: ledger.Matching, Rail: string(p.ID)},
	}, &wallet.Transfer{From: c.Wallet, Amount: c.Total, Booking: c.Booking})
	if err != nil {
		return Pool{}, err
	}
	p.Currency = done.Currency
	pools.Put(ctx, p)
	count(ctx, poolCount, p.Tenant, 1)
	return p, nil
}

// PausePool stops a pool from adding to donations.
var PausePool = fsm.Command[Subject, Pool]{
	Name: "donation.pause_pool/1", Rejects: fsm.Rejections{identity.ErrForbidden, ErrNoActivePool},
	Words: fsm.Words{Act: "pause matching pool {ID}", Group: "money"},
}

func pausePool(ctx *fsm.Context, c Subject) (Pool, error) {
	return switchPool(ctx, c.ID, PoolActive, PoolPaused, "matching_pool_paused", ErrNoActivePool)
}

// ResumePool lets a paused pool go on.
var ResumePool = fsm.Command[Subject, Pool]{
	Name: "donation.resume_pool/1", Rejects: fsm.Rejections{identity.ErrForbidden, ErrNoPausedPool},
	Words: fsm.Words{Act: "resume matching pool {ID}", Group: "money"},
}

func resumePool(ctx *fsm.Context, c Subject) (Pool, error) {
	return switchPool(ctx, c.ID, PoolPaused, PoolActive, "matching_pool_resumed", ErrNoPausedPool)
}

func switchPool(ctx *fsm.Context, id store.ID, from, to PoolStatus, action string, otherwise *fsm.Rejection) (Pool, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.QGoodAdmin) {
		return Pool{}, identity.ErrForbidden
	}
	p, ok := pools.Get(ctx, id)
	if !ok || p.Tenant != ctx.Actor.Tenant || p.Status != from {
		return Pool{}, otherwise
	}
	p.Status = to
	pools.Put(ctx, p)
	identity.Audit(ctx, identity.MoneyTrail, store.ID(ctx.Actor.ID), action, fsm.Text("poolId", string(p.ID)))
	return p, nil
}
