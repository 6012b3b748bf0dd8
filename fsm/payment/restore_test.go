package payment_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

var exportAll = payment.Export{Tenant: identity.AEVION}

// restored begins an epoch, as the first start after a restore does, and hands over to an operator.
func (c *counter) restored(epoch uint32) {
	c.AsNode(func() { fsmtest.Must(c.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: epoch, Reason: "restored"}) })
	c.As(operator)
}

func sentAs(number uint64, ids ...store.ID) payment.Resume {
	file := payment.Sent{Number: number}
	for _, id := range ids {
		file.Payouts = append(file.Payouts, strings.TrimPrefix(string(id), "po_"))
	}
	return payment.Resume{Tenant: identity.AEVION, Epoch: 2, Sent: []payment.Sent{file}}
}

func (c *counter) alarms() (kinds []string) {
	c.Read(func(v *store.View) {
		for _, alarm := range modules.Alarms(v) {
			kinds = append(kinds, alarm.Kind+" "+alarm.Node)
		}
	})
	return kinds
}

func restoreRefusals() []bank.Refusal {
	on := func(command, code string, ask func(*counter) error) bank.Refusal {
		return bank.On(command, code, func(b *bank.Bank) error {
			c := open(b, true)
			c.restored(3)
			return ask(c)
		})
	}
	resume := func(c *counter) error { return bank.Submit(c.Bank, payment.ResumeExports, sentAs(1)) }
	return []bank.Refusal{
		on("payment.export/1", "exports_paused", func(c *counter) error { return bank.Submit(c.Bank, payment.ExportPayouts, exportAll) }),
		on("payment.resume_exports/1", "not_restored", resume), // for the restore before
		on("payment.resume_exports/1", "cannot_bind", func(c *counter) error {
			var epoch uint32
			c.Read(func(v *store.View) { epoch = payment.RestoreOf(v, identity.AEVION).Epoch })
			files := payment.Resume{Tenant: identity.AEVION, Epoch: epoch, OfAll: true, Sent: []payment.Sent{{Number: 1, BankAccount: "unknown"}}}
			return bank.Submit(c.Bank, payment.ResumeExports, files)
		}),
		on("payment.resume_exports/1", "not_permitted", func(c *counter) error { c.As(c.admin); return resume(c) }),
	}
}

func TestWhatTheBankHasHadSinceTheBackupIsNeverExportedAgain(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	before, approved, requested, unsent := c.submitted(1), c.approved(2), c.request(3), c.approved(4)
	c.restored(2)
	_ = fsmtest.Rejects(c.Machine, payment.ExportPayouts, exportAll, payment.ErrPaused)
	c.Equal(c.alarms(), []string{"exports_paused aevion", "payout_restored aevion"})

	files := sentAs(2, before, approved, requested, store.ID(strings.Repeat("0", 32)))
	c.Equal(fsmtest.Must(c.Machine, payment.ResumeExports, files), int64(2))
	c.Equal(fsmtest.Must(c.Machine, payment.ResumeExports, files), int64(0))
	c.Equal(fsmtest.Must(c.Machine, payment.DecideRevived, payment.Revival{Tenant: identity.AEVION, Epoch: 2}), int64(1))
	c.Equal([]any{c.status(approved), c.status(requested), c.status(unsent), c.alarms()}, []any{
		payment.Submitted, payment.Submitted, payment.Approved, []string{"payout_in_doubt aevion"}, // The first payout is in two files.
	})
	next := fsmtest.Must(c.Machine, payment.ExportPayouts, exportAll)
	c.Equal([]any{next.Count, next.Number > 1e9}, []any{int64(1), true})
	c.As(c.admin)
	_ = fsmtest.Rejects(c.Machine, payment.ApprovePayout, payment.Review{ID: requested}, payment.ErrPayoutState)
	bank.By(c.Bank, operator, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: requested, External: "x"}))

	c.approved(5)
	c.Equal(bank.By(c.Bank, operator, payment.ExportPayouts, exportAll).Number, next.Number+1)
	c.restored(3)
	_ = fsmtest.Rejects(c.Machine, payment.ExportPayouts, exportAll, payment.ErrPaused)
}

func TestAFileUnderTheNumberOfAnotherBatchLeavesThatBatchAsItIs(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	c.submitted(1)
	id := c.approved(2)
	c.restored(2)
	fsmtest.Must(c.Machine, payment.ResumeExports, sentAs(1, id))
	c.Read(func(v *store.View) {
		first, _ := payment.BatchOf(v, identity.AEVION, 1)
		p, _ := payment.Get(v, identity.AEVION, id)
		c.Equal([]any{first.Count, first.Forgotten, p.Status, p.Out.Batch > 1}, []any{int64(1), false, payment.Submitted, true})
	})
}

func TestAnUpgradedLedgerPausesOnlyWhenToldToAndNotForARestoreThatItHasGoneOnFrom(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{Version: 1}), true)
	c.restored(2)
	c.approved(1)
	first := bank.By(c.Bank, operator, payment.ExportPayouts, exportAll)
	c.Equal(first, payment.Batch{Tenant: identity.AEVION, Number: 1, Count: 1, At: first.At})

	bank.By(c.Bank, operator, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	c.Set(settings.LegacyPauseExports.Name, "1")
	c.approved(2)
	c.Equal(bank.By(c.Bank, operator, payment.ExportPayouts, exportAll).Number, uint64(2))
	c.approved(3)
	c.restored(3)
	_ = fsmtest.Rejects(c.Machine, payment.ExportPayouts, exportAll, payment.ErrPaused)
}

func TestResumingIsUnderDualControl(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	id := c.approved(1)
	c.restored(2)
	c.As(fsm.Actor{Kind: fsm.Operator, ID: "carol", From: "carol@a"})
	fsmtest.Must(c.Machine, settings.UpdateSettings, settings.Update{Changes: []settings.Change{{Name: "COFFER_DUAL_CONTROL", Text: "1"}}})
	wish, _ := fsmtest.Rejects(c.Machine, payment.ResumeExports, sentAs(1, id), fsm.ErrSecondOperator).Detail("approvalId")
	_ = fsmtest.Rejects(c.Machine, payment.ExportPayouts, exportAll, payment.ErrPaused)
	c.As(fsm.Actor{Kind: fsm.Operator, ID: "dave", From: "dave@b"})
	fsmtest.Must(c.Machine, approval.ApproveDanger, approval.Decide{ID: store.ID(wish.Text)})
	c.Equal(c.status(id), payment.Submitted)
}

func TestABatchTakesOnlyTheChosenPayoutsAndKeepsItsDebtor(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	chosen, other, requested := c.approved(1), c.approved(2), c.request(3)
	b := bank.By(c.Bank, operator, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION, Only: []store.ID{chosen, requested}, Date: 7})
	c.Equal([]any{b.Count, b.Date, b.Debtor.Name, c.status(other), c.status(requested)}, []any{int64(1), store.Time(7), "Example Ltd", payment.Approved, payment.Requested})
}
