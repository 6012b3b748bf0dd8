package funds_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
)

func TestNobodyMarksThePayoutOfASuspendedCustomerAsPaid(t *testing.T) {
	f := start(t)
	line := funds.StatementLine{ID: f.resolve(f.payout(100), funds.Approve), External: "typed", Amount: 100, Currency: "USD"}
	f.becomes(member.Suspended)
	f.As(f.operator)
	f.Equal(member.ErrState.Is(bank.Submit(f.Bank, funds.Reconcile, line)), true)
	f.has(900, 100)
	f.becomes(member.Active)
	f.As(f.operator)
	fsmtest.Must(f.Machine, funds.Reconcile, line)
	f.has(900, 0)
}
