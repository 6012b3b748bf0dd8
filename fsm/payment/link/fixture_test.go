package link_test

import (
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/store"
)

const tenant = identity.Qash

var (
	node   = fsm.Actor{Kind: fsm.Node, ID: "node-1"}
	named  = link.Named{Tenant: tenant}
	first  = link.Numbered{Tenant: tenant, Number: 1}
	again  = link.Resending{Tenant: tenant, Number: 1}
	hash   = link.Hash(strings.Repeat("a", 64))
	config = link.Config{
		Tenant: tenant, Send: "file:///in", Fetch: "file:///out", Every: store.Minute, Silence: store.Hour,
		Calendar: link.Calendar{Zone: "UTC", Weekdays: 0b0111110},
	}
)

// linked is a running link that has made batch 1 of two payouts. An operator acts.
type linked struct {
	*bank.Bank
	payouts []store.ID
}

func open(b *bank.Bank) *linked {
	p := b.NewPartner().OnBankRail()
	p.Book(payment.Funded, 10_000, "seed")
	p.Deposit(p.Pesos, 10_000)
	l := &linked{Bank: b}
	for i := range 2 {
		l.payouts = append(l.payouts, fsmtest.Must(b.Machine, payment.OrderPayout, bank.Payout(400, fmt.Sprint(i))).ID)
	}
	b.As(bank.Root)
	fsmtest.Must(b.Machine, link.Set, config)
	fsmtest.Must(b.Machine, link.Start, l.starting())
	bank.By(b, node, link.MakeBatch, link.Making{Link: l.ref()})
	return l
}

func (l *linked) ref() link.Ref { return link.Ref{Tenant: tenant, Revision: l.starting().Revision} }

func (l *linked) starting() (s link.Starting) {
	l.Read(func(v *store.View) {
		stored, _ := link.Of(v, tenant)
		s = link.Starting{Tenant: tenant, Revision: stored.Revision, Epoch: link.Epoch(v)}
	})
	return s
}

func (l *linked) upload(part string) link.Upload {
	return link.Upload{Link: l.ref(), Number: 1, SHA256: hash, Part: part, Name: "1.xml"}
}

func (l *linked) send() {
	bank.By(l.Bank, node, link.BeginSending, l.upload("a"))
	bank.By(l.Bank, node, link.FinishSending, link.Renamed{Tenant: tenant, Number: 1, Part: "a"})
}

func (l *linked) refuses(u link.Upload, want *fsm.Rejection) {
	l.Helper()
	l.AsNode(func() { _ = fsmtest.Rejects(l.Machine, link.BeginSending, u, want) })
}

func (l *linked) restore() {
	bank.By(l.Bank, node, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"})
}

func (l *linked) alarms() string {
	var kinds []string
	l.Read(func(v *store.View) {
		for _, a := range link.Alarms(v) {
			kinds = append(kinds, a.Kind)
		}
	})
	return strings.Join(kinds, " ")
}
