package consoletest

import (
	"errors"
	"net/http"
	"strings"

	"coffer/http/service/page/pagetest"
)

type object = map[string]any

// CreatedLedger is filled through the ledger API, with its first key.
type CreatedLedger struct {
	*pagetest.Bank
	Key pagetest.Person
}

// CreateLedger creates a ledger in the time zone of Berlin.
func CreateLedger(b *pagetest.Bank, name string) CreatedLedger {
	b.T.Helper()
	var created struct{ Key string }
	if err := b.Operator.Call(b.T.Context(), http.MethodPost, "/admin/v1/ledgers", object{"name": name, "timezone": "Europe/Berlin"}, &created); err != nil {
		b.T.Fatal(err)
	}
	return CreatedLedger{b, pagetest.Person{Token: created.Key}}
}

// Posts returns the id of what a call has made.
func (l CreatedLedger) Posts(path string, body object) string {
	l.T.Helper()
	return pagetest.Call[struct{ ID string }](l.Bank, l.Key, "/ledger/v1"+path, body).ID
}

// Opens opens accounts of one type and currency.
func (l CreatedLedger) Opens(kind, currency string, names ...string) {
	l.T.Helper()
	for _, name := range names {
		l.Posts("/accounts", object{"name": name, "type": kind, "currency": currency})
	}
}

// Posting is one posting of a transaction, as the ledger API takes it.
func Posting(debit, credit string, amount int) object {
	return object{"debit": debit, "credit": credit, "amount": amount}
}

// LongName is as long as the name of an account may be, and has no place to break.
var LongName = "merchants:" + strings.Repeat("w", 190)

// OpenShop books a payment in two currencies, a deposit that is dated before it, and a hold. It returns the payment's id.
func OpenShop(b *pagetest.Bank) (shop CreatedLedger, payment string) {
	shop = CreateLedger(b, "shop")
	shop.Send(http.MethodPut, shop.Key, "/ledger/v1/currencies/POINTS", object{"decimals": 0})
	shop.Opens("asset", "EUR", "bank")
	shop.Opens("liability", "EUR", "customers:bob", "merchants:bakery", LongName)
	shop.Opens("liability", "POINTS", "customers:ann:points")
	shop.Opens("expense", "POINTS", "rewards")
	shop.Posts("/accounts", object{"name": "customers:ann", "type": "liability", "currency": "EUR", "metadata": object{"crm": pagetest.Hostile}})
	shop.Posts("/transactions", object{"date": "2025-01-10", "postings": []any{Posting("bank", "customers:ann", 500_00)}})
	payment = shop.Posts("/transactions", object{
		"date": "2025-03-05", "reference": "order-17", "description": "Cake " + pagetest.Hostile, "metadata": object{pagetest.Hostile: "seventeen"},
		"postings": []any{Posting("customers:ann", "merchants:bakery", 80_00), Posting("customers:ann", LongName, 4_00), Posting("rewards", "customers:ann:points", 1234)},
	})
	shop.Posts("/transactions", object{"date": "2025-02-01", "reference": "late", "postings": []any{Posting("bank", "customers:ann", 7_00)}})
	hold := shop.Posts("/holds", object{"debit": "customers:ann", "credit": "merchants:bakery", "amount": 300_00, "reference": "stay-4", "expiresAt": "2090-01-01T00:00:00Z"})
	shop.Posts("/holds/"+hold+"/capture", object{"amount": 120_00, "final": false})
	return shop, payment
}

// The bank account of OpenBoundShop, and that of its payees.
const (
	ShopIBAN  = "DE89370400440532013000"
	PayeeIBAN = "FR7630006000011234567890189"
)

// OpenBoundShop creates the ledger shop with a bank account and a daily limit of 20.00 EUR. Its first statement has brought
// customers:ann 100.00 EUR, by the standing reference that it returns.
func OpenBoundShop(b *pagetest.Bank) (shop CreatedLedger, reference string) {
	b.T.Helper()
	shop = CreateLedger(b, "shop")
	shop.Opens("asset", "EUR", "bank")
	shop.Opens("liability", "EUR", "customers:ann")
	var made struct{ Key string }
	errKey := b.Operator.Call(b.T.Context(), http.MethodPost, "/admin/v1/ledgers/shop/keys", object{"scopes": []string{"read", "write", "bank", "payout"}}, &made)
	terms := object{"tenant": "shop", "bank": "Example Ltd;" + ShopIBAN + ";COBADEFF", "accounts": []string{"bank"}, "dailyLimits": []string{"EUR:2000"}}
	errBind := b.Operator.Call(b.T.Context(), http.MethodPost, "/admin/v1/payments/bind", terms, new(object))
	if err := errors.Join(errKey, errBind); err != nil {
		b.T.Fatal(err)
	}
	shop.Key.Token = made.Key
	reference = pagetest.Call[struct{ Reference string }](b, shop.Key, "/ledger/v1/accounts/customers:ann/bank-reference", object{}).Reference
	shop.States(":28C:1", ":60F:C260302EUR0,00", ":61:260302C100,00NTRFNONREF//B1", ":86:"+reference, ":62F:C260302EUR100,00")
	return shop, reference
}

// States imports an MT940 for the ledger of OpenBoundShop, from its fields behind the account.
func (l CreatedLedger) States(fields ...string) {
	l.T.Helper()
	BankSays(l.Bank, "shop", ":20:SHOP\n:25:"+ShopIBAN+"\n"+strings.Join(fields, "\n")+"\n-\n")
}

// PaysOut orders a payout from customers:ann, and returns its id.
func (l CreatedLedger) PaysOut(reference, payee string, amount int) string {
	l.T.Helper()
	return l.Posts("/payouts", object{
		"reference": reference, "debit": "customers:ann", "amount": amount, "payee": object{"name": payee, "iban": PayeeIBAN}, "text": pagetest.Hostile,
	})
}
