package membership

import (
	"context"
	"errors"
	"fmt"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/task"
	"coffer/store"
)

// AdmitSelf makes the founder of a cluster a member that the state knows. In a
// restored state there were others before.
func (m *Manager) AdmitSelf(ctx context.Context) error {
	id := m.Dir.Identity.NodeID
	var known, others bool
	err := m.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		_, known = fsm.MemberOf(v, id)
		others = len(fsm.Members(v)) > 0
		return nil
	})
	if err != nil || known || m.Address == "" {
		return err
	}
	own := fsm.Admission{Node: id, Address: m.Address}
	if others {
		if own.Token, err = m.ownToken(ctx); err != nil {
			return err
		}
	}
	_, err = fsm.Admit.Submit(fsm.AsNode(ctx, m.Dir.Identity.NodeID), m.Proposer, own)
	return err
}

const (
	recordInterval = 5 * time.Second
	// farBehind is how many entries make a member's announcement worth a new row.
	farBehind = 10_000
)

// RecordMembers is the leader's task that writes down what members say of themselves,
// and names those that are silent, that know less than before or whose clocks are wrong.
func (m *Manager) RecordMembers() task.Task {
	interval := &task.Interval{Length: recordInterval}
	return task.Task{
		Name: "members",
		Next: interval.Next,
		Pass: func(ctx context.Context, lead task.Lead) error {
			// An answer that is recorded after a later one would look like a node that was rolled back.
			m.recording.Lock()
			defer m.recording.Unlock()
			interval.Begin()
			ctx, cancel := context.WithTimeout(ctx, recordInterval)
			defer cancel()
			peers := m.notePeers(m.AskPeers(ctx))
			m.reportSilentVoters(peers)
			if left, err := m.judgeClocks(ctx, lead, peers); left || err != nil {
				return err
			}
			for _, p := range peers {
				if p.Status == nil {
					continue
				}
				if err := m.recordMember(ctx, lead, p); err != nil {
					return fmt.Errorf("record the status of node %s: %w", p.ID, err)
				}
			}
			return nil
		},
	}
}

// AskPeers asks all members how they are. Those that hang must not take the time in
// which the answers of the others are put to use.
func (m *Manager) AskPeers(ctx context.Context) []cluster.Peer {
	ctx, cancel := context.WithTimeout(ctx, probeInterval)
	defer cancel()
	peers := m.Cluster.Peers(ctx)
	if !errors.Is(ctx.Err(), context.Canceled) { // else their silence says nothing
		m.lastPeers.Store(&peers)
	}
	return peers
}

// recordMember submits what has changed about a member.
func (m *Manager) recordMember(ctx context.Context, lead task.Lead, p cluster.Peer) error {
	var known fsm.Member
	var found, rolledBack bool
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		known, found = fsm.MemberOf(v, p.ID)
		_, rolledBack = fsm.AlarmOf(v, fsm.RolledBack, p.ID)
		return nil
	})
	if err != nil || !found || known.Removed != 0 {
		return err
	}
	if rolledBack {
		return m.revokeVote(ctx, p)
	}
	seen := announced(p.Status, known.Seen.Index)
	if !worthRecording(known, p.Address, seen) {
		return nil
	}
	taken, err := fsm.Announce.Submit(lead.Caller(ctx), lead, fsm.Announcement{Node: p.ID, Address: p.Address, Seen: seen})
	if err != nil || !taken.RolledBack {
		return err
	}
	m.Logger.Error("a node was rolled back: it has forgotten votes and must be removed", "node", p.ID)
	return m.revokeVote(ctx, p)
}

// revokeVote takes the vote of a node that has forgotten what it promised. It is
// tried at each turn until it is done; a leader hands over first.
func (m *Manager) revokeVote(ctx context.Context, p cluster.Peer) error {
	switch {
	case !p.Voter:
		return nil
	case p.ID == m.Dir.Identity.NodeID:
		return m.Cluster.Transfer(ctx, "")
	}
	_, err := m.Cluster.Demote(ctx, 0, p.ID)
	return err
}

// announced is what a node says of itself. A log may lose its newest entries when
// the leader changes, but never one that was committed: what counts from now on
// is what the node knows to be committed, and its log must reach what counted.
func announced(s *cluster.PeerStatus, before uint64) fsm.Announced {
	index := s.Last
	if index >= before {
		index = max(before, min(s.Last, s.Commit))
	}
	return fsm.Announced{
		Boots: s.Boot, Index: index, Epoch: uint32(s.Epoch), Oldest: uint32(s.MachineMin), Newest: uint32(s.MachineMax), Program: s.Version,
	}
}

// worthRecording tells whether an announcement says more than that the log has grown a
// little.
func worthRecording(known fsm.Member, address string, seen fsm.Announced) bool {
	before := known.Seen
	if before.Index <= seen.Index && seen.Index < before.Index+farBehind {
		before.Index = seen.Index
	}
	before.At = 0
	return known.Address != address || before != seen
}
