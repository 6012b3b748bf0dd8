package payment_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// leftOut approves a payout, and has an operator's export leave it out.
func (c *counter) leftOut(amount ledger.Amount) payment.Omitted {
	c.Helper()
	id := c.approved(amount)
	c.As(operator)
	fsmtest.Must(c.Machine, payment.LeaveOut, payment.Omissions{Tenant: identity.AEVION, Payouts: []payment.Omission{{Payout: id, Cause: "has no bank"}}})
	return payment.Omitted{Tenant: identity.AEVION, Payout: id}
}

func TestTheOwnerOfAPayoutThatIsLeftOutGetsAnEvent(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	c.leftOut(100)
	c.Read(func(v *store.View) {
		last := outbox.At(v, outbox.Length(v)-1)
		c.Equal([]any{last.Kind, payment.BankStateOf(&last).Attention}, []any{payment.UpdatedEvent, payment.IsLeftOut})
	})
}

func (c *counter) alarmsOfLeftOut() bool {
	return slices.Contains(c.alarms(), "payouts_left_out aevion")
}

func leftOutRefusals() []bank.Refusal {
	on := func(code string, prepare func(*counter, *payment.Omitted)) bank.Refusal {
		return bank.On(payment.FailLeftOut.Name, code, func(b *bank.Bank) error {
			c := open(b, true)
			left := c.leftOut(100)
			prepare(c, &left)
			return bank.Submit(b, payment.FailLeftOut, left)
		})
	}
	address := func(code string, payout func(*counter) store.ID) bank.Refusal {
		return bank.On(payment.SupplyAddress.Name, code, func(b *bank.Bank) error {
			id := payout(open(b, true))
			b.As(operator)
			return bank.Submit(b, payment.SupplyAddress, payment.Addressed{Tenant: identity.AEVION, Payout: id})
		})
	}
	return []bank.Refusal{
		bank.On(payment.SupplyAddress.Name, "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, payment.SupplyAddress, payment.Addressed{}) }),
		bank.On(payment.AllowFile.Name, "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, payment.AllowFile, payment.WantedFile{}) }),
		address("payout_not_found", func(*counter) store.ID { return "po_0" }),
		address("invalid_state_transition", func(c *counter) store.ID { return c.submitted(100) }),
		bank.On(payment.LeaveOut.Name, "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, payment.LeaveOut, payment.Omissions{}) }),
		on("not_permitted", func(c *counter, _ *payment.Omitted) { c.As(c.admin) }),
		on("exports_paused", func(c *counter, _ *payment.Omitted) { c.restored(2) }),
		on("payout_not_left_out", func(c *counter, left *payment.Omitted) {
			left.Payout = c.approved(200)
			c.As(operator)
		}),
	}
}

func TestAPayoutThatIsLeftOutAlarmsUntilItFailsAndItsMoneyComesBackOnce(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	left := c.leftOut(5000)
	c.Equal(c.alarmsOfLeftOut(), true)
	failed := fsmtest.Must(c.Machine, payment.FailLeftOut, left)
	c.Equal([]any{failed.Status, failed.Reason, c.alarmsOfLeftOut()}, []any{payment.Failed, payment.Unwritable, false})
	_ = fsmtest.Rejects(c.Machine, payment.FailLeftOut, left, payment.ErrNotLeftOut)
	c.Read(func(v *store.View) { c.Equal(wallet.Balance(v, c.wallet), ledger.Amount(10_000)) })
}

func TestAPayoutThatAnotherFileHasTakenIsLeftOutNoMore(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	left := c.leftOut(100)
	fsmtest.Must(c.Machine, payment.ExportPayouts, exportAll)
	c.Equal(c.alarmsOfLeftOut(), false)
	_ = fsmtest.Rejects(c.Machine, payment.FailLeftOut, left, payment.ErrNotLeftOut)
}

func TestAPayoutFromBeforeARestoreFailsOnlyOnceItIsKnownWhatTheBankHas(t *testing.T) {
	c := open(switchedOff(t, settings.LegacyPauseExports), true)
	left := c.leftOut(100)
	c.restored(2)
	c.Advance(store.Hour)
	other := c.approved(200)
	c.As(operator)
	fsmtest.Must(c.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION, Only: []store.ID{other}})
	_ = fsmtest.Rejects(c.Machine, payment.FailLeftOut, left, payment.ErrPaused)
	finalize(c.Bank)
	_ = fsmtest.Rejects(c.Machine, payment.FailLeftOut, left, payment.ErrPaused)
	fsmtest.Must(c.Machine, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2})
	c.Equal(fsmtest.Must(c.Machine, payment.FailLeftOut, left).Status, payment.Failed)
}

func TestABatchKeepsTheAddressThatItsAccountHolderHad(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	c.Set("QPAYNET_HOLDER_ADDRESS", "Domkloster; 4;50667;Köln;DE")
	c.submitted(100)
	c.Set("QPAYNET_HOLDER_ADDRESS", ";;;Bonn;DE")
	c.Read(func(v *store.View) {
		b, _ := payment.BatchOf(v, identity.AEVION, 1)
		c.Equal(b.Debtor.Address.String(), "Domkloster 4, 50667 Köln, DE")
	})
}

func TestTheDetailsOfAPayeeWaitForVersion3(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{Version: 2}), true)
	asked := c.payout(100)
	asked.Details = "sealed"
	c.As(c.ann)
	c.Equal(fsm.ErrNotFinalized.Is(bank.Submit(c.Bank, payment.RequestPayout, asked)), true)
}
