package banklink

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/screening"
)

// screenAtRecheck plays the leader's screening, which finds the payees of some payouts on the list.
func (s *site) screenAtRecheck(listed ...string) {
	s.intercept(func(step string, do func() error) error {
		err := do()
		if step != link.Recheck.Name {
			return err
		}
		for _, digits := range listed {
			p := s.payout(digits)
			s.Check(p.Ref(), bank.Hit(digits))
		}
		s.PassChecks()
		return err
	})
}

// madeBatch has two screened payouts in a batch whose upload has failed at a step.
func madeBatch(t *testing.T, values Values, step string) (s *site, first, second string) {
	t.Helper()
	s = newSite(t, values)
	first, second = s.pay(london), s.pay(london)
	s.ImportList()
	s.Check(new(s.payout(first)).Ref())
	s.Check(new(s.payout(second)).Ref())
	mend := s.failing(step, errLost)
	s.fails(errLost.Error())
	mend()
	return s, first, second
}

func TestAPayeeWhoIsListedBeforeTheUploadIsTakenOutOfTheBatch(t *testing.T) {
	for _, upload := range []string{uploadByRename, uploadDirect} {
		s, listed, other := madeBatch(t, Values{Upload: upload}, "create")
		s.ImportList()
		s.screenAtRecheck(listed)
		s.must(s.run())
		taken := s.collect()
		s.Equal([]any{times(taken, listed), times(taken, other), s.payout(listed).Status}, []any{0, 1, payment.Approved})

		s.Decide(s.payout(listed).ID, screening.FalseAlarm)
		s.must(s.run())
		s.Equal(times(s.collect(), listed), 1)
		s.shows("sent sent")
	}
}

func TestABatchWhosePayoutsAreAllStoppedLeavesNeitherFileNorCopy(t *testing.T) {
	s, first, second := madeBatch(t, Values{}, "create")
	s.Book(payment.FundingReversed, 100_000, "recall")
	s.must(s.run())
	s.Equal([]any{s.collect(), len(s.names(s.kept(sentDir))), s.payout(first).Status, s.payout(second).Status}, []any{"", 0, payment.Approved, payment.Approved})
	_, err := link.Resend.Submit(step{t.Context(), bank.Root}, s.Proposer(), link.Resending{Tenant: tenant, Number: 1})
	s.Equal(causeOf(err), causeOf(link.ErrEmptyBatch))
}

func TestABatchThatTheBankMayHaveSeenWaitsWholeWhileAPayoutIsStopped(t *testing.T) {
	for _, failed := range []string{"write", "rename"} {
		s, listed, other := madeBatch(t, Values{}, failed)
		s.ImportList()
		s.screenAtRecheck(listed)
		s.fails("is stopped by screening")
		s.Equal([]any{s.collect(), s.payout(listed).Status}, []any{"", payment.Submitted})

		s.Decide(s.payout(listed).ID, screening.FalseAlarm)
		s.must(s.run())
		taken := s.collect()
		s.Equal([]int{times(taken, listed), times(taken, other)}, []int{1, 1})
	}
}

func TestAResendIsCheckedAgain(t *testing.T) {
	s, listed, _ := madeBatch(t, Values{}, "create")
	s.must(s.run())
	s.collect()
	s.ImportList()
	s.screenAtRecheck(listed)
	order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1})
	s.fails("is stopped by screening")
	s.Equal(s.collect(), "")
}

func TestAResendOfAStoppedPayoutIsRefused(t *testing.T) {
	s := newSite(t, Values{})
	s.pay(london)
	s.must(s.run())
	s.Book(payment.FundingReversed, 100_000, "recall")
	_, err := link.Resend.Submit(step{t.Context(), bank.Root}, s.Proposer(), link.Resending{Tenant: tenant, Number: 1})
	s.Equal(strings.Contains(causeOf(err), "is stopped"), true)
}
