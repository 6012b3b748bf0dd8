package link_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
)

func TestOnlyWhatWasSentOnceFailsAfterAnAcceptance(t *testing.T) {
	for name, c := range map[string]struct {
		then func(*linked)
		want payment.Finding
	}{
		"sent once":   {func(*linked) {}, payment.Rejected},
		"resent":      {func(l *linked) { fsmtest.Must(l.Machine, link.Resend, again) }, payment.Duplicate},
		"written out": {func(l *linked) { fsmtest.Must(l.Machine, link.WriteOut, first) }, payment.Contradicted},
		"copied while writes are frozen": {func(l *linked) {
			full := fsm.AlarmChange{Kind: fsm.NoSpace, Node: "node-1"}
			l.AsNode(func() { fsmtest.Must(l.Machine, fsm.RaiseAlarm, full) })
			fsmtest.Must(l.Machine, link.NoteCopy, first)
			fsmtest.Must(l.Machine, fsm.DisarmAlarm, full)
		}, payment.Contradicted},
		"restored": {(*linked).restore, payment.Contradicted},
	} {
		t.Run(name, func(t *testing.T) {
			l := open(bank.New(t, fsmtest.Options{}))
			l.send()
			c.then(l)
			done := fsmtest.Must(l.Machine, payment.RecordVerdicts, payment.Verdicts{Tenant: tenant, Rows: []payment.Verdict{
				{Payout: l.payouts[0], Finding: payment.Accepted},
				{Payout: l.payouts[0], Finding: payment.Rejected, HasISOCause: true, External: "RJCT"},
			}})
			l.Equal(done.Rows[1].Finding, c.want)
		})
	}
}
