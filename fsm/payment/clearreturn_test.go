package payment_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

func TestACreditWhoseReturnARestoreHasLostCanOnlyGoBack(t *testing.T) {
	onEveryBankAccount(t, func(lost *clearingDesk) {
		sent := lost.clear(strayLine("L1", 700), payment.AsReturn).Payment

		d := openClearing(bank.New(lost.TB, fsmtest.Options{}), lost.tenant)
		d.Advance(store.Minute)
		d.AsNode(func() { fsmtest.Must(d.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
		resume := sentAs(1, sent)
		resume.Tenant = d.tenant
		bank.By(d.Bank, bank.Root, payment.ResumeExports, resume)

		receipt := payment.Receipt{External: "L1", Amount: 700, Currency: "USD"}
		d.As(fsm.Actor{Tenant: d.tenant})
		d.ImportLine(payment.Line{Day: payment.DayOf(d.Clock), Amount: 700, Currency: "USD"}, receipt)
		d.Equal([]string{d.line("L1").Reason, d.states(receipt).Reason}, []string{payment.ReturnSent, payment.ReturnSent})

		byHand := payment.Fact{Of: payment.Payment{Tenant: d.tenant, Rail: payment.Bank, Amount: 700, Currency: "USD"}, External: "L1"}
		d.Read(func(v *store.View) { d.Equal(wallet.ErrRefConflict.Is(byHand.Check(v)), true) })

		again := d.payment(d.clear(receipt, payment.AsReturn).Payment)
		d.Equal([]any{again.ID, again.Status}, []any{sent, payment.Submitted})
	})
}
