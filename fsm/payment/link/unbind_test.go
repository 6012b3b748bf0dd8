package link_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/store"
)

func TestABankAccountIsRemovedWithItsLinkOnceThatIsStopped(t *testing.T) {
	const savings = "shop@savings"
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash", "savings")
	b.As(bank.Root)
	fsmtest.Must(b.Machine, book.Bind, bank.Binding("shop"))
	fsmtest.Must(b.Machine, book.Bind, bank.FurtherBinding("shop", "savings"))
	further := config
	further.Tenant = savings
	fsmtest.Must(b.Machine, link.Set, further)
	fsmtest.Must(b.Machine, link.Start, link.Starting{Tenant: savings, Revision: 1})

	removal := book.Retirement{Ledger: "shop", BankAccount: "savings"}
	_ = fsmtest.Rejects(b.Machine, book.Unbind, removal, payment.ErrStillInUse)
	fsmtest.Must(b.Machine, link.Stop, link.Named{Tenant: savings})
	fsmtest.Must(b.Machine, book.Unbind, removal)
	b.Read(func(v *store.View) { b.Equal(len(link.All(v)), 0) })
}
