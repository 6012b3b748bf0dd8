package payment_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// dismissed imports a line of AEVION under one end-to-end id, and dismisses it. A debit is a recall.
func (d *clearingDesk) dismissed(external string, amount ledger.Amount) payment.Reopening {
	d.Helper()
	d.As(d.first)
	d.ImportLine(payment.Line{Day: payment.DayOf(d.Clock), Amount: amount, Currency: "USD", EndToEnd: 7, Reversal: amount < 0}, payment.Receipt{External: external})
	d.As(bank.Root)
	fsmtest.Must(d.Machine, payment.EndUnmatched, payment.Ending{ID: d.line(external).ID, Reason: "sealed"})
	return payment.Reopening{ID: d.line(external).ID}
}

func reopeningRefusals() []bank.Refusal {
	on := func(want *fsm.Rejection, after func(*clearingDesk, payment.Reopening)) bank.Refusal {
		return bank.On(payment.ReopenLine.Name, want.Code, func(b *bank.Bank) error {
			d := openClearing(b, identity.AEVION)
			credit := d.dismissed("L1", 700)
			after(d, credit)
			return bank.Submit(b, payment.ReopenLine, credit)
		})
	}
	return []bank.Refusal{
		on(fsm.ErrNotPermitted, func(d *clearingDesk, _ payment.Reopening) { d.As(d.first) }),
		on(payment.ErrNotDismissed, func(d *clearingDesk, c payment.Reopening) { fsmtest.Must(d.Machine, payment.ReopenLine, c) }),
		on(payment.ErrRecallEnded, func(d *clearingDesk, _ payment.Reopening) { d.dismissed("R1", -700) }),
	}
}

func TestAReopenedLineIsClearedOnce(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		line := payment.Reopening{ID: d.clear(strayLine("L1", 700), payment.AsDismissed).ID}
		before := d.books(d.tenant)
		reopened := bank.By(d.Bank, bank.Root, payment.ReopenLine, line)
		d.Equal([]any{reopened.Waits(), d.books(d.tenant)}, []any{true, before})

		d.Equal(d.clear(strayLine("L1", 700), payment.AsCredit).Cleared, payment.AsCredit)
		d.As(bank.Root)
		_ = fsmtest.Rejects(d.Machine, payment.ReopenLine, line, payment.ErrNotDismissed)
	})
}

func TestALineThatAManualEntryExplainsIsNotReopened(t *testing.T) {
	for _, isDismissedFirst := range []bool{false, true} {
		p := bank.New(t, fsmtest.Options{}).NewPartner().OnBankRail()
		stated(p, payment.Receipt{External: "L1", Amount: 100})
		line := (&clearingDesk{Bank: p.Bank, tenant: identity.Qash}).line("L1").ID
		if isDismissedFirst {
			bank.By(p.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: line, Reason: "sealed"})
			bank.By(p.Bank, bank.Root, payment.ReopenLine, payment.Reopening{ID: line})
		}
		p.Book(payment.Funded, 100, "L1")
		p.As(bank.Root)
		_ = fsmtest.Rejects(p.Machine, payment.ReopenLine, payment.Reopening{ID: line}, payment.ErrNotDismissed)
	}
}

func TestReopeningTakesTwoOperatorsWhereADismissalDoes(t *testing.T) {
	for _, takesTwo := range []bool{false, true} {
		d := openClearing(switchedOff(t, settings.LegacyStrictDualControl), identity.AEVION)
		line := d.dismissed("L1", 700)
		if takesTwo {
			finalize(d.Bank)
		}
		d.SwitchDualControlOn()
		d.As(bank.FirstOperator)
		if takesTwo {
			id, _ := fsmtest.Rejects(d.Machine, payment.ReopenLine, line, fsm.ErrSecondOperator).Detail("approvalId")
			d.Equal(d.line("L1").Reopened, false)
			bank.By(d.Bank, bank.SecondOperator, approval.ApproveDanger, approval.Decide{ID: store.ID(id.Text)})
		} else {
			fsmtest.Must(d.Machine, payment.ReopenLine, line)
		}
		d.Equal(d.line("L1").EndedAt, store.Time(0))
	}
}

func TestAReopenedCreditIsScreenedUnderTheNewLists(t *testing.T) {
	d := openClearing(bank.New(t, fsmtest.Options{}), identity.AEVION)
	line := d.dismissed("L1", 700)
	d.ImportList()
	reopened := bank.By(d.Bank, bank.Root, payment.ReopenLine, line)
	d.Equal(d.Subject(line.ID).Due != 0, true)
	credit := payment.Clear{Tenant: d.tenant, ID: line.ID, As: payment.AsCredit, To: d.to}
	d.As(d.first)
	_ = fsmtest.Rejects(d.Machine, payment.ClearLine, credit, payment.ErrLineScreened)

	d.Stop(reopened.Ref())
	d.As(d.first)
	_ = fsmtest.Rejects(d.Machine, payment.ClearLine, credit, payment.ErrLineScreened)
	d.Equal(d.line("L1").Reason, payment.Screening)
}

func TestTheDismissedRestOfARecalledCreditIsNotReopened(t *testing.T) {
	d := openClearing(atLevel4(t), identity.AEVION) // Only there can the recall of a booked part be dismissed.
	credit := d.dismissed("L1", 700)
	fsmtest.Must(d.Machine, payment.ReopenLine, credit)
	part := payment.Clear{Tenant: d.tenant, ID: credit.ID, As: payment.AsCredit, Portions: []payment.Portion{{Account: d.to, Amount: 200}}}
	wish := bank.By(d.Bank, d.first, approval.AskFor, part.Act()).Wish
	bank.By(d.Bank, d.second, approval.ApproveWish, approval.Decide{ID: wish.ID})
	rest := d.line("L1+2").ID
	bank.By(d.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: rest, Reason: "sealed"})
	d.dismissed("R1", -700)
	finalize(d.Bank)
	_ = fsmtest.Rejects(d.Machine, payment.ReopenLine, payment.Reopening{ID: rest}, payment.ErrRecallEnded)
}
