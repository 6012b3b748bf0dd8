package ledger

import (
	"iter"
	"math"

	"coffer/fsm"
	"coffer/store"
)

// Turnover is what the transactions of one tenant with one value date add up to in one currency.
type Turnover struct {
	Tenant   string `cbor:"1,keyasint"`
	Currency string `cbor:"2,keyasint"`
	Day      Day    `cbor:"3,keyasint"`
	Debits   Total  `cbor:"4,keyasint,omitempty"` // of all lines; the credits are the same
	// Fees is credits less debits of the accounts of fees, or of all revenue in a ledger that names its accounts.
	Fees Amount `cbor:"5,keyasint,omitempty"`
}

// Total is a sum over many accounts, which may outgrow an Amount. Once it has, it stays too large.
type Total uint64

// Plus adds two sums.
func (t Total) Plus(more Total) Total { return min(t, math.MaxUint64-more) + more }

// Amount returns the sum, or ErrTooLarge.
func (t Total) Amount() (Amount, error) {
	if t > math.MaxInt64 {
		return 0, ErrTooLarge
	}
	return Amount(t), nil
}

type turnoverKey = store.Pair[textPair, store.Uint64]

func (t *Turnover) key() turnoverKey {
	return store.PairOf(pairOf(t.Tenant, t.Currency), store.Uint64(t.Day))
}

var turnovers = store.NewTable("ledger.turnovers", (*Turnover).key).Since(2)

// Turnovers iterates over those of a tenant by currency and day. It needs lines to be Ready.
func Turnovers(r store.Reader, tenant string) iter.Seq[Turnover] {
	return func(yield func(Turnover) bool) {
		turnovers.Scan(r, store.Text(tenant), nil)(func(_ store.Cursor, t Turnover) bool { return yield(t) })
	}
}

// TurnoversWithin is Turnovers from one day through another. It jumps over all other days.
func TurnoversWithin(r store.Reader, tenant string, from, through Day) iter.Seq[Turnover] {
	return func(yield func(Turnover) bool) {
		var after store.Cursor
		for jumped := true; jumped; {
			jumped = false
			for _, t := range turnovers.Scan(r, store.Text(tenant), after) {
				jumped = t.Day < from || t.Day > through
				if jumped {
					passed := LastDay
					if t.Day < from {
						passed = from - 1
					}
					after = store.CursorBefore(store.PairOf(store.Text(t.Currency), store.Uint64(passed))) // A scan begins behind a whole key.
					break
				}
				if !yield(t) {
					return
				}
			}
		}
	}
}

// add counts a line in the turnover. The lines of one command mostly share a row, which is stored when the next one differs.
func (t *Turnover) add(ctx *fsm.Context, a *Account, day Day, net Amount) {
	if t.Day != day || t.Currency != a.Currency || t.Tenant != a.Tenant {
		t.store(ctx)
		t.Tenant = a.Tenant
		t.Currency = a.Currency
		t.Day = day
	}
	t.count(a, max(-net, 0), max(net, 0))
}

func (t *Turnover) count(a *Account, debits, credits Amount) {
	t.Debits = t.Debits.Plus(Total(debits))
	isOwnRevenue := a.Code == Own && a.Kind == Revenue
	if a.Code == Fees || isOwnRevenue {
		t.Fees = t.Fees.PlusCapped(credits - debits)
	}
}

// store adds what was gathered to its row, and forgets it.
func (t *Turnover) store(ctx *fsm.Context) {
	if t.Debits != 0 || t.Fees != 0 {
		before, _ := turnovers.Get(ctx, t.key())
		t.Debits = t.Debits.Plus(before.Debits)
		t.Fees = t.Fees.PlusCapped(before.Fees)
		turnovers.Put(ctx, *t)
	}
	*t = Turnover{}
}
