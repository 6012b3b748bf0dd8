package staff

import (
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/console"
	"coffer/store"
)

// Clearing books a line of the bank on a wallet. The API has a route of its own to dismiss a line,
// which takes those of Stripe too.
var Clearing = console.Clearing{PayeeField: payeeField, FindPayee: findPayee, Dismisses: true}

func payeeField(_ *console.Visit, line payment.Unmatched, name string) (console.Field, string) {
	hint := "Enter a customer’s id or confirmed e-mail address to use their primary wallet in " + line.Currency + ", or enter a wallet id."
	return console.Field{Name: name, Label: "Customer", Hint: hint}, "a customer"
}

// findPayee takes an address only if it is confirmed, because anybody can register with any address.
func findPayee(r store.Reader, line *payment.Unmatched, typed, email string) store.ID {
	id := store.ID(typed)
	if partner, ok := identity.Partner(r, line.Tenant, id); ok {
		return partner.ID
	}
	if w, ok := wallet.Get(r, line.Tenant, id); ok {
		return w.ID
	}
	user, _ := identity.Get(r, line.Tenant, id)
	named, known := identity.ByEmail(r, line.Tenant, email)
	if known && email != "" && identity.Proved(r, named) {
		user = named
	}
	w, _ := wallet.Primary(r, user.ID, line.Currency)
	return w.ID
}
