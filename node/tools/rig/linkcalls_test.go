//go:build linux

package rig

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/http/admin"
	"coffer/http/service/bank/banklink/double"
)

// ordered is a payout that the ledger has acknowledged.
type ordered struct {
	id, body string
	resends  int // by a person
}

func (o *ordered) endToEnd() string { return strings.TrimPrefix(o.id, "po_") }

// call repeats a call of the ledger API while there is no leader. All of them may be repeated.
func (s *shop) call(method, path, body string, answer any) {
	s.t.Helper()
	var r reply
	Eventually(s.t, method+" "+path, func() bool {
		var err error
		r, err = s.client.do(s.t.Context(), s.leader(), call{method: method, path: "/ledger/v1" + path, token: s.key, body: []byte(body), consistency: "linearizable"})
		return err == nil && r.status != http.StatusServiceUnavailable && !r.doubtful()
	})
	if !r.good() {
		s.t.Fatalf("%s %s answered %d: %s", method, path, r.status, r.body)
	}
	check(s.t, json.Unmarshal(r.body, answer))
}

// leader leaves out a node that is paused or cut off, which may still think that it leads.
func (s *shop) leader() *Node { return s.c.leaderOf(s.c.Others(s.absent)) }

// run asks a node to send and fetch, and waits for that.
func (s *shop) run(n *Node) error {
	ctx, cancel := context.WithTimeout(s.t.Context(), Patience/3)
	defer cancel()
	return n.Operator().RunLink(ctx, "shop")
}

func (s *shop) status() (status admin.LinkStatus) {
	s.until(func() (err error) {
		status, err = s.leader().Operator().LinkStatus(s.t.Context(), "shop")
		return err
	})
	return status
}

func (s *shop) alarms() []admin.Alarm {
	var raised admin.Alarms
	s.until(func() (err error) {
		raised, err = s.leader().Operator().Alarms(s.t.Context())
		return err
	})
	return raised.Alarms
}

// arguments are those of a command below coffer payment.
func (s *shop) arguments(words []string) []string {
	return slices.Concat([]string{"payment"}, words, []string{"--tenant", "shop", "--data-dir", s.leader().Dir})
}

func (s *shop) mustCommand(words ...string) string {
	s.t.Helper()
	return mustRun(s.t, s.arguments(words)...)
}

func (s *shop) wantRefusal(code string, words ...string) {
	s.t.Helper()
	exit, output := Run(s.t, s.arguments(words)...)
	if exit == 0 || !strings.Contains(output, code) {
		s.t.Fatalf("%v ends with %d, and not with %s: %s", words, exit, code, output)
	}
}

// order makes a few payouts, each of its own amount.
func (s *shop) order() []*ordered {
	first := len(s.payouts)
	for range 2 + s.random.IntN(3) {
		number := len(s.payouts)
		o := &ordered{body: fmt.Sprintf(`{"reference":"pay-%d","debit":"customers:ann","amount":%d,"payee":{"name":"Ann Example","iban":%q}}`, number, 1000+number, otherIBAN)}
		o.id = s.submit(o)
		s.payouts = append(s.payouts, o)
	}
	return s.payouts[first:]
}

func (s *shop) submit(o *ordered) (id string) {
	var made struct{ ID string }
	s.call("POST", "/payouts", o.body, &made)
	return made.ID
}

// send runs the link until the bank has a file, whose answers stay in its outbox.
func (s *shop) send(h double.Handling) double.Receipt {
	var receipts []double.Receipt
	s.until(func() error {
		err := s.run(s.leader())
		receipts = s.collect(h)
		if len(receipts) == 0 {
			return fmt.Errorf("the bank has no file; the run ended with %v", err)
		}
		return nil
	})
	return receipts[0]
}

// deliver lets the bank state what is new, and hand over all that it has written.
func (s *shop) deliver() {
	s.state()
	s.delivered = append(s.delivered, s.bank.Outbox...)
	check(s.t, s.bank.Deliver())
}

func (s *shop) state() {
	s.bank.Today = time.Now().UTC()
	if len(s.bank.Bookings) > 0 {
		s.bank.State()
	}
}

// until tries something until it has no more to complain of.
func (s *shop) until(try func() error) {
	s.t.Helper()
	var complaint error
	succeeded := within(Patience, func() bool {
		complaint = try()
		return complaint == nil
	})
	if !succeeded {
		s.t.Fatalf("after %v: %v\n%s", Patience, complaint, s.mustCommand("link", "status"))
	}
}
