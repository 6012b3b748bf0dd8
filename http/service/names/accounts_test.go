package names_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/http/service/names"
	"coffer/store"
)

func TestAccountsAreFoundByAnyPartOfTheirName(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop")
	var index names.Accounts
	found := func(text string, after uint64) (accounts []string) {
		b.Read(func(v *store.View) {
			b.Equal(index.CatchUp(v), true)
			for number := range index.Containing(text, after) {
				accounts = append(accounts, ledger.NameOf(v, ledger.NamedID(number)))
			}
		})
		return accounts
	}
	b.Equal(found("bob", 0), []string(nil))
	b.OpenAccounts(ledger.Liability, "EUR", 0, "bob", "customers:ann", "customers:Bob:bob")
	b.Equal(found("BOB", 0), []string{"bob", "customers:Bob:bob"})
	b.Equal(found("bob", 1), []string{"customers:Bob:bob"})
	b.Equal(found("bob", 99), []string(nil))
	b.Equal(found("bob cust", 0), []string{"customers:Bob:bob"})
	b.Equal(found("bobcust", 0), []string(nil))
	b.Equal(found(" ", 0), []string(nil))
	b.OpenAccounts(ledger.Liability, "EUR", 0, "anna")
	b.Equal(found("ann", 0), []string{"customers:ann", "anna"})
}
