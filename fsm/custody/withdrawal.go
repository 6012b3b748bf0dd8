package custody

import (
	"crypto/sha256"
	"encoding/hex"
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Status is the State of a withdrawal by the external signer, and whom it waits for.
type Status string

// The statuses of a withdrawal.
const (
	AwaitingTravelRule Status = "awaiting_travel_rule"
	AwaitingSignatures Status = "requested"
	Signed             Status = "signed"
	Cancelling         Status = "cancelling"
	Broadcast          Status = "broadcast"
	Confirmed          Status = "confirmed"
	RolledBack         Status = "rolled_back"
)

// Statuses lists them all.
var Statuses = []Status{AwaitingTravelRule, AwaitingSignatures, Signed, Cancelling, Broadcast, Confirmed, RolledBack}

var states = map[Status]State{
	AwaitingTravelRule: Requested, AwaitingSignatures: Requested, Signed: Submitted, Cancelling: Submitted,
	Broadcast: Mined, Confirmed: Settled, RolledBack: Failed,
}

// State says what is certain in a status.
func (s Status) State() State { return states[s] }

// Terms are what a customer asks for. They never change.
type Terms struct {
	Asset       string        `cbor:"1,keyasint"`
	Network     string        `cbor:"2,keyasint"`
	Amount      ledger.Amount `cbor:"3,keyasint"`
	To          string        `cbor:"4,keyasint"`           // as the customer has spelt it
	Beneficiary string        `cbor:"5,keyasint,omitempty"` // encrypted
	Note        string        `cbor:"6,keyasint,omitempty"` // encrypted
}

// Withdrawal is a customer's money on its way to a chain.
type Withdrawal struct {
	ID            store.ID       `cbor:"1,keyasint"`
	User          store.ID       `cbor:"2,keyasint"`
	Status        Status         `cbor:"3,keyasint"`
	Terms         Terms          `cbor:"4,keyasint"`
	Fee           ledger.Amount  `cbor:"5,keyasint,omitempty"`
	Approvals     approval.Count `cbor:"6,keyasint"`
	Transaction   store.ID       `cbor:"7,keyasint"`           // which holds amount and fee
	Transfer      store.ID       `cbor:"8,keyasint,omitempty"` // of the Travel Rule
	TravelOpen    bool           `cbor:"9,keyasint,omitempty"` // the Transfer is not accepted
	TxID          string         `cbor:"10,keyasint,omitempty"`
	Confirmations int64          `cbor:"11,keyasint,omitempty"`
	ExpiresAt     store.Time     `cbor:"12,keyasint,omitempty"` // unless it is signed by then
	PlayAt        store.Time     `cbor:"13,keyasint,omitempty"` // when the sandbox answers for the signer
	Reason        string         `cbor:"14,keyasint,omitempty"` // of a rollback, encrypted
	Cause         string         `cbor:"15,keyasint,omitempty"` // of a rollback that nobody has explained
	SeenAt        store.Time     `cbor:"16,keyasint,omitempty"` // on a chain at the latest, by the scanner's clock
	FailedAt      store.Time     `cbor:"17,keyasint,omitempty"` // likewise
	Claim         store.ID       `cbor:"18,keyasint,omitempty"` // the receivable, if it was seen after its rollback
	CreatedAt     store.Time     `cbor:"19,keyasint"`
	UpdatedAt     store.Time     `cbor:"20,keyasint"`

	// AskedBy is who of the staff has ordered it in the owner's place. User is then empty if the books name no owner.
	AskedBy store.ID `cbor:"21,keyasint,omitempty" since:"5"`
	// Finality is the network's count of confirmations at the request. Read it with FinalAt.
	Finality int64 `cbor:"22,keyasint,omitempty" since:"7"`
}

// Filter chooses withdrawals. What is empty chooses all.
type Filter struct {
	User   store.ID
	Status Status
}

type filterKey = store.Pair[store.Text, store.Text]

func (f Filter) key() filterKey { return store.PairOf(store.Text(f.User), store.Text(f.Status)) }

var (
	withdrawals  = store.NewTable("custody.withdrawals", func(w *Withdrawal) store.ID { return w.ID })
	byAge        = listBy("age", func(*Withdrawal) Filter { return Filter{} })
	byUser       = listBy("user", func(w *Withdrawal) Filter { return Filter{User: w.User} })
	byStatus     = listBy("status", func(w *Withdrawal) Filter { return Filter{Status: w.Status} })
	byUserStatus = listBy("user_status", func(w *Withdrawal) Filter { return Filter{w.User, w.Status} })
)

func listBy(name string, filter func(*Withdrawal) Filter) *store.Index[store.ID, Withdrawal, store.Pair[filterKey, store.Newest]] {
	return store.AddIndex(withdrawals, name, func(w *Withdrawal) (store.Pair[filterKey, store.Newest], bool) {
		return store.PairOf(filter(w).key(), store.Newest(w.CreatedAt)), true
	})
}

// GetWithdrawal returns the withdrawal of an id.
func GetWithdrawal(r store.Reader, id store.ID) (Withdrawal, bool) { return withdrawals.Get(r, id) }

// Withdrawals visits them newest first. It reads none that the filter leaves out.
func Withdrawals(r store.Reader, f Filter, after store.Cursor) iter.Seq2[store.Cursor, Withdrawal] {
	index := byUserStatus
	switch {
	case f == Filter{}:
		index = byAge
	case f.User == "":
		index = byStatus
	case f.Status == "":
		index = byUser
	}
	return index.Scan(r, f.key(), after)
}

// Sees tells that an actor may know of what a customer has here.
func Sees(r store.Reader, who fsm.Actor, customer store.ID) bool {
	return store.ID(who.ID) == customer || isMachine(who) || rbac.IsStaff(r, who)
}

// Text is what people sign.
func (w *Withdrawal) Text() string {
	t := &w.Terms
	lines := []string{"virtuoz-withdrawal-v1", string(w.ID), t.Asset, t.Network, t.To, "", asset.Format(t.Amount, t.Asset), w.CreatedAt.String()}
	return strings.Join(lines, "\n")
}

// Digest binds a signature to what its giver has seen.
func (w *Withdrawal) Digest() string {
	sum := sha256.Sum256([]byte(w.Text()))
	return hex.EncodeToString(sum[:])
}

func (w *Withdrawal) outflow() funds.Outflow {
	return funds.Outflow{Withdrawal: w.ID, User: w.User, Amount: w.Terms.Amount, Fee: w.Fee, Currency: w.Terms.Asset, TxID: w.TxID}
}

// become stores a withdrawal in a status, and tells of it.
func (w *Withdrawal) become(ctx *fsm.Context, s Status) {
	w.Status, w.UpdatedAt = s, ctx.Now
	withdrawals.Put(ctx, *w)
	t, _ := funds.Get(ctx, w.Transaction)
	history.Record(ctx, history.Event{
		Kind: history.WithdrawalUpdated, Object: w.ID, Owner: w.User, Status: string(s), Amount: int64(w.Terms.Amount), Currency: w.Terms.Asset, Height: t.Height,
	})
}

// free rolls back a withdrawal whose money is certain to stay.
func (w *Withdrawal) free(ctx *fsm.Context) error {
	w.become(ctx, RolledBack)
	return w.outflow().Release(ctx, w.Transaction)
}
