package payment

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/store"
)

// OfEntry returns the payout that an entry belongs to, or the deposit that it has credited.
func OfEntry(r store.Reader, f *ledger.Fact) (Payment, bool) {
	if f.Kind == "deposit" {
		return byTransaction.Get(r, store.Text(f.Transaction()))
	}
	if id := NamedIn(f); id != "" {
		return payments.Get(r, id)
	}
	return Payment{}, false
}

// NamedIn returns the id of the payout that a chain entry belongs to, or "" if there is none.
func NamedIn(f *ledger.Fact) store.ID {
	return store.ID(cmp.Or(f.PublicText(payoutID), f.PrivateText(payoutID)))
}

// Member returns the field that names the payout in a chain entry. NamedIn reads it.
func (p *Payment) Member() ledger.Member { return ledger.Text(payoutID, string(p.ID)) }

// FindReturned returns the payout whose return a rail knows by an id of its own.
func FindReturned(r store.Reader, tenant, rail, external string) (Payment, bool) {
	return byReturn.Get(r, externalOf(tenant, rail, external))
}

// FindStanding looks up the first reference in a text, however it is spaced, among the standing pay-in references of all
// tenants.
func FindStanding(r store.Reader, text string) (WalletReference, bool) {
	reference, _ := FindReference(text)
	return standings.Get(r, store.Text(reference))
}
