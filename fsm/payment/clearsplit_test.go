package payment_test

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// splitOf records a statement line that names nobody, and returns a split of it without parts.
func (d *clearingDesk) splitOf(external string, amount ledger.Amount) payment.Clear {
	step := payment.Step{Tenant: d.tenant}
	d.Read(func(v *store.View) {
		intake := payment.IntakeOf(v, d.tenant)
		step.After = intake.Steps
		step.Lines = []payment.Stated{{
			Line:    payment.Line{Number: intake.Lines + 1, Day: 20260302, Amount: amount, Currency: "USD", References: []string{external}},
			Receipt: payment.Receipt{External: external},
		}}
	})
	bank.By(d.Bank, bank.Root, payment.RecordLines, step)
	return payment.Clear{Tenant: d.tenant, ID: d.line(external).ID, As: payment.AsSplit}
}

// debitedAsOneSum sends two payouts of 700 and 200 to the bank, which debits a sum that names neither of them.
func (d *clearingDesk) debitedAsOneSum(sum ledger.Amount) payment.Clear {
	first := d.clear(strayLine("first", 700), payment.AsReturn).Payment
	second := d.clear(strayLine("second", 200), payment.AsReturn).Payment
	bank.By(d.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: d.tenant})
	split := d.splitOf("sum", -sum)
	split.Payouts = []payment.Share{{Payout: first}, {Payout: second}}
	d.As(d.first)
	return split
}

func (d *clearingDesk) waitingAmounts() (amounts []ledger.Amount) {
	d.Read(func(v *store.View) {
		for _, part := range []string{"sum", "sum#1", "sum#2", "sum#3", "sum#4"} {
			u, found := payment.FindUnmatched(v, d.tenant, payment.Bank, part)
			if found && u.Waits() {
				amounts = append(amounts, u.Amount)
			}
		}
	})
	return amounts
}

func TestASplitSettlesItsPayoutsAndLetsTheOtherPartsWait(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		split := d.debitedAsOneSum(955)
		split.Amounts = []ledger.Amount{50}
		wish := approval.Decide{ID: fsmtest.Must(d.Machine, approval.AskFor, split.Act()).Wish.ID}
		d.Equal(d.waitingAmounts(), []ledger.Amount{955})

		bank.By(d.Bank, d.second, approval.ApproveWish, wish)
		for _, share := range split.Payouts {
			d.Equal(d.payment(share.Payout).Status, payment.Settled)
		}
		d.Equal(d.waitingAmounts(), []ledger.Amount{50, 5})
		d.Equal(d.books(d.tenant), payment.Books{Currency: "USD", BankIn: 900, BankOut: 900})
		d.CheckInvariants()
	})
}

func TestASplitTakesAPayoutThatWasSettledByHandOnce(t *testing.T) {
	onEveryBankAccount(t, func(d *clearingDesk) {
		split := d.debitedAsOneSum(900)
		settled := payment.Outcome{Payout: split.Payouts[0].Payout, External: "sum"}
		bank.By(d.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: d.tenant, Rows: []payment.Outcome{settled}})
		bank.By(d.Bank, d.first, payment.ClearLine, split)
		d.Equal(d.books(d.tenant), payment.Books{Currency: "USD", BankIn: 900, BankOut: 900})

		again := d.splitOf("another sum", -900)
		again.Payouts = split.Payouts
		d.As(d.first)
		_ = fsmtest.Rejects(d.Machine, payment.ClearLine, again, payment.ErrAwaitsNoDebit)
	})
}

func TestAReturnThatIsSplitOffANetDebitBecomesACreditOfItsOwn(t *testing.T) {
	d := openClearing(bankInTheUS(t, fsmtest.Options{}), identity.VirtuOZ)
	split := d.debitedAsOneSum(870)
	split.Amounts = []ledger.Amount{50, -80}
	_ = fsmtest.Rejects(d.Machine, payment.ClearLine, split, payment.ErrPartsMisfitted) // This account sends no NACHA files.

	bank.By(d.Bank, bank.Root, payment.SetACH, plainACHSetting())
	d.As(d.first)
	for _, returned := range []ledger.Amount{-79, -81} {
		unbalanced := split
		unbalanced.Amounts = []ledger.Amount{50, returned}
		_ = fsmtest.Rejects(d.Machine, payment.ClearLine, unbalanced, payment.ErrPartsMisfitted)
	}
	fsmtest.Must(d.Machine, payment.ClearLine, split)
	d.Equal(d.waitingAmounts(), []ledger.Amount{50, 80})
	credit := d.line("sum#4")
	d.Equal([]any{credit.Debit, credit.Reason}, []any{false, payment.ACHReturn})
	d.Equal(d.payment(split.Payouts[0].Payout).Status, payment.Settled)
	d.CheckInvariants()
}

func TestOnlyADebitIsSplit(t *testing.T) {
	d := openClearing(bank.New(t, fsmtest.Options{}), identity.AEVION)
	split := d.splitOf("credit", 700)
	split.Amounts = []ledger.Amount{50}
	d.As(d.first)
	_ = fsmtest.Rejects(d.Machine, payment.ClearLine, split, payment.ErrLineUnfit)
}

func TestALineIsNotSplitBeforeTheUpgradeIsFinalized(t *testing.T) {
	d := openClearing(bank.New(t, fsmtest.Options{Version: 3}), identity.AEVION)
	act := d.splitOf("sum", -700).Act()
	request := fsm.Request{Command: approval.AskFor.Name, Payload: store.Encode(&act)}
	d.Equal(errors.Is(d.Machine.Machine().Premature(&request, 3), fsm.ErrNotFinalized), true)
}

func splitRefusals() []bank.Refusal {
	on := func(code string, change func(*payment.Clear)) bank.Refusal {
		return bank.On(payment.ClearLine.Name, code, func(b *bank.Bank) error {
			split := openClearing(b, identity.AEVION).debitedAsOneSum(900)
			change(&split)
			return bank.Submit(b, payment.ClearLine, split)
		})
	}
	return []bank.Refusal{
		on("payout_awaits_no_debit", func(c *payment.Clear) { c.Payouts[1] = c.Payouts[0] }),
		on("payout_awaits_no_debit", func(c *payment.Clear) { c.Payouts[1].Payout = "po_0" }),
		on("parts_do_not_fit_line", func(c *payment.Clear) { c.Amounts = []ledger.Amount{1} }),
		on("parts_do_not_fit_line", func(c *payment.Clear) { c.Amounts = []ledger.Amount{-1} }),
		on("parts_do_not_fit_line", func(c *payment.Clear) { c.Payouts = nil }),
		on("parts_do_not_fit_line", func(c *payment.Clear) { c.Payouts, c.Amounts = nil, []ledger.Amount{900} }),
	}
}
