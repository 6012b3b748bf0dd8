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
	// Open is what a statement has yet to show. It is below zero if the bank gives money to Stripe.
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
	// A bank books a payout at most transitDays after Stripe, or by its time zone one day before.
	transitDays = 14
	// legacyMaxCandidates is how many lines with its amount a payout is compared with before version 6.
	legacyMaxCandidates = 1000
)

// AsProviderPayout marks a line that is a payout of Stripe. No person can ask for it.
const AsProviderPayout ClearAs = "provider_payout"

// await notes what an entry sends to the bank, and looks for its line among those that have come.
func (e *ProviderEntry) await(ctx *fsm.Context) error {
	id := cmp.Or(e.Source, e.ID)
	before, _ := transits.Get(ctx, keyOf(e.Tenant, id))
	t := transit{Tenant: e.Tenant, ID: id, Currency: e.Currency, Open: before.Open - e.Amount, Day: max(before.Day, DayOf(e.At))}
	transits.Put(ctx, t)
	seen := 0
	for l := range Lines(ctx, t.clue(), t.Day.Plus(-1), t.Day.Plus(transitDays)) {
		seen++
		if seen > legacyMaxCandidates && ctx.Version < 6 {
			break
		}
		if u, ok := unmatched.Get(ctx, externalOf(l.Tenant, Bank, l.External)); ok && l.mayBePayout(&u) {
			return t.arrive(ctx, u)
		}
	}
	return nil
}

// mayBePayout reports whether a line fits nothing else, and that it names Stripe or a person has closed
// it without a posting. The amount alone is not enough: a customer's transfer may have the same.
func (l *Line) mayBePayout(u *Unmatched) bool {
	matchesNothing := u.Reason == NoCheckout || u.Reason == NoPayout
	stray := l.Doubt == "" && u.Payment == "" && matchesNothing
	hasNoPosting := u.Cleared == "" || u.Cleared == AsDismissed
	closedWithoutPosting := u.EndedBy != "" && hasNoPosting
	waitsAndNamesStripe := u.Waits() && l.Stripe
	looksLikePayout := waitsAndNamesStripe || closedWithoutPosting
	return stray && looksLikePayout
}

// bookAsPayout books a line as the oldest payout that waits for it, if there is one. The row u need
// not be stored yet.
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

// closedByHand lets a line that a person has closed end the transit of a payout.
func (u *Unmatched) closedByHand(ctx *fsm.Context) error {
	l, ok := LineOf(ctx, u.Tenant, u.External)
	if !ok || u.Rail != Bank {
		return nil
	}
	_, err := l.bookAsPayout(ctx, *u)
	return err
}

// arrive moves a payout to the bank, and ends the wait of its line. The row stays, so that the line
// is known when it is stated again.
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
	return postSigned(ctx, ledger.Transaction{Tenant: t.Tenant, Kind: providerPayoutEntry, Currency: t.Currency}, posting, t.ID)
}
