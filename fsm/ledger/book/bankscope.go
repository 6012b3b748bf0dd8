package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// ErrBeyondLine refuses postings that move more than a line explains to a key without the scope Write.
var ErrBeyondLine = fsm.Reject(fsm.Forbidden, "booking_exceeds_line")

// HasKeyForLinesOnly reports whether a ledger has a key that books lines, and may post nothing else.
func HasKeyForLinesOnly(r store.Reader, name string) bool {
	l, _ := Find(r, name)
	return slices.ContainsFunc(Keys(r, l), func(k identity.Key) bool {
		return k.RevokedAt == 0 && slices.Contains(k.Scopes, BookLines) && !slices.Contains(k.Scopes, Write)
	})
}

// checkExplained lets a key without Write move no more than the line or the payouts that it ends. It counts what
// accounts gain or lose in the end, so a fee may be taken out of a deposit in a second posting.
func (w *waitingLine) checkExplained(ctx *fsm.Context, postings []Posting, ended []payment.Payment) error {
	key, _ := identity.FindKey(ctx, store.ID(ctx.Actor.ID))
	if !settings.StrictScopes.Of(ctx) || slices.Contains(key.Scopes, Write) {
		return nil
	}
	forAll := w.explained(ended)
	forCustomers := w.explained(nil) // A payout explains nothing on the account of another customer.
	for _, name := range accountsOf(postings) {
		id, _ := ledger.OwnID(ctx, w.bank.Ledger, name)
		account, exists := ledger.Get(ctx, id)
		if !exists {
			continue // Posting refuses it by its name.
		}
		lost := debitsOf(postings, name)
		forAll[account.Currency] -= max(lost, 0)
		isPayers := slices.ContainsFunc(ended, func(p payment.Payment) bool { return p.Wallet == id })
		if account.Kind == ledger.Liability && !isPayers {
			forCustomers[account.Currency] -= max(lost, -lost)
		}
		if min(forAll[account.Currency], forCustomers[account.Currency]) < 0 {
			return ErrBeyondLine.With(field("postings"))
		}
	}
	return nil
}

// explained returns what the line and some payouts explain in each currency. Payouts count only if the line has at least half of their sum.
func (w *waitingLine) explained(payouts []payment.Payment) map[string]ledger.Amount {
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

// accountsOf returns the names that postings have, each once.
func accountsOf(postings []Posting) (names []string) {
	for _, p := range postings {
		names = append(names, p.Debit, p.Credit)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
