package link_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/store"
)

var requeueFirst = payment.Requeuing{Tenant: tenant, Number: 1, Reference: "CASE-1"}

func TestOnlyABatchThatHasLeftOnceIsRequeued(t *testing.T) {
	send := (*linked).send
	writeOut := func(l *linked) { fsmtest.Must(l.Machine, link.WriteOut, first) }
	resend := func(l *linked) { fsmtest.Must(l.Machine, link.Resend, again) }
	for name, c := range map[string]struct {
		steps      []func(*linked)
		isRequeued bool
	}{
		"sent":                 {[]func(*linked){send}, true},
		"written out":          {[]func(*linked){writeOut}, true},
		"not sent":             {nil, false},
		"resent":               {[]func(*linked){send, resend}, false},
		"sent and written out": {[]func(*linked){send, writeOut}, false},
		"written out twice":    {[]func(*linked){writeOut, writeOut}, false},
		"restored":             {[]func(*linked){send, (*linked).restore}, false},
	} {
		t.Run(name, func(t *testing.T) {
			l := open(bank.New(t, fsmtest.Options{}))
			for _, step := range c.steps {
				step(l)
			}
			l.Equal(bank.Submit(l.Bank, payment.RequeueBatch, requeueFirst) == nil, c.isRequeued)
		})
	}
}

func TestARequeuedBatchAwaitsNoAnswerAndIsNotSentAgain(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	l.send()
	fsmtest.Must(l.Machine, payment.RequeueBatch, requeueFirst)
	l.Read(func(v *store.View) { l.Equal(len(link.Unconfirmed(v, tenant)), 0) })
	_ = fsmtest.Rejects(l.Machine, link.Resend, again, link.ErrBatchState)
}

func TestALateAcceptanceTakesThePayoutsOutOfANewBatchThatHasNotLeft(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	l.send()
	fsmtest.Must(l.Machine, payment.RequeueBatch, requeueFirst)
	bank.By(l.Bank, node, link.MakeBatch, link.Making{Link: l.ref()})
	accepted := payment.Verdict{Payout: l.payouts[0], Finding: payment.Accepted, Refused: 1}
	fsmtest.Must(l.Machine, payment.RecordVerdicts, payment.Verdicts{Tenant: tenant, Rows: []payment.Verdict{accepted}})
	upload := l.upload("b")
	upload.Number = 2
	l.refuses(upload, link.ErrBatchState)
	l.Equal(fsmtest.Must(l.Machine, link.Recheck, link.Numbered{Tenant: tenant, Number: 2}).Count, int64(0))
	l.Read(func(v *store.View) {
		p, _ := payment.Get(v, tenant, l.payouts[1])
		l.Equal([]any{p.InDoubt(), p.Out.Batch}, []any{true, uint64(1)})
	})
}

func TestAnUnmatchedDebitTakesRequeuedPayoutsOutOfANewBatchThatHasNotLeft(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	l.send()
	fsmtest.Must(l.Machine, payment.RequeueBatch, requeueFirst)
	bank.By(l.Bank, node, link.MakeBatch, link.Making{Link: l.ref()})
	var p payment.Payment
	l.Read(func(v *store.View) { p, _ = payment.Get(v, tenant, l.payouts[0]) })
	debit := payment.Stated{Line: payment.Line{Number: 1, Day: payment.DayOf(l.Clock), Amount: -7, Currency: p.Currency}, Receipt: payment.Receipt{External: "D"}}
	fsmtest.Must(l.Machine, payment.RecordLines, payment.Step{Tenant: tenant, Lines: []payment.Stated{debit}})
	l.Equal(fsmtest.Must(l.Machine, link.Recheck, link.Numbered{Tenant: tenant, Number: 2}).Count, int64(0))
	l.As(node)
	_ = fsmtest.Rejects(l.Machine, link.MakeBatch, link.Making{Link: l.ref()}, payment.ErrNothingApproved)
}
