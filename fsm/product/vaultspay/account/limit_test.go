package account_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

func TestLimitsCountInTheWindowsInWhichAPaymentBegan(t *testing.T) {
	f := newFixture(t)
	f.Set("VAULTSPAY_TIMEZONE", "+04:00")
	limits := func() (list []account.Limit) {
		f.Read(func(v *store.View) { list = account.Limits(v, card, account.Purchase, "AED", f.Clock) })
		return list
	}
	uses := func(day, month, count int64) {
		t.Helper()
		l := limits()
		f.Equal([]int64{l[0].Used, l[1].Used, l[2].Used, l[3].Used}, []int64{0, day, month, count})
	}
	exceeds := func(amount ledger.Amount, slug string) {
		t.Helper()
		f.Equal(f.refuses(step{Count: amount}, errLimit).Details[0].Text, slug)
	}
	for i, l := range limits() {
		l.Value = []int64{100, 150, 200, 2}[i]
		fsmtest.Must(f.Machine, choose, l)
	}

	exceeds(101, "ONE_TIME_PURCHASE_MAX_EQ_X_LIMIT")
	first, second := f.do(step{Count: 100}), f.do(step{Count: 50})
	exceeds(1, "DAILY_PURCHASE_MAX_EQ_X_LIMIT")
	f.do(step{Transaction: second.Number, Count: 40})
	exceeds(1, "DAILY_PURCHASE_MAX_EQ_X_COUNT")
	f.refuses(step{Transaction: second.Number, Hold: 9999}, ledger.ErrInsufficient)
	uses(140, 140, 2)

	f.Advance(8 * store.Hour) // midnight in the zone
	exceeds(61, "MONTHLY_PURCHASE_MAX_EQ_X_LIMIT")
	third := f.do(step{Count: 60})
	f.do(step{Transaction: first.Number})
	uses(60, 100, 1)
	f.do(step{Transaction: third.Number})
	uses(0, 40, 0)
	f.Advance(31 * store.Day)
	uses(0, 0, 0)
}
