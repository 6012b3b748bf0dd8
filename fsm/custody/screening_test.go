package custody_test

import (
	"testing"

	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/screening"
	"coffer/store"
)

const withFee = 500 + fee

// listed is a withdrawal of 500 to a listed address. At the end of the test its owner must know nothing of that.
func (d *desk) listed() custody.Withdrawal {
	d.ImportList()
	w := d.request(500)
	d.isHeld(w)
	d.Stop(w.Ref())
	d.isHeld(w)
	d.Cleanup(func() { d.CheckUntold(identity.VirtuOZ, w.User) })
	return w
}

func (d *desk) isHeld(w custody.Withdrawal) {
	d.Helper()
	d.As(d.operator)
	_ = fsmtest.Rejects(d.Machine, custody.Sign, signature(w), member.ErrState)
	_ = fsmtest.Rejects(d.Machine, custody.RollBack, custody.Rollback{ID: w.ID}, member.ErrState)
	d.As(d.ann)
	_ = fsmtest.Rejects(d.Machine, custody.RollBack, custody.Rollback{ID: w.ID}, member.ErrState)
}

func (d *desk) keeps(available, held, blocked ledger.Amount) {
	d.Helper()
	d.Equal([]ledger.Amount{d.books().Available, d.books().Held, d.house(ledger.Blocked, "")}, []ledger.Amount{available, held, blocked})
	d.CheckInvariants()
}

func TestAWithdrawalIsSignedOnlyIfItIsClearUnderTheCurrentSet(t *testing.T) {
	d := start(t)
	w := d.listed()
	d.Decide(w.ID, screening.FalseAlarm)
	d.ImportList()
	d.isHeld(w)
	d.Check(w.Ref())
	d.Equal(bank.By(d.Bank, d.operator, custody.Sign, signature(w)).Status, custody.Signed)
	d.report(out(2, w.ID, "paid", 3))
	d.keeps(coin-withFee, 0, 0)
}

func TestABlockedWithdrawalDoesNotExpire(t *testing.T) {
	d := start(t)
	w := d.listed()
	d.Decide(w.ID, screening.Block)
	d.isHeld(w)
	d.wait(30 * store.Day)
	d.keeps(coin-withFee, 0, withFee)
	d.Decide(w.ID, screening.Release)
	d.keeps(coin-withFee, withFee, 0)
	d.Equal(bank.By(d.Bank, d.LogIn(d.operator), custody.Sign, signature(w)).Status, custody.Signed)
}

func TestARejectedWithdrawalIsRolledBack(t *testing.T) {
	d := start(t)
	w := d.listed()
	d.Decide(w.ID, screening.Reject)
	d.keeps(coin, 0, 0)
	d.Equal(d.status(w.ID).State(), custody.Failed)
}

func TestAChainOvertakesABlock(t *testing.T) {
	d := start(t)
	w := d.listed()
	d.Decide(w.ID, screening.Block)
	d.report(out(2, w.ID, "paid", 3))
	d.keeps(coin-withFee, 0, 0)
	d.Equal([]any{d.CaseOf(w.ID).Status, d.CaseOf(w.ID).Overtaken}, []any{screening.Open, true})
}
