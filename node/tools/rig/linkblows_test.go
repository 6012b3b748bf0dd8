//go:build linux

package rig

import (
	"slices"
	"syscall"
	"time"

	"coffer/http/service/bank/banklink/double"
)

// Each commit of the link lies between two of these points, or after the last. Sending and fetching
// begin side by side, so "after reach" stops whichever comes first.
var (
	sendingPoints  = []string{"after reach", "after create", "before write", "after write", "before rename", "after rename"}
	fetchingPoints = []string{"after read", "before remove", "after remove"}
)

// blow is what happens to a leader whose link waits at a point. It resumes the link, and leaves all nodes running.
type blow struct {
	name   string
	strike func(s *shop, leader *Node, h hit)
}

var (
	suddenKill   = blow{"the leader is killed at a step", (*shop).killAtOnce}
	lostAnswer   = blow{"a request to the folder or its answer is lost", func(_ *shop, _ *Node, h hit) { h.fail("the connection is lost") }}
	wakingLeader = blow{"a paused leader wakes up", (*shop).pauseAndWake}

	blows = []blow{
		suddenKill, lostAnswer, wakingLeader,
		{"the leader is killed between two steps", (*shop).killSoon},
		{"the answer to a commit is lost", (*shop).loseCommit},
		{"an old and a new leader work at once", (*shop).handOver},
	}
)

// at aims a blow at a point. The bank takes each file at once, so no file shows what was sent.
func (b blow) at(point string) linkFault {
	return linkFault{b.name, func(s *shop) {
		s.round += ", " + point
		s.load.Tally("blows "+point, 1)
		s.order()
		if slices.Contains(fetchingPoints, point) {
			s.send(double.Handling{})
			s.deposit(50_000)
			if s.random.IntN(3) > 0 {
				s.bank.Outbox = nil // Without an acceptance before it, the statement gets the blow.
			}
		}
		leader, h := s.runTo(point)
		s.collect(double.Handling{})
		b.strike(s, leader, h)
		s.running.Wait()
		s.runBeforeTheBankAnswers()
	}}
}

// runTo runs the link until a leader waits at a point.
func (s *shop) runTo(point string) (*Node, hit) {
	s.points.arm(point)
	s.deliver()
	for range 6 {
		leader := s.leader()
		s.running.Go(func() { _ = s.run(leader) }) // A blow may end it in any way.
		select {
		case h := <-s.points.hits:
			at := slices.IndexFunc(s.c.Nodes, func(n *Node) bool { return n.run.command.Process.Pid == h.pid })
			return s.c.Nodes[at], h
		case <-time.After(Patience / 6):
		}
	}
	s.t.Fatalf("the link does not come to the point %q", point)
	return nil, hit{}
}

// runBeforeTheBankAnswers gives the link its chance to send twice: nothing tells it yet that the bank has the batch.
func (s *shop) runBeforeTheBankAnswers() {
	s.until(func() error {
		s.collect(double.Handling{})
		return s.run(s.leader())
	})
	s.collect(double.Handling{})
}

func (s *shop) killAtOnce(leader *Node, h hit) {
	leader.Kill()
	h.resume()
	leader.Start()
}

// killSoon waits from 0.1 to 25 ms, which is about as long as a step and its commit take.
func (s *shop) killSoon(leader *Node, h hit) {
	h.resume()
	Pass(100 * time.Microsecond << s.random.IntN(9))
	leader.Kill()
	leader.Start()
}

// loseCommit lets the followers get the leader's next entry, while it hears nothing of them.
func (s *shop) loseCommit(leader *Node, h hit) {
	for _, follower := range s.c.Others(leader) {
		s.c.Network.Lose(follower.ID, leader.ID)
	}
	h.resume()
	s.without(leader)
	s.c.Network.Heal()
	s.c.AwaitLevel()
}

// pauseAndWake lets the old leader go on after the new one has done all its work.
func (s *shop) pauseAndWake(leader *Node, h hit) {
	leader.Signal(syscall.SIGSTOP)
	s.without(leader)
	h.resume()
	leader.Signal(syscall.SIGCONT)
	s.c.AwaitLevel()
}

func (s *shop) handOver(leader *Node, h hit) {
	s.until(func() error { return leader.Operator().TransferLeadership(s.t.Context(), "") })
	successor := s.c.leaderOf(s.c.Others(leader))
	s.running.Go(func() { _ = s.run(successor) })
	Pass(100 * time.Microsecond << s.random.IntN(11))
	h.resume()
}

// without lets the other nodes elect a leader and run the link.
func (s *shop) without(old *Node) {
	s.absent = old
	s.runBeforeTheBankAnswers()
	s.absent = nil
}
