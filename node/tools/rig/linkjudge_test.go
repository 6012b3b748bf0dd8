//go:build linux

package rig

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"time"

	"coffer/http/admin"
	"coffer/http/service/bank/banklink/double"
	"coffer/node/tools/testenv"
)

// collect lets the bank take what has come. It must never get a payout more often than a person has asked for.
func (s *shop) collect(h double.Handling) []double.Receipt {
	receipts, err := s.bank.Collect(h)
	check(s.t, err)
	for _, o := range s.payouts {
		if s.bank.Given[o.endToEnd()] > 1+o.resends {
			s.t.Fatalf("%s has reached the bank %d times; its files are %v", o.id, s.bank.Given[o.endToEnd()], s.bank.Received)
		}
	}
	return receipts
}

// agree lets link and bank work until the books say what the bank has done.
func (s *shop) agree() {
	s.t.Helper()
	s.until(func() error {
		s.collect(double.Handling{})
		s.deliver()
		failure := s.run(s.leader())
		s.collect(double.Handling{})
		err := s.compare()
		if err != nil {
			return fmt.Errorf("%w; the run ended with %v", err, failure)
		}
		return nil
	})
}

// settle also wants every file of the bank fetched, and every alarm ended.
func (s *shop) settle() {
	s.t.Helper()
	s.agree()
	s.until(func() error {
		left, err := os.ReadDir(s.bank.Out)
		alarms := s.alarms()
		if len(left)+len(alarms) > 0 {
			return fmt.Errorf("the files %v and the alarms %v are left", left, alarms)
		}
		return cmp.Or(err, s.compare())
	})
}

func (s *shop) compare() error {
	var payouts, waiting struct {
		Items []struct{ ID, Status, Reason string }
	}
	s.call("GET", "/payouts?limit=1000", "", &payouts)
	statuses := map[string]string{}
	for _, p := range payouts.Items {
		statuses[p.ID] = p.Status
	}
	for _, o := range s.payouts {
		// A payout whose return is imported before its debit has never settled, so it fails.
		hasBounced := statuses[o.id] == "failed" && s.statusAtBank(o) == "returned"
		if statuses[o.id] != s.statusAtBank(o) && !hasBounced {
			return fmt.Errorf("%s is %q in the books, and %s at the bank", o.id, statuses[o.id], s.statusAtBank(o))
		}
	}
	for _, name := range []string{"bank", "customers:ann"} {
		var account accountTotals
		s.call("GET", "/accounts/"+name, "", &account)
		if account != (accountTotals{Balance: s.bank.Balance}) {
			return fmt.Errorf("the account %s is %+v, and the bank has %d", name, account, s.bank.Balance)
		}
	}
	s.call("GET", "/bank/lines?status=waiting", "", &waiting)
	if len(waiting.Items) > 0 {
		return fmt.Errorf("lines wait: %v", waiting.Items)
	}
	return nil
}

func (s *shop) statusAtBank(o *ordered) string {
	_, isPaid := s.bank.Paid[o.endToEnd()]
	switch {
	case s.bank.Given[o.endToEnd()] == 0:
		return "unknown"
	case s.bank.Rejected[o.endToEnd()]:
		return "failed"
	case isPaid:
		return "settled"
	}
	return "returned"
}

func (s *shop) awaitAlarm(kind string) {
	s.t.Helper()
	began := time.Now()
	s.until(func() error {
		if !slices.ContainsFunc(s.alarms(), func(a admin.Alarm) bool { return a.Kind == kind }) {
			return fmt.Errorf("there is no alarm %s", kind)
		}
		return nil
	})
	if testenv.Deadlines() && time.Since(began) > linkSilence+10*time.Second {
		s.t.Errorf("the alarm %s has risen after %v", kind, time.Since(began))
	}
}

// stopNodes wants the reconciliation to show the bank's balance, and the files of all nodes to verify.
func (s *shop) stopNodes() {
	type reconciled struct{ Bank, Books, Owed, Difference int64 }
	var report struct{ Items []reconciled }
	s.call("GET", "/bank/reconciliation?date="+s.bank.Today.Format(time.DateOnly), "", &report)
	want := []reconciled{{Bank: s.bank.Balance, Books: s.bank.Balance, Owed: s.bank.Balance}}
	if !slices.Equal(report.Items, want) {
		s.t.Errorf("the reconciliation is %+v, want %+v", report.Items, want)
	}
	s.c.AwaitLevel()
	s.c.copiesAgree()
	running := s.c.Others(nil)
	for _, n := range running {
		n.Stop()
	}
	for _, n := range running {
		VerifyFiles(s.t, n)
	}
}

// close ends a lap with the bank's count.
func (s *shop) close() {
	s.stopNodes()
	s.collect(double.Handling{})
	if len(s.bank.Given) != len(s.payouts) {
		s.t.Errorf("the bank has had %d payouts, and %d were ordered", len(s.bank.Given), len(s.payouts))
	}
	s.load.Tally("payouts ordered", len(s.payouts))
	for _, o := range s.payouts {
		s.load.Tally("payouts "+s.statusAtBank(o)+" at the bank", 1)
		s.load.Tally("payouts that a person has sent again", o.resends)
		s.load.Tally("payouts that have reached the bank twice otherwise", s.bank.Given[o.endToEnd()]-1-o.resends)
	}
}
