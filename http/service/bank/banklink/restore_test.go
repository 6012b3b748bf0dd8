package banklink

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// restore begins an epoch, and resumes with all that is in sent/.
func (s *site) restore() {
	_, err := submit(s.Context(), s.engine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"})
	s.must(err)
	s.Equal(s.leader().sending().step(s.Context()), error(link.ErrChanged))
	s.Equal(s.leader().fetching().step(s.Context()), error(link.ErrChanged))
	s.resume()
}

func (s *site) resume() {
	resume := payment.Resume{Tenant: tenant, Epoch: 2}
	copies, err := s.leader().copies.sent()
	s.must(err)
	for _, c := range copies {
		content, err := s.leader().copies.readSent(c.Name)
		s.must(err)
		sent, err := bankfile.ReadSent(tenant, content)
		s.must(err)
		resume.Sent = append(resume.Sent, sent)
	}
	order(s, payment.ResumeExports, resume)
	revival := payment.Revival{Tenant: tenant, Epoch: 2}
	var revived []payment.Payment
	s.Read(func(v *store.View) { revived = revival.Payouts(v) })
	if len(revived) > 0 {
		order(s, payment.DecideRevived, revival)
	}
	s.start()
}

func TestOneBackupRestoredTwicePaysOnce(t *testing.T) {
	one := newSite(t, Values{Trust: "channel"})
	payout := one.pay(london)
	two := one.clone(t)
	two.Advance(store.Minute)
	one.restore()
	two.restore()
	one.must(one.run())
	one.offer("day.xml", one.credit("A"))
	two.Equal(errors.Is(two.run(), link.ErrChanged), true)
	two.shows("bank_link")
	two.resume()
	two.must(two.run())
	two.shows("sent imported")
	one.Equal(times(one.collect(), payout), 1)
}

func TestOfTwoClonesThatMakeTheSameFileOneSendsIt(t *testing.T) {
	one := newSite(t, Values{})
	payout := one.pay(london)
	two := one.clone(t)
	var taken string
	overtaken := false
	one.intercept(func(step string, do func() error) error {
		if step == link.MakeBatch.Name && !overtaken {
			overtaken = true
			two.must(two.run())
			taken = two.collect()
		}
		return do()
	})
	one.Equal(errors.Is(one.run(), link.ErrChanged), true)
	one.Equal(one.message(), two.message())
	one.shows("made bank_link")
	one.Equal(times(taken+one.collect(), payout), 1)
}

func TestALostBatchThatNeverLeftAlarmsAndLeavesByResend(t *testing.T) {
	lost := newSite(t, Values{})
	payout := lost.pay(london)
	s := lost.clone(t)
	mend := lost.failing("rename", errLost)
	lost.fails(errLost.Error())
	mend()
	s.restore()
	s.must(s.run())
	s.Equal(s.collect(), "")
	s.Advance(5 * store.Hour)
	s.watch()
	s.shows("sent bank_silent")
	order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1, Epoch: 2})
	s.must(s.run())
	s.Equal(s.names(s.in), []string{lost.message() + ".xml"})
	s.Equal(times(s.collect(), payout), 1)
}

func TestARestoreMayHaveForgottenAResend(t *testing.T) {
	s := newSite(t, Values{Trust: "channel"})
	payout := s.pay(london)
	s.must(s.run())
	s.restore()
	s.offer("status.xml", report(s.message(), "RJCT", "DT01"))
	s.must(s.run())
	s.Equal(s.payout(payout).Out.Doubt, payment.Duplicate)
}
