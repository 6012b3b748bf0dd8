package ledger

import (
	"iter"
	"math"

	"coffer/fsm"
	"coffer/store"
)

// Turnover holds the totals of a tenant's transactions for one currency and one value date.
type Turnover struct {
	Tenant   string `cbor:"1,keyasint"`
	Currency string `cbor:"2,keyasint"`
	Day      Day    `cbor:"3,keyasint"`
	Debits   Total  `cbor:"4,keyasint,omitempty"` // of all lines; the credits are the same
	// Fees is the credits less the debits on the tenant's Fees accounts. In a ledger of named accounts it covers all
	// revenue accounts instead.
	Fees Amount `cbor:"5,keyasint,omitempty"`
}

// Total is a sum over many accounts, which may exceed the range of an Amount. It saturates instead of wrapping around, so
// a sum that has become too large stays too large.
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

// Turnovers iterates over the turnovers of a tenant, ordered by currency and then by day. It requires Ready.
func Turnovers(r store.Reader, tenant string) iter.Seq[Turnover] {
	return func(yield func(Turnover) bool) {
		turnovers.Scan(r, store.Text(tenant), nil)(func(_ store.Cursor, t Turnover) bool { return yield(t) })
	}
}

// TurnoversWithin is like Turnovers, but only for the period [from, through]. It skips the other days by restarting the
// scan, instead of reading all their rows.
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
					// A scan starts after its cursor, so the cursor names the last day to skip.
					after = store.CursorBefore(store.PairOf(store.Text(t.Currency), store.Uint64(passed)))
					break
				}
				if !yield(t) {
					return
				}
			}
		}
	}
}

// add adds an account line to the turnover that t buffers. The lines of one command mostly share a row, so the row is
// written only when a line belongs to another one. The caller must call store after the last line.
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

// store adds the buffered amounts to the stored row, and resets t.
func (t *Turnover) store(ctx *fsm.Context) {
	if t.Debits != 0 || t.Fees != 0 {
		before, _ := turnovers.Get(ctx, t.key())
		t.Debits = t.Debits.Plus(before.Debits)
		t.Fees = t.Fees.PlusCapped(before.Fees)
		turnovers.Put(ctx, *t)
	}
	*t = Turnover{}
}
