package custody_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

func finalize(b *bank.Bank) { bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7}) }

func TestAtLevel4AChangedRecordHoldsNothing(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{Version: 6}))
	d.Set(settings.LegacyGuardLevel.Name, "4")
	w := d.accepted()
	d.judge(w, "")
	bank.By(d.Bank, d.operator, custody.Sign, signature(w))

	finalize(d.Bank)
	d.judge(w, "")
	d.isHeld(w)
}

func TestFinalizingBranchesOffAfterAnEarlierRestore(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{Version: 6}))
	d.Set(settings.LegacyBranchAfterRestore.Name, "0")
	d.restore(2)
	before := d.newAddress("bob")
	d.Equal([]uint32{before.Branch, before.Index}, []uint32{0, 1001})

	finalize(d.Bank)
	after := d.newAddress("eve")
	d.Equal([]any{after.Branch > 1, after.Index}, []any{true, uint32(0)})
	d.address = before.Text
	d.Equal(d.report(d.in(2, "a", 5, 3)).Deposit.User, before.Owner)
}

func TestAtLevel4TheRecordOfAnEndedWithdrawalIsNotScreenedAgain(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{Version: 6}))
	d.Set(settings.LegacyGuardLevel.Name, "4")
	w := d.accepted()
	bank.By(d.Bank, d.ann, custody.RollBack, custody.Rollback{ID: w.ID})
	renamed := compliance.Exchange{Transfer: w.Transfer}
	renamed.Particulars.Beneficiary = "sealed"
	bank.By(d.Bank, d.officer, compliance.SaveTransfer, renamed)
	d.Equal(d.Subject(w.Transfer).Due != 0, false)

	finalize(d.Bank)
	bank.By(d.Bank, d.officer, compliance.SaveTransfer, renamed)
	d.Equal(d.Subject(w.Transfer).Due != 0, true)
}

func TestAtLevel4ARejectedRecordLeavesAHeldWithdrawalCleared(t *testing.T) {
	for _, isFinalized := range []bool{false, true} {
		d := open(bank.New(t, fsmtest.Options{Version: 6}))
		d.Set(settings.LegacyGuardLevel.Name, "4")
		w := d.accepted()
		d.ImportList()
		d.Stop(w.Ref())
		if isFinalized {
			finalize(d.Bank)
		}
		d.judge(w, compliance.Rejected)
		d.Read(func(v *store.View) { w, _ = custody.GetWithdrawal(v, w.ID) })
		d.Equal(w.TravelOpen, isFinalized)
	}
}

func TestFinalizingBarsAWithdrawalWhoseRecordWasRejectedWhileItWasHeld(t *testing.T) {
	for _, isStillHeld := range []bool{true, false} {
		d := open(bank.New(t, fsmtest.Options{Version: 6}))
		d.Set(settings.LegacyGuardLevel.Name, "4")
		w := d.accepted()
		d.Stop(w.Ref())
		d.judge(w, compliance.Rejected)
		if isStillHeld {
			finalize(d.Bank)
			d.Decide(w.ID, screening.FalseAlarm)
		} else {
			d.Decide(w.ID, screening.FalseAlarm)
			finalize(d.Bank)
		}
		d.PassChecks()
		d.As(d.operator)
		_ = fsmtest.Rejects(d.Machine, custody.Sign, signature(w), member.ErrState)
		d.wait(2 * store.Day)
		d.keeps(coin, 0, 0)
	}
}

func TestFinalizingHasTheRecordsOfUnsignedWithdrawalsScreened(t *testing.T) {
	for _, version := range []uint32{3, 4, 5} {
		d := open(bank.New(t, fsmtest.Options{Version: version}))
		w, withoutRecord := d.accepted(), d.request(500)
		d.PassChecks()
		bank.By(d.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
		d.Equal(d.Subject(w.ID).Due, uint64(0))

		finalize(d.Bank)
		d.isHeld(w)
		d.Equal(d.Subject(withoutRecord.ID).Due, uint64(0))
		d.PassChecks()
		bank.By(d.Bank, d.operator, custody.Sign, signature(w))
	}
}

func TestFinalizingLeavesAnAcceptedWithdrawalOfVersion1Signable(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{Version: 1}))
	w := d.request(large)
	d.judge(w, compliance.Accepted)
	finalize(d.Bank)
	bank.By(d.Bank, d.operator, custody.Sign, signature(w))
}
