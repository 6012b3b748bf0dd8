package funds_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/store"
)

func TestARecallFollowsMoneyOutOfSuspenseAndBack(t *testing.T) {
	f := start(t)
	importLine := func(amount ledger.Amount) {
		f.As(f.operator)
		l := payment.Line{Day: payment.DayOf(f.Clock), Amount: amount, Currency: "USD", References: []string{"B-1"}, Reversal: amount < 0}
		f.ImportLine(l, payment.Receipt{External: "B-1"})
	}
	withheld := func() (sum ledger.Amount) {
		f.Read(func(v *store.View) {
			for _, a := range ledger.AllAccounts(v) {
				if a.Owner == f.user {
					sum += a.Withheld(v)
				}
			}
		})
		return sum
	}
	importLine(50)
	credit := f.resolve(f.enter(50, "by hand", f.waiting()[0].ID), funds.Approve)
	importLine(-50)
	f.Equal(withheld(), ledger.Amount(50))
	f.resolve(f.flag(credit), funds.Reverse)
	f.Equal(withheld(), ledger.Amount(0))
}

func TestAChangeOfWhatTheBankSaysIsOneEventWithoutAName(t *testing.T) {
	f := start(t)
	id := f.resolve(f.payout(100), funds.Approve)
	bank.By(f.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: identity.VirtuOZ})
	var before uint64
	f.Read(func(v *store.View) { before = history.Length(v) })
	verdict := payment.Verdict{Payout: id, Finding: payment.NameMismatch, Report: payment.Report{Status: "RVMC", NameCheck: payment.CloseMatch, Name: "sealed"}}
	bank.By(f.Bank, bank.Root, payment.RecordVerdicts, payment.Verdicts{Tenant: identity.VirtuOZ, Rows: []payment.Verdict{verdict, verdict}})
	f.Read(func(v *store.View) {
		e := history.At(v, before)
		f.Equal(history.Length(v), before+1)
		f.Equal([]string{string(e.Kind), e.Status, e.Fact("attention").Text, e.Fact("name").Text}, []string{"payout.updated", "submitted", "name_check", ""})
	})
}

func TestADebtorOfARecallFundsEscrowOnlyWithWhatTheyHaveBeyondTheDebt(t *testing.T) {
	f := start(t)
	f.resolve(f.enter(-600, "cash", ""), funds.Approve)
	f.state(payment.Receipt{External: "first", Amount: 1000, Debit: true, Reversal: true})
	f.state(payment.Receipt{External: "second", Amount: 1399, Reference: f.reference()})
	escrowOf800 := step{User: f.user, Seller: store.ID(f.Customer("bob").ID)}
	cause, _ := fsmtest.Rejects(f.Machine, split, escrowOf800, funds.ErrInsufficient).Detail("cause")
	f.Equal(cause.Text, "credit_recalled")

	f.state(payment.Receipt{External: "third", Amount: 1, Reference: f.reference()})
	fsmtest.Must(f.Machine, split, escrowOf800)
}
