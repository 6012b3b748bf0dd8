package consoletest

import (
	"net/http"
	"strings"
)

// The second bank account of the ledger shop.
const (
	ReserveTenant = "shop@reserve"
	ReserveIBAN   = "NL91ABNA0417164300"
)

// AddsReserve gives the ledger of OpenBoundShop the bank account reserve, which the asset account second-bank mirrors. Its daily
// limit is 5.00 EUR.
func (l CreatedLedger) AddsReserve() {
	l.T.Helper()
	l.Opens("asset", "EUR", "second-bank")
	l.Operates("/payments/bind", object{
		"tenant": "shop", "bankAccount": "reserve",
		"bank": "Example Ltd;" + ReserveIBAN + ";ABNANL2A", "accounts": []string{"second-bank"}, "dailyLimits": []string{"EUR:500"},
	})
}

// RetiresReserve ends the payouts from the bank account reserve.
func (l CreatedLedger) RetiresReserve() {
	l.T.Helper()
	l.Operates("/payments/retire", object{"tenant": "shop", "bankAccount": "reserve"})
}

// Operates calls a route below /admin/v1 as the operator.
func (l CreatedLedger) Operates(path string, body object) {
	l.T.Helper()
	if err := l.Operator.Call(l.T.Context(), http.MethodPost, "/admin/v1"+path, body, new(object)); err != nil {
		l.T.Fatal(err)
	}
}

// ReserveStatement is the first MT940 of the bank account reserve, with the fields of its lines and its closing balance.
func ReserveStatement(closing string, lines ...string) string {
	return ":20:RESERVE\n:25:" + ReserveIBAN + "\n:28C:1\n:60F:C260302EUR0,00\n" + strings.Join(lines, "\n") + "\n:62F:C260303EUR" + closing + "\n-\n"
}

// ReserveStates imports a ReserveStatement.
func (l CreatedLedger) ReserveStates(closing string, lines ...string) {
	l.T.Helper()
	BankSays(l.Bank, ReserveTenant, ReserveStatement(closing, lines...))
}

// PaysOutOfReserve is like PaysOut for a payout that leaves from the bank account reserve.
func (l CreatedLedger) PaysOutOfReserve(reference, payee string, amount int) string {
	l.T.Helper()
	return l.Posts("/payouts", object{
		"reference": reference, "debit": "customers:ann", "amount": amount, "payee": object{"name": payee, "iban": PayeeIBAN}, "bankAccount": "reserve",
	})
}
