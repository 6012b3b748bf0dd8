package banklink

import (
	"os"
	"path/filepath"
	"testing"

	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/store"
)

// The clock of a test begins on a Monday at 14:13 UTC.
func TestACutoffSendsEveryKindAndIsMadeUpOnce(t *testing.T) {
	s := newSite(t, Values{Cutoff: "15:00,16:00"})
	unfit := s.pay("no number")
	first := s.pay(london)
	s.pay(paris)
	sending := s.leader().sending()
	s.must(sending.step(t.Context()))
	s.shows("")

	s.must(os.Remove(s.in))
	for range link.AlarmAfter {
		s.Advance(store.Hour)
		s.Equal(sending.step(t.Context()) != nil, true)
	}
	s.shows("bank_link")
	s.Equal(s.payout(first).Status, payment.Approved)
	s.must(os.Mkdir(s.in, 0o700))
	s.Advance(store.Minute)
	s.must(sending.step(t.Context()))
	s.shows("sent sent")
	s.Read(func(v *store.View) { s.Equal(payment.LeftOut(v, tenant)[0].Payout, s.payout(unfit).ID) })

	s.pay(london)
	s.must(s.leader().sending().step(t.Context()))
	order(s, link.Stop, named)
	s.Advance(store.Day)
	s.start()
	s.must(s.leader().sending().step(t.Context()))
	s.shows("sent sent")
}

func TestAnIdleLinkWritesNothingToTheLog(t *testing.T) {
	s := newSite(t, Values{})
	s.offer("day.xml", s.credit("A"))
	s.must(s.run())
	entries := len(s.History())
	s.must(s.leader().sending().step(t.Context()))
	s.must(s.leader().fetching().step(t.Context()))
	s.watch()
	s.Equal(len(s.History()), entries)
}

func (s *site) watch() { s.must(s.leader().watching().step(s.Context())) }

func TestSilenceAlarmsUntilTheBankAnswers(t *testing.T) {
	s := newSite(t, Values{Trust: "channel", Closed: "2026-09-22"})
	s.pay(london)
	s.must(s.run())
	s.watch()
	s.shows("sent")
	s.Advance(4 * store.Hour)
	s.watch()
	s.shows("sent bank_silent")
	s.offer("status.xml", report(s.message(), "RCVD", ""))
	s.must(s.run())
	s.Advance(2 * store.Day)
	s.watch()
	s.shows("confirmed imported")
	s.Advance(store.Day)
	s.watch()
	s.shows("confirmed imported bank_silent")
	s.offer("day.xml", s.credit("A"))
	s.must(s.run())
	s.watch()
	s.shows("confirmed imported imported")
}

func TestAnUploadWhosePayoutWasGivenBackIsNotRenamedAndHoldsUpNoOther(t *testing.T) {
	s := newSite(t, Values{})
	mend := s.failing("rename", errLost)
	givenBack := s.pay(london)
	s.fails(errLost.Error())
	mend()
	order(s, payment.ImportOutcomes, payment.Outcomes{Tenant: tenant, Rows: []payment.Outcome{{Payout: s.payout(givenBack).ID, Returned: true, External: "R"}}})
	next := s.pay(london)
	s.fails("batch 1 cannot be sent")
	s.watch()
	s.must(s.run())
	taken := s.collect()
	s.Equal([]int{times(taken, givenBack), times(taken, next)}, []int{0, 1})
}

func TestAResendHasTheSameBytesWhateverTheCopySays(t *testing.T) {
	s := newSite(t, Values{})
	s.pay(london)
	s.must(s.run())
	order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1})
	s.must(s.run())
	s.Equal(s.names(s.in), []string{s.message() + ".xml"})
	first := s.collect()
	s.must(os.WriteFile(filepath.Join(s.kept(sentDir), s.message()+".xml"), []byte("altered"), 0o600))
	order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1, Resends: 1})
	s.must(s.run())
	s.Equal(s.collect(), first)
}

func TestAfterAResendNoRejectionOfTheWholeFileFails(t *testing.T) {
	for name, c := range map[string]struct {
		resent, listed bool
		status, code   string
		want           payment.Status
	}{
		"a file that was sent once":       {false, false, "RJCT", "FF01", payment.Failed},
		"a file that was resent":          {true, false, "RJCT", "FF01", payment.Submitted},
		"the same, with its payouts":      {true, true, "RJCT", "", payment.Submitted},
		"a closed account in such a file": {true, true, "PART", "", payment.Failed},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t, Values{Trust: "channel"})
			payout := s.pay(london)
			s.must(s.run())
			var listed []string
			if c.listed {
				listed = append(listed, payout)
			}
			if c.resent {
				order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1})
			}
			s.offer("status.xml", report(s.message(), c.status, c.code, listed...))
			s.must(s.run())
			s.shows("confirmed imported")
			p := s.payout(payout)
			s.Equal([]any{p.Status, p.InDoubt()}, []any{c.want, c.want == payment.Submitted})
		})
	}
}
