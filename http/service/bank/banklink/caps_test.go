package banklink

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"coffer/fsm/payment"
	"coffer/store"
)

func TestADebitBeyondTheRetriedFilesKeepsWaitingForAPerson(t *testing.T) {
	for files, want := range map[int]struct {
		Status  payment.Status
		Waiting int
	}{filesRetried: {payment.Settled, 0}, filesRetried + 1: {payment.Submitted, 1}} {
		s := newSite(t, Values{Trust: "channel"})
		rejected := s.pay(london)
		paid := s.pay(london)
		s.must(s.run())
		s.offer("day.xml", notice("D", "DBIT", "4.00", s.message()))
		s.must(s.run())
		for i := 1; i < files; i++ {
			s.offer(fmt.Sprintf("credit%d.xml", i), s.credit(fmt.Sprint("C", i)))
		}
		s.must(s.run())
		s.offer("status.xml", report(s.message(), "PART", "", rejected))
		s.must(s.run())

		var waiting []payment.Unmatched
		s.Read(func(v *store.View) { waiting, _ = store.Collect(payment.AllUnmatched(v, tenant, true, nil), files) })
		s.Equal([]any{s.payout(rejected).Status, s.payout(paid).Status, len(waiting)}, []any{payment.Failed, want.Status, want.Waiting})
	}
}

func TestAFileStaysIfScreeningOutlastsAllLooks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, first, second := madeBatch(t, Values{}, "create")
		s.ImportList()
		began := time.Now()
		s.fails("screening")
		hasUsedAllLooks := time.Since(began) >= (maxLooks-2)*lookAgain // One look asks for the checks, and the last one gives up.
		s.Equal([]any{hasUsedAllLooks, s.collect()}, []any{true, ""})

		s.PassChecks()
		s.must(s.run())
		taken := s.collect()
		s.Equal([]int{times(taken, first), times(taken, second)}, []int{1, 1})
	})
}
