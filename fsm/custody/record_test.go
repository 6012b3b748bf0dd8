package custody_test

import (
	"testing"

	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/screening"
)

// accepted is a withdrawal that people can sign, with screening on.
func (d *desk) accepted() custody.Withdrawal {
	d.ImportList()
	w := d.request(large)
	d.judge(w, compliance.Accepted)
	d.PassChecks()
	return w
}

func TestAWithdrawalIsHeldUntilTheLatestChangeOfItsRecordIsChecked(t *testing.T) {
	d := start(t)
	w := d.accepted()
	d.judge(w, "")
	d.isHeld(w)
	late := screening.Check{Ref: w.Ref(), Asked: d.Subject(w.ID).Asked}
	d.judge(w, "")
	d.RecordChecks(late)
	d.isHeld(w)
	d.PassChecks()
	bank.By(d.Bank, d.operator, custody.Sign, signature(w))
}

func TestAWithdrawalWhoseRecordIsRejectedDuringACheckIsNotSigned(t *testing.T) {
	d := start(t)
	w := d.accepted()
	d.judge(w, "")
	d.judge(w, compliance.Rejected)
	d.PassChecks()
	d.As(d.operator)
	_ = fsmtest.Rejects(d.Machine, custody.Sign, signature(w), member.ErrState)
}
