package transfer_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/store"
)

var operator = fsm.Actor{Kind: fsm.Operator, ID: "root"}

// fixture is an app on the bank rail. Its user has 1000, and a transfer to its contact costs 10.
type fixture struct {
	*bank.App
	ann     account.Account
	contact uint64
}

func start(t *testing.T) *fixture { return newFixture(bank.New(t, fsmtest.Options{}), "Ann") }

func newFixture(b *bank.Bank, user string) *fixture {
	f := &fixture{App: b.NewApp()}
	f.Set("COFFER_SANDBOX", "1")
	f.ann = f.Account(f.VerifiedHolder(user).Number, "AED")
	f.Fund(f.ann.Number, 1000)
	f.contact = fsmtest.Must(f.Machine, transfer.AddContact, transfer.Contact{IBAN: "hash"}).Number
	f.Set("COFFER_SANDBOX", "0")
	f.Set("VAULTSPAY_BANK_ACCOUNT", "Issuer;0012345678;TESTAEAD")
	f.Set("VAULTSPAY_CHARGES", `[{"transactionType":"TRANSFER","fixed":10}]`)
	return f
}

func (f *fixture) order(amount ledger.Amount) transfer.Order {
	return transfer.Order{Sender: f.ann.Number, Amount: amount, To: transfer.Destination{Contact: f.contact, Sealed: "sealed"}}
}

func (f *fixture) send() transfer.Sent { return fsmtest.Must(f.Machine, transfer.Send, f.order(100)) }

// says is a report about 100.
func (f *fixture) says(kind transfer.Type, transaction, reference string) transfer.Report {
	return transfer.Report{Type: kind, Account: f.ann.Number, Transaction: transaction, Amount: 100, Currency: "AED", Reference: reference}
}

// report returns the approval that its entry waits for.
func (f *fixture) report(kind transfer.Type, transaction, reference string) transfer.Decision {
	f.Helper()
	return transfer.Decision{Entry: bank.By(f.Bank, f.Server, transfer.ReportEntry, f.says(kind, transaction, reference)).Number, Approve: true}
}

func (f *fixture) decide(d transfer.Decision) transfer.Entry {
	f.Helper()
	return bank.By(f.Bank, f.Second, transfer.DecideEntry, d)
}

// state imports a line about 100.
func (f *fixture) state(r payment.Receipt) payment.Credit {
	f.Helper()
	r.Amount, r.Currency, r.Payout = 100, "AED", strings.TrimPrefix(r.Payout, "pay_")
	return bank.By(f.Bank, operator, payment.CreditReceipts, payment.Receipts{Tenant: identity.VaultsPay, Rail: payment.Bank, Rows: []payment.Receipt{r}}).Rows[0]
}

// has wants the user's money, and the use of her daily limit.
func (f *fixture) has(available, held ledger.Amount, used int64) {
	f.Helper()
	f.Equal(f.Funds(f.ann.Number), account.Funds{Available: available, Held: held})
	f.Read(func(v *store.View) {
		f.Equal(account.Limits(v, account.OfUser(f.ann.Holder), account.Transfer, "AED", f.Clock)[1].Used, used)
	})
}

func (f *fixture) entries() (all []string) {
	f.Read(func(v *store.View) {
		list := transfer.Entries(f.ann.Tenant)
		for i := range list.Len(v) {
			e, _ := transfer.EntryOf(v, f.ann.Tenant, list.At(v, i))
			all = append(all, e.Report.Reference+" "+string(e.Report.Type)+" "+string(e.Status))
		}
	})
	return all
}
