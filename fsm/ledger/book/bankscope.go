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
	return slices.ContainsFunc(Keys(r, Ledger{Name: name}), func(k identity.Key) bool {
		return k.RevokedAt == 0 && slices.Contains(k.Scopes, BookLines) && !slices.Contains(k.Scopes, Write)
	})
}

// checkExplained lets a key without Write move, in each currency, no more than the line or the payouts that it ends.
// It counts what accounts lose in the end, so a fee may be taken out of a deposit in a second posting.
func (w *waitingLine) checkExplained(ctx *fsm.Context, postings []Posting, ended []payment.Payment) error {
	key, _ := identity.FindKey(ctx, store.ID(ctx.Actor.ID))
	if !settings.StrictScopes.Of(ctx) || slices.Contains(key.Scopes, Write) {
		return nil
	}
	explained := map[string]ledger.Amount{}
	for _, p := range ended {
		explained[p.Currency] = explained[p.Currency].PlusCapped(p.Amount)
	}
	explained[w.line.Currency] = max(explained[w.line.Currency], w.row.Amount)
	seen := map[string]bool{}
	for _, p := range postings {
		id, exists := ledger.OwnID(ctx, w.bank.Ledger, p.Debit)
		if !exists || seen[p.Debit] {
			continue
		}
		seen[p.Debit] = true
		account, _ := ledger.Get(ctx, id)
		explained[account.Currency] -= max(debitsOf(postings, p.Debit), 0)
		if explained[account.Currency] < 0 {
			return ErrBeyondLine.With(field("postings"))
		}
	}
	return nil
}
