package funds_test

import (
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/screening"
	"coffer/store"
)

// heldPayout is one of 400 with a hit, which staff have yet to decide.
func (f *fixture) heldPayout() store.ID {
	f.ImportList()
	id := f.payout(400)
	f.cannot(id, funds.Approve)
	f.Stop(f.Subject(id).Ref)
	f.cannot(id, funds.Approve)
	f.cannot(id, funds.Decline)
	return id
}

func TestStaffDecideAPayoutOnlyAfterItsCase(t *testing.T) {
	f := start(t)
	id := f.heldPayout()
	f.Decide(id, screening.Block)
	f.cannot(id, funds.Decline)
	f.has(600, 0)
	f.CheckInvariants()
	f.Decide(id, screening.Release)
	f.has(600, 400)
	f.resolve(id, funds.Approve)
	f.Equal([]bool{new(f.latest()).Submitted(), new(f.Subject(id)).Stops()}, []bool{true, false})
	f.CheckUntold(identity.VirtuOZ, f.user)
}

func TestAnUndecidedPayoutThatIsRejectedIsDeclined(t *testing.T) {
	f := start(t)
	f.Decide(f.heldPayout(), screening.Reject)
	f.has(1000, 0)
	f.Equal(f.latest().Status, funds.Declined)
	f.CheckUntold(identity.VirtuOZ, f.user)
}

func TestTheAccountOfAStoppedCustomerIsNotClosed(t *testing.T) {
	f := start(t)
	bob := f.Customer("bob")
	f.Stop(bank.CustomerRef(bob))
	f.As(f.admin)
	closing := step{User: store.ID(bob.ID), Status: member.Closed}
	f.Equal(member.ErrState.Is(bank.Submit(f.Bank, setStatus, closing)), true)
	f.Decide(closing.User, screening.FalseAlarm)
	f.Equal(bank.Submit(f.Bank, setStatus, closing), nil)
}
