package payment

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// transit is one payout of Stripe to the tenant's bank account.
type transit struct {
	Tenant   string `cbor:"1,keyasint"`
	ID       string `cbor:"2,keyasint"` // Stripe's
	Currency string `cbor:"3,keyasint"`
	// Open is the amount that has not appeared on a bank statement yet. It is negative if the money goes from the bank to
	// Stripe.
	Open ledger.Amount `cbor:"4,keyasint,omitempty"`
	Day  Day           `cbor:"5,keyasint"` // of Stripe's latest entry about it
}

var (
	transits  = store.NewTable("payment.transits", func(t *transit) ofTenant { return keyOf(t.Tenant, t.ID) }).Since(2)
	inTransit = store.AddIndex(transits, "open", func(t *transit) (cluedOn, bool) {
		return store.PairOf(t.clue().key(), store.Uint64(t.Day)), t.Open != 0
	})
)

func (t *transit) clue() Clue { return Clue{Tenant: t.Tenant, Currency: t.Currency, Amount: t.Open} }

const (
	// transitDays is how many days after Stripe a bank may book a payout. Because of time zones, the bank's date may also be
	// one day before Stripe's.
	transitDays = 14
)

// AsProviderPayout marks a line that is a payout from Stripe. Staff cannot choose it in a Clear.
const AsProviderPayout ClearAs = "provider_payout"

// await records that the entry's amount is in transit to the bank. If the matching statement line was already imported, it
// books the arrival at once.
func (e *ProviderEntry) await(ctx *fsm.Context) error {
	id := cmp.Or(e.Source, e.ID)
	before, _ := transits.Get(ctx, keyOf(e.Tenant, id))
	t := transit{Tenant: e.Tenant, ID: id, Currency: e.Currency, Open: before.Open - e.Amount, Day: max(before.Day, DayOf(e.At))}
	transits.Put(ctx, t)
	seen := 0
	for l := range Lines(ctx, t.clue(), t.Day.Plus(-1), t.Day.Plus(transitDays)) {
		seen++
		if legacyStopsSeekingArrival(ctx, seen) {
			break
		}
		if u, ok := unmatched.Get(ctx, externalOf(l.Tenant, Bank, l.External)); ok && l.mayBePayout(&u) {
			return t.arrive(ctx, u)
		}
	}
	return nil
}

// mayBePayout reports whether the line may be a payout from Stripe. The line must match nothing else, and must either name
// Stripe or have been closed by a person without a posting. An equal amount alone is not enough, because a customer's
// transfer may have the same amount.
func (l *Line) mayBePayout(u *Unmatched) bool {
	matchesNothing := u.Reason == NoCheckout || u.Reason == NoPayout
	stray := l.Doubt == "" && u.Payment == "" && matchesNothing
	hasNoPosting := u.Cleared == "" || u.Cleared == AsDismissed
	closedWithoutPosting := u.EndedBy != "" && hasNoPosting
	waitsAndNamesStripe := u.Waits() && l.Stripe
	looksLikePayout := waitsAndNamesStripe || closedWithoutPosting
	return stray && looksLikePayout
}

// bookAsPayout books the line as the arrival of the oldest Stripe payout in transit that fits its amount and day, if there
// is one. The row u need not be stored yet.
func (l *Line) bookAsPayout(ctx *fsm.Context, u Unmatched) (booked bool, err error) {
	if !l.mayBePayout(&u) {
		return false, nil
	}
	clue := Clue{Tenant: l.Tenant, Currency: l.Currency, Amount: l.Amount}
	found, _ := store.Collect(inTransit.Scan(ctx, clue.key(), store.CursorBefore(store.Uint64(l.Day.Plus(-transitDays)))), 1)
	if len(found) == 0 || found[0].Day > l.Day.Plus(1) {
		return false, nil
	}
	return true, found[0].arrive(ctx, u)
}

// closedByHand is called after a person has closed a line. If the line fits a Stripe payout in transit, it books that
// payout's arrival.
func (u *Unmatched) closedByHand(ctx *fsm.Context) error {
	l, ok := LineOf(ctx, u.Tenant, u.External)
	if !ok || u.Rail != Bank {
		return nil
	}
	_, err := l.bookAsPayout(ctx, *u)
	return err
}

// arrive posts a Stripe payout from ledger.InTransit to ledger.Bank, and marks its line as resolved. The Unmatched row is
// kept, so the line is recognized if another file reports it again.
func (t *transit) arrive(ctx *fsm.Context, u Unmatched) error {
	posting := ledger.Posting{
		Debit: ledger.Clearing(t.Tenant, ledger.Bank, t.Currency, Stripe), Credit: ledger.Clearing(t.Tenant, ledger.InTransit, t.Currency, Stripe), Amount: t.Open,
	}
	if u.ID == "" {
		u.ID = ctx.NewID("unm")
	}
	t.Open = 0
	u.Cleared = AsProviderPayout
	u.EndedAt = cmp.Or(u.EndedAt, ctx.Now)
	transits.Put(ctx, *t)
	unmatched.Put(ctx, u)
	defer u.traceToPostingAfter(ctx, ledger.Size(ctx))
	return postSigned(ctx, ledger.Transaction{Tenant: t.Tenant, Kind: providerPayoutEntry, Currency: t.Currency}, posting, t.ID)
}
