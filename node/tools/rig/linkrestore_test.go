//go:build linux

package rig

import (
	"fmt"
	"slices"
	"strings"

	"coffer/http/service/bank/banklink/double"
)

// restoreTwice takes a backup while a batch is on its way, and goes on paying. Then the cluster is lost, and so is
// the node that is first restored from that backup, after it has sent a batch of its own.
func (s *shop) restoreTwice() {
	inBackup := s.filesIn(s.path("link/shop/fetched"))
	s.order()
	point := sendingPoints[s.random.IntN(len(sendingPoints))]
	s.round += ", taken " + point
	leader, h := s.runTo(point)
	_, err := Copy(s.t.Context(), leader, s.path("backup"))
	check(s.t, err)
	h.resume()
	s.running.Wait()
	s.agree()
	known := len(s.payouts)
	for _, name := range []string{"r1", "r2"} {
		s.order()
		s.deposit(50_000)
		s.settle()
		s.stopNodes()
		n := s.c.restoreInto(name, s.path("backup"))
		s.c.setNodes([]*Node{n})
		s.wantIdleAfterStart(n)
		mustRun(s.t, "audit", "begin-origin", "--data-dir", n.Dir) // Without it, the alarm not_signing stays.
		fetched := slices.DeleteFunc(s.filesIn(s.path("link/shop/fetched")), func(path string) bool { return slices.Contains(inBackup, path) })
		s.catchUp(s.payouts[known:], fetched)
	}
	s.order()
}

// wantIdleAfterStart wants a restored link to neither send nor fetch.
func (s *shop) wantIdleAfterStart(n *Node) {
	s.deposit(50_000)
	s.deliver()
	n.Start()
	s.wantRefusal("link_stopped", "link", "run")
	s.wantRefusal("unknown_batch", "link", "start")
	s.awaitAlarm("bank_link")
	if len(s.collect(double.Handling{})) > 0 || len(s.filesIn(s.bank.Out)) == 0 {
		s.t.Fatal("the link has worked after a restore")
	}
}

// catchUp follows the manual. The shop's program orders the lost payouts again at any moment of that.
func (s *shop) catchUp(lost []*ordered, fetched []string) {
	steps := []func(){
		func() { s.mustCommand(append([]string{"resume"}, s.filesIn(s.path("link/shop/sent"))...)...) },
		func() {
			for _, path := range fetched {
				s.mustCommand("import", path)
			}
		},
		func() {
			if strings.Contains(s.mustCommand("waiting"), "restored") {
				s.mustCommand("approve-restored")
			}
			s.mustCommand("link", "start")
		},
	}
	moment := s.random.IntN(len(steps) + 1)
	s.round += fmt.Sprint(", ordered again after step ", moment)
	for _, step := range slices.Insert(steps, moment, func() { s.orderAgain(lost) }) {
		step()
	}
}

func (s *shop) orderAgain(lost []*ordered) {
	for _, o := range lost {
		id := s.submit(o)
		if id != o.id {
			s.t.Fatalf("the lost payout %s is now %s", o.id, id)
		}
	}
}
