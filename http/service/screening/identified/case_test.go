package identified

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

type bankReader struct{ *bank.Bank }

func (r bankReader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	r.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

// reportDeposits books some deposits of a customer, and returns a reported case whose alerts name them all.
func reportDeposits(b *bank.Bank, count int) screening.Case {
	b.Set("COFFER_SANDBOX", "0")
	b.Set("VIRTUOZ_BANK_ACCOUNT", "VirtuOZ;0012345678;TESTUS33")
	ann := b.Customer("ann")
	rule := screening.Rule{Name: "fan", Count: 20, Hours: 24}
	rules := bank.By(b, bank.Root, screening.SetRules, screening.Rules{Rules: []screening.Rule{rule}})
	receipt := payment.Receipt{Amount: 100, Currency: "USD"}
	b.Read(func(v *store.View) { receipt.Reference = funds.PayInReference(v, store.ID(ann.ID)) })
	var ids []string
	for i := range count {
		receipt.External = fmt.Sprint("line", i)
		bank.By(b, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: identity.VirtuOZ, Rail: payment.Bank, Rows: []payment.Receipt{receipt}})
		b.Read(func(v *store.View) { ids = append(ids, new(ledger.FactAt(v, ledger.Size(v)-1)).TransactionID()) })
	}
	alerts := screening.Alerts{From: rules.From, To: rules.From}
	for some := range slices.Chunk(ids, int(rule.Count)) {
		alerts.Raised = append(alerts.Raised, screening.Raised{Rule: rule, Version: rules.Version, Customer: bank.CustomerRef(ann), Transactions: some})
	}
	b.AsNode(func() { fsmtest.Must(b.Machine, screening.RecordAlerts, alerts) })
	var open []screening.Case
	b.Read(func(v *store.View) { open, _ = store.Collect(screening.Cases(v, screening.Open, nil), 1) })
	reported, err := b.DecideAs(bank.Root, bank.Decision(open[0], screening.Report))
	b.Equal(err, nil)
	return reported
}

func TestAReportCountsTheTransactionBeyondThoseThatItLists(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	c := reportDeposits(b, maxTransactions+1)
	given, err := secret.NewDataKeys("the-data-key-of-the-report-tests!!")
	b.Equal(err, nil)
	keys, err := personal.New(personal.Options{Given: given, Reader: bankReader{b}})
	b.Equal(err, nil)
	b.Read(func(v *store.View) {
		draft := c.ReportOf(v)
		draft.Filing.Subject = "" // The names of a test's customer are not encrypted.
		b.Equal(len(TransactionsOf(v, &draft)), maxTransactions)
		b.Equal(PeopleOf(v, keys, &draft, b.Clock).OmittedTransactions, 1)
	})
}
