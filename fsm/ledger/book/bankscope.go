package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// ErrBeyondLine refuses postings that move more money than the statement line accounts for. It applies
// only to keys without the scope Write.
var ErrBeyondLine = fsm.Reject(fsm.Forbidden, "booking_exceeds_line")

// checkWithinLine checks that a key without the scope Write moves no more than the amount of the line, or of the
// payouts that the booking ends. It counts the net change of each account, so a second posting may take a fee out of a
// deposit.
func (w *waitingLine) checkWithinLine(ctx *fsm.Context, postings []Posting, ended []payment.Payment) error {
	key, _ := identity.FindKey(ctx, store.ID(ctx.Actor.ID))
	if legacyBooksBeyondLine(ctx) || slices.Contains(key.Scopes, Write) {
		return nil
	}
	forAll := w.allowedAmounts(ended)
	forCustomers := w.allowedAmounts(nil) // A payout does not justify a change to another customer's account.
	for _, name := range accountsOf(postings) {
		id, _ := ledger.OwnID(ctx, w.bank.Ledger(), name)
		account, exists := ledger.Get(ctx, id)
		if !exists {
			continue // The posting step rejects the unknown account and names it.
		}
		lost := netDebit(postings, name)
		forAll[account.Currency] -= max(lost, 0)
		isPayoutAccount := slices.ContainsFunc(ended, func(p payment.Payment) bool { return p.Wallet == id })
		if account.Kind == ledger.Liability && !isPayoutAccount {
			forCustomers[account.Currency] -= max(lost, -lost)
		}
		if min(forAll[account.Currency], forCustomers[account.Currency]) < 0 {
			return ErrBeyondLine.With(field("postings"))
		}
	}
	return nil
}

// allowedAmounts returns how much a booking may move in each currency, given the line and the payouts.
// In the line's currency this is the line's amount. If the payouts add up to more, it is their sum,
// provided that the line is at least half of that sum.
func (w *waitingLine) allowedAmounts(payouts []payment.Payment) map[string]ledger.Amount {
	sums := map[string]ledger.Amount{}
	for _, p := range payouts {
		sums[p.Currency] = sums[p.Currency].PlusCapped(p.Amount)
	}
	paid := sums[w.line.Currency]
	if paid < w.row.Amount || w.row.Amount < paid/2 {
		sums[w.line.Currency] = w.row.Amount
	}
	return sums
}

// accountsOf returns the account names in the postings, sorted and without duplicates.
func accountsOf(postings []Posting) (names []string) {
	for _, p := range postings {
		names = append(names, p.Debit, p.Credit)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
