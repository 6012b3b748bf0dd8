//go:build linux

package rig

import (
	"fmt"
	"slices"

	"coffer/http/service/bank/banklink/double"
)

// bankFaults need no alarm and no election, so they are quick.
var bankFaults = []linkFault{
	{"the bank accepts a file, and then calls it a duplicate", (*shop).rejectAsDuplicate},
	{"the bank rejects one payout of a batch", func(s *shop) {
		s.order()
		s.send(double.Handling{RejectsFirst: true, AsOneSum: s.random.IntN(2) == 0})
	}},
	{"the bank debits a batch as one sum", func(s *shop) {
		s.order()
		s.send(double.Handling{AsOneSum: true})
	}},
	{"a return comes before its debit", (*shop).returnFirst},
	{"files come in any order", (*shop).reorderFiles},
	{"files come again", (*shop).repeatFiles},
}

// deliverOneByOne has the link import the outbox in its present order. The bank states nothing new.
func (s *shop) deliverOneByOne() {
	for _, f := range s.bank.Outbox {
		s.bank.Outbox = []double.File{f}
		s.delivered = append(s.delivered, f)
		check(s.t, s.bank.Deliver())
		s.runBeforeTheBankAnswers()
	}
}

func (s *shop) wantStatus(payouts []*ordered, want string) {
	s.t.Helper()
	for _, o := range payouts {
		var got struct{ Status string }
		s.call("GET", "/payouts/"+o.id, "", &got)
		if got.Status != want {
			s.t.Fatalf("%s is %s, want %s", o.id, got.Status, want)
		}
	}
}

func (s *shop) rejectAsDuplicate() {
	payouts := s.order()
	s.bank.Report(s.send(double.Handling{}).ID, double.DuplicateFile)
	s.deliverOneByOne()
	s.wantStatus(payouts, "submitted")
}

// staySilent pays a batch without a word. A person sends it again, and the bank rejects the copy for any reason.
func (s *shop) staySilent() {
	payouts := s.order()
	id := s.send(double.Handling{}).ID
	s.bank.Outbox = nil
	s.awaitAlarm("bank_silent")
	s.runBeforeTheBankAnswers()
	for _, o := range payouts {
		o.resends++
	}
	for _, batch := range s.status().Batches {
		if batch.MessageID == id {
			s.mustCommand("link", "resend", fmt.Sprint(batch.Number))
		}
	}
	reasons := slices.Concat(double.CopyReasons, []double.Status{double.NoFunds})
	again := s.send(double.Handling{CopyReason: reasons[s.random.IntN(len(reasons))]})
	if again.ID != id {
		s.t.Fatalf("%s was sent again as %s", id, again.ID)
	}
	s.deliverOneByOne()
	s.wantStatus(payouts, "submitted")
}

func (s *shop) returnFirst() {
	s.order()
	paid := s.send(double.Handling{}).Paid
	s.state()
	s.bank.BringBack(paid[0])
	s.state()
	slices.Reverse(s.bank.Outbox)
	s.deliverOneByOne()
}

func (s *shop) reorderFiles() {
	for range 2 {
		s.order()
		s.send(double.Handling{RejectsFirst: s.random.IntN(2) == 0})
		s.deposit(50_000)
		s.state()
	}
	files := s.bank.Outbox
	s.random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
	s.deliverOneByOne()
}

// repeatFiles delivers an old file as it was, under another name, and with other bytes.
func (s *shop) repeatFiles() {
	f := s.delivered[s.random.IntN(len(s.delivered))]
	s.bank.Outbox = []double.File{f, {Name: "renamed.xml", Text: f.Text}, {Name: "longer.xml", Text: f.Text + "\n"}}
	s.deliverOneByOne()
}
