//go:build linux

package rig

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"coffer/http/service/bank/banklink/double"
)

// bookingHabits are ways in which ordinary banks book payouts. The shop's program or a person follows the manual.
var bookingHabits = []linkFault{
	{"the bank cuts ids to 16 characters", func(s *shop) {
		s.order()
		s.send(double.Handling{IDLength: 16})
	}},
	{"the bank debits a sum without its id", (*shop).bookSum},
	{"the bank books a charge and its refund under a payout's id", (*shop).bookCharge},
	{"the bank books a rejected payout gross", (*shop).closeGrossBooking},
}

// mailboxHabits are ways in which ordinary mailboxes treat files. Those for uploads also meet blows.
func mailboxHabits() []linkFault {
	habits := []linkFault{
		{"the mailbox hands each file out once", (*shop).handOutOnce},
		{"an account is frozen while the mailbox refuses uploads", (*shop).freezeBeforeUpload},
	}
	noBlow := blow{"nothing else happens", func(_ *shop, _ *Node, h hit) { h.resume() }}
	for _, b := range []blow{noBlow, suddenKill, lostAnswer, wakingLeader} {
		habits = append(habits, linkFault{"the mailbox takes each upload at once", func(s *shop) { s.takeUpload(b) }})
		for _, point := range []string{"before create", "after create", "after write"} {
			habits = append(habits, linkFault{"the mailbox forbids renaming", func(s *shop) { s.uploadDirectly(b, point) }})
		}
	}
	return habits
}

func (s *shop) takeUpload(b blow) {
	s.round += ", and " + b.name
	s.order()
	leader, h := s.runTo("after write")
	receipts, err := s.bank.CollectUploads(double.Handling{})
	if err != nil || len(receipts) != 1 {
		s.t.Fatalf("the mailbox has taken %v: %v", receipts, err)
	}
	b.strike(s, leader, h)
	s.running.Wait()
	s.runBeforeTheBankAnswers()
}

// uploadDirectly lets a person resend a batch whose upload has broken off, if the bank says that it lacks it.
func (s *shop) uploadDirectly(b blow, point string) {
	s.round += ", and " + b.name + ", " + point
	s.setLink("--upload", "direct")
	defer s.setLink("--replace")
	if s.sshd != nil {
		s.sshd.Forbid("rename", "posix-rename")
		defer s.sshd.Forbid()
	}
	s.order()
	leader, h := s.runTo(point)
	s.collect(double.Handling{})
	b.strike(s, leader, h)
	s.running.Wait()
	s.runBeforeTheBankAnswers()
	batches := s.status().Batches
	last := batches[len(batches)-1]
	if s.bank.Received[last.MessageID] > 0 {
		return
	}
	if !strings.Contains(last.Reason, "was interrupted") {
		s.t.Fatalf("the bank lacks the batch %+v, and nobody is told", last)
	}
	s.awaitAlarm("bank_silent")
	s.mustCommand("link", "resend", fmt.Sprint(last.Number))
	s.send(double.Handling{})
}

// handOutOnce gives the link a file that it must refuse, and then a statement. Each is gone once it is open.
func (s *shop) handOutOnce() {
	fetch := func() {
		_, h := s.runTo("after read")
		check(s.t, s.bank.Withdraw())
		h.resume()
		s.running.Wait()
	}
	s.bank.Outbox = []double.File{s.invented(otherIBAN)}
	name, _, err := s.bank.Pack(s.bank.Outbox[0])
	check(s.t, err)
	fetch()
	s.delivered = s.delivered[:len(s.delivered)-1]
	s.deposit(50_000)
	fetch()
	s.agree()
	s.awaitRefused(name, "account")
	s.dismissRefused()
}

func (s *shop) freezeBeforeUpload() {
	s.points.failAt("before create")
	payouts := s.order()
	s.wantRefusal("link_down", "link", "run")
	s.wantStatus(payouts, "submitted")
	s.call("PATCH", "/accounts/customers:ann", `{"status":"frozen"}`, &struct{}{})
	s.points.failAt("")
	s.runBeforeTheBankAnswers()
	s.wantStatus(payouts, "approved")
	s.call("PATCH", "/accounts/customers:ann", `{"status":"open"}`, &struct{}{})
}

// waitingLines has the bank state what is new, and returns the ids of the lines that wait once there are so many.
func (s *shop) waitingLines(count int) (ids []string) {
	s.deliver()
	var waiting struct{ Items []struct{ ID string } }
	s.until(func() error {
		err := s.run(s.leader())
		s.call("GET", "/bank/lines?status=waiting", "", &waiting)
		if len(waiting.Items) != count {
			return fmt.Errorf("the lines %v wait; the run ended with %v", waiting.Items, err)
		}
		return nil
	})
	for _, line := range waiting.Items {
		ids = append(ids, line.ID)
	}
	for _, a := range s.alarms() {
		if a.Kind == "payout_paid_twice" {
			s.t.Fatalf("no payout was paid twice: %+v", a)
		}
	}
	return ids
}

func (s *shop) bookSum() {
	var booking struct {
		Payouts []string `json:"payoutIds"`
	}
	for _, o := range s.order() {
		booking.Payouts = append(booking.Payouts, o.id)
	}
	s.send(double.Handling{AsOneSum: true, HidesBatch: true})
	body, err := json.Marshal(booking)
	check(s.t, err)
	s.call("POST", "/bank/lines/"+s.waitingLines(1)[0]+"/book", string(body), &struct{}{})
}

func (s *shop) bookCharge() {
	payouts := s.order()
	s.send(double.Handling{})
	for _, sides := range [][]string{{"customers:ann", "bank"}, {"bank", "customers:ann"}} {
		charge := int64(30)
		if slices.Index(sides, "bank") == 0 {
			charge = -charge
		}
		s.bank.Charge(payouts[0].endToEnd(), charge)
		body := fmt.Sprintf(`{"postings":[{"debit":%q,"credit":%q,"amount":30}]}`, sides[0], sides[1])
		s.call("POST", "/bank/lines/"+s.waitingLines(1)[0]+"/book", body, &struct{}{})
	}
	s.wantStatus(payouts, "settled")
}

func (s *shop) closeGrossBooking() {
	s.order()
	s.send(double.Handling{RejectsFirst: true, BooksGross: true})
	s.deliverOneByOne()
	s.waitingLines(0)
}
