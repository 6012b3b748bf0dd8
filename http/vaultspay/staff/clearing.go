package staff

import (
	"strings"

	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/http/console"
	"coffer/store"
)

// Clearing books a line of the bank on the wallet of an account.
var Clearing = console.Clearing{PayeeField: payeeField, FindPayee: findPayee, Named: named}

func named(r store.Reader, digits string) store.ID {
	a, _ := account.ByDigits(r, digits)
	return a.Wallet
}

func payeeField(_ *console.Visit, _ payment.Unmatched, name string) (console.Field, string) {
	return console.Field{Name: name, Label: "Account", Hint: "The account’s 14-digit number, its IBAN, or the id of its wallet."}, "an account"
}

func findPayee(r store.Reader, _ *payment.Unmatched, typed, _ string) store.ID {
	number := strings.ToUpper(strings.Join(strings.Fields(typed), ""))
	a, ok := account.ByDigits(r, number)
	if !ok {
		a, ok = account.ByIBAN(r, number)
	}
	if !ok {
		a, _ = account.OfWallet(r, store.ID(typed))
	}
	return a.Wallet
}
