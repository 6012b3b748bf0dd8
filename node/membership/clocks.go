package membership

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/task"
	"coffer/store"
)

// MaxClock is how far the clock of a node may be off those of the others before the
// node is named, is not ready and leads no more.
const MaxClock = 500 * time.Millisecond

// ClockOff is how far the clock of a member is off that of most voters, at the
// least: half of a round trip is nobody's fault. Of two clocks the leader's is right.
func ClockOff(peers []cluster.Peer, id, leader string) time.Duration {
	var voters []time.Duration // their clocks minus that of the node that has asked
	var leaders, its time.Duration
	for _, p := range peers {
		if p.Status == nil {
			continue
		}
		ahead := shrink(p.ClockOffset, p.RoundTrip/2)
		if p.Voter {
			voters = append(voters, ahead)
		}
		if p.ID == leader {
			leaders = ahead
		}
		if p.ID == id {
			its = ahead
		}
	}
	if len(voters) <= 2 {
		return its - leaders
	}
	slices.Sort(voters)
	return its - voters[(len(voters)-1)/2]
}

// shrink takes a doubt from a distance.
func shrink(d, doubt time.Duration) time.Duration {
	switch {
	case d > doubt:
		return d - doubt
	case d < -doubt:
		return d + doubt
	}
	return 0
}

// judgeClocks is the leader's: it names the nodes whose clocks are wrong, and those
// no more whose clocks are right again. When its own is wrong it leaves the lead.
func (m *Manager) judgeClocks(ctx context.Context, lead task.Lead, peers []cluster.Peer) (left bool, err error) {
	own := m.Dir.Identity.NodeID
	var failed error // which must not keep a wrong clock in the lead
	for _, p := range peers {
		if p.Status == nil {
			continue
		}
		if err := m.judgeClock(ctx, lead, p.ID, ClockOff(peers, p.ID, own)); err != nil {
			failed = errors.Join(failed, fmt.Errorf("check the clock of node %s: %w", p.ID, err))
		}
	}
	if off := ClockOff(peers, own, own); off.Abs() >= MaxClock {
		m.Logger.Error("the clock of this leader is wrong: another node must lead", "off", off.String())
		return true, errors.Join(failed, m.leaveToRightClock(ctx, peers))
	}
	return false, failed
}

func (m *Manager) judgeClock(ctx context.Context, lead task.Lead, id string, off time.Duration) error {
	var named, member bool
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		row, known := fsm.MemberOf(v, id)
		_, named = fsm.AlarmOf(v, fsm.ClockSkew, id)
		member = known && row.Removed == 0
		return nil
	})
	switch {
	case err != nil || !member:
		return err
	case !named && off.Abs() >= MaxClock:
		err = m.Alarms.Raise(ctx, fsm.ClockSkew, id, fmt.Sprintf("the node's clock differs by %v from the clocks of the other nodes; check its time synchronization (NTP)", off.Round(time.Millisecond)))
	case named && off.Abs() < MaxClock/2:
		err = m.Alarms.End(ctx, fsm.ClockSkew, id)
	}
	return err
}

// leaveToRightClock lets a voter lead whose clock is right, the most caught-up one
// that can.
func (m *Manager) leaveToRightClock(ctx context.Context, peers []cluster.Peer) error {
	own := m.Dir.Identity.NodeID
	able := slices.DeleteFunc(slices.Clone(peers), func(p cluster.Peer) bool {
		return p.ID == own || !p.Voter || p.Status == nil || ClockOff(peers, p.ID, own).Abs() >= MaxClock
	})
	slices.SortStableFunc(able, func(a, b cluster.Peer) int { return cmp.Compare(b.Status.Last, a.Status.Last) })
	var failed []error
	for _, p := range able {
		err := m.Cluster.Transfer(ctx, p.ID)
		if err == nil {
			return nil
		}
		failed = append(failed, err)
	}
	return errors.Join(failed...)
}
