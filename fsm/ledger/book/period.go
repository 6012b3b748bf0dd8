package book

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/store"
)

// Period records a closing, after which no transaction can be dated on or before the day Through. The closing balances
// are hashed in steps. Root and Entry are empty until the last step.
type Period struct {
	Ledger   string           `cbor:"1,keyasint"`
	Through  ledger.Day       `cbor:"2,keyasint"`
	Number   uint64           `cbor:"3,keyasint"` // see ledger.LockThrough
	ClosedAt store.Time       `cbor:"4,keyasint"`
	Key      string           `cbor:"5,keyasint,omitempty"` // the key from which salts are derived; as confidential as the balances
	Accounts uint64           `cbor:"6,keyasint,omitempty"` // number of accounts hashed so far
	Last     string           `cbor:"7,keyasint,omitempty"` // name of the last account hashed
	Root     ledgerchain.Hash `cbor:"8,keyasint"`
	Height   uint64           `cbor:"9,keyasint,omitempty"`
	Entry    string           `cbor:"10,keyasint,omitempty"`
}

type periodKey = store.Pair[store.Text, store.Uint64]

func (p *Period) key() periodKey { return store.PairOf(store.Text(p.Ledger), store.Uint64(p.Through)) }

var (
	periods    = store.NewTable("book.periods", (*Period).key).Since(2)
	unfinished = store.AddIndex(periods, "unfinished", func(p *Period) (store.Time, bool) { return p.ClosedAt, p.Height == 0 })
)

// Rejections of periods. The detail "closedThrough" of ErrPeriodClosed is the last closed day.
var (
	ErrPeriodClosed = fsm.Reject(fsm.Conflict, "period_closed")
	ErrNoPeriod     = fsm.Reject(fsm.NotFound, "period_not_found")
)

func periodClosedError(member string, through ledger.Day) error {
	return ErrPeriodClosed.With(field(member), fsm.Text("closedThrough", through.String()))
}

// FindPeriod returns the ledger's closed period that ends on the given day.
func FindPeriod(r store.Reader, name string, through ledger.Day) (Period, bool) {
	return periods.Get(r, store.PairOf(store.Text(name), store.Uint64(through)))
}

// Periods iterates over the closed periods of a ledger, oldest first.
func Periods(r store.Reader, name string, after store.Cursor) iter.Seq2[store.Cursor, Period] {
	return periods.Scan(r, store.Text(name), after)
}

// Closing is the input of ClosePeriod.
type Closing struct {
	Ledger  string     `cbor:"1,keyasint"`
	Through ledger.Day `cbor:"2,keyasint"`
	Offset  Offset     `cbor:"3,keyasint,omitempty"` // ignored for a built-in ledger, which uses ledger.CalendarOf
}

// firstBlocks is how many blocks of balances ClosePeriod hashes itself, so that the closing of a small ledger is complete
// without waiting for HashBalances.
const firstBlocks = 4

// ClosePeriod closes a ledger through a day that is over. Operators and accountants may close any ledger, and a key may
// close its own. Each attempt goes into the audit log. The first closing of a built-in ledger permanently fixes the
// time zone of all built-in ledgers.
var ClosePeriod = fsm.Command[Closing, Period]{
	Name: "book.close_period/1", Since: 2, Audited: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, ErrFuture, ErrPeriodClosed, ledger.ErrNotReady, approval.ErrPending},
	Words: fsm.Words{Title: "Closing of a period", Act: "close the books of {ledger:Ledger} through {Through}", Group: "books"},
}

// PeriodClosing is fired before a period is closed. A domain with requests that would book into the period refuses with
// approval.ErrPending.
var PeriodClosing = fsm.NewHook[Closing]("book.period_closing")

func closePeriod(ctx *fsm.Context, c Closing) (Period, error) {
	if !mayClose(ctx, c.Ledger) {
		return Period{}, fsm.ErrNotPermitted
	}
	l, ok := Find(ctx, c.Ledger)
	if !ok {
		return Period{}, ErrNoLedger.With(fsm.Text("name", c.Ledger))
	}
	today := c.Offset.today(ctx)
	if l.BuiltIn() {
		today = ledger.CalendarOf(ctx).DayAt(ctx.Now)
	}
	switch lock := ledger.LockOf(ctx, l.Name); {
	case !l.Ready(ctx):
		return Period{}, ledger.ErrNotReady
	case c.Through >= today:
		return Period{}, ErrFuture.With(field("through"), fsm.Text("today", today.String()))
	case c.Through <= lock.Through:
		return Period{}, periodClosedError("through", lock.Through)
	}
	if err := PeriodClosing.Fire(ctx, c); err != nil {
		return Period{}, err
	}
	if l.BuiltIn() {
		settings.Timezone.Fix(ctx, "the closing of "+l.Name+" through "+c.Through.String())
	}
	p := Period{Ledger: l.Name, Through: c.Through, Number: ledger.LockThrough(ctx, l.Name, c.Through), ClosedAt: ctx.Now, Key: string(ctx.NewID("salt"))}
	err := p.hash(ctx, firstBlocks)
	p.Key = "" // The key is secret, and results are stored and shown.
	return p, err
}

// mayClose reports whether the actor may close the named ledger. It does not check a key's scope,
// because the HTTP layer does.
func mayClose(ctx *fsm.Context, name string) bool {
	if ctx.Actor.Kind == fsm.Key {
		l, ok := OfKey(ctx, store.ID(ctx.Actor.ID))
		return ok && l.Name == name
	}
	return identity.Operates(ctx, ctx.Actor, Platform) || identity.Holds(ctx, ctx.Actor, identity.Accountant)
}

// Unfinished returns the oldest closed period that has no Merkle root yet.
func Unfinished(r store.Reader) (Period, bool) {
	for _, p := range unfinished.Scan(r, store.All{}, nil) {
		return p, true
	}
	return Period{}, false
}

// HashBalances hashes the next block of balances of the period that Unfinished returns. The leader repeats the command
// until no such period is left.
var HashBalances = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "book.hash_balances/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func hashBalances(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	p, ok := Unfinished(ctx)
	if !ok {
		return fsm.Nothing{}, nil
	}
	return fsm.Nothing{}, p.hash(ctx, 1)
}

// hash adds up to count blocks to the Merkle tree, and stores the period. After the last block it
// appends the root to the hash chain.
func (p *Period) hash(ctx *fsm.Context, count int) error {
	for ; count > 0 && p.Height == 0; count-- {
		if p.addBlock(ctx) {
			continue
		}
		p.Root = ledgerchain.RootOf(rootsOf(p.blocks(ctx)))
		posted, err := ledger.Post(ctx, &ledger.Transaction{Module: ledger.AuditModule, Kind: ledgerchain.KindClosing, Private: []ledger.Member{
			ledger.Number("accounts", int64(p.Accounts)), ledger.Text("ledger", p.Ledger), ledger.Text("root", p.Root.String()), ledger.Text("through", p.Through.String()),
		}})
		if err != nil {
			return err
		}
		p.Height = posted.Height
		p.Entry = posted.Entry()
	}
	periods.Put(ctx, *p)
	return nil
}
