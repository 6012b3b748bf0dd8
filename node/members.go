package node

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

// admitSelf makes the founder of a cluster a member that the state knows. In a
// restored state there were others before.
func (n *Node) admitSelf(ctx context.Context) error {
	id := n.dir.Identity.NodeID
	var known, others bool
	err := n.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		_, known = fsm.MemberOf(v, id)
		others = len(fsm.Members(v)) > 0
		return nil
	})
	if err != nil || known || n.port == nil {
		return err
	}
	own := fsm.Admission{Node: id, Address: n.port.Addr().String()}
	if others {
		if own.Token, err = n.ownToken(ctx); err != nil {
			return err
		}
	}
	_, err = fsm.Admit.Submit(n.self(ctx), n, own)
	return err
}

const (
	recordInterval = 5 * time.Second
	// farBehind is how many entries make a member's announcement worth a new row.
	farBehind = 10_000
)

// recordMembers is the leader's task that writes down what members say of themselves,
// and names those that are silent, that know less than before or whose clocks are wrong.
func (n *Node) recordMembers() task.Task {
	interval := &task.Interval{Length: recordInterval}
	return task.Task{
		Name: "members",
		Next: interval.Next,
		Pass: func(ctx context.Context, lead task.Lead) error {
			// An answer that is recorded after a later one would look like a node that was rolled back.
			n.recording.Lock()
			defer n.recording.Unlock()
			interval.Begin()
			ctx, cancel := context.WithTimeout(ctx, recordInterval)
			defer cancel()
			peers := n.notePeers(n.askPeers(ctx))
			n.reportSilentVoters(peers)
			if left, err := n.judgeClocks(ctx, lead, peers); left || err != nil {
				return err
			}
			for _, p := range peers {
				if p.Status == nil {
					continue
				}
				if err := n.recordMember(ctx, lead, p); err != nil {
					return fmt.Errorf("note node %s: %w", p.ID, err)
				}
			}
			return nil
		},
	}
}

// askPeers asks all members how they are. Those that hang must not take the time in
// which the answers of the others are put to use.
func (n *Node) askPeers(ctx context.Context) []cluster.Peer {
	ctx, cancel := context.WithTimeout(ctx, probeInterval)
	defer cancel()
	peers := n.cluster.Peers(ctx)
	if !errors.Is(ctx.Err(), context.Canceled) { // else their silence says nothing
		n.lastPeers.Store(&peers)
	}
	return peers
}

// recordMember submits what has changed about a member.
func (n *Node) recordMember(ctx context.Context, lead task.Lead, p cluster.Peer) error {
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
		return n.revokeVote(ctx, p)
	}
	seen := announced(p.Status, known.Seen.Index)
	if !worthRecording(known, p.Address, seen) {
		return nil
	}
	taken, err := fsm.Announce.Submit(lead.Caller(ctx), lead, fsm.Announcement{Node: p.ID, Address: p.Address, Seen: seen})
	if err != nil || !taken.RolledBack {
		return err
	}
	n.logger.Error("a node was rolled back: it has forgotten votes and must be removed", "node", p.ID)
	return n.revokeVote(ctx, p)
}

// revokeVote takes the vote of a node that has forgotten what it promised. It is
// tried at each turn until it is done; a leader hands over first.
func (n *Node) revokeVote(ctx context.Context, p cluster.Peer) error {
	switch {
	case !p.Voter:
		return nil
	case p.ID == n.dir.Identity.NodeID:
		return n.cluster.Transfer(ctx, "")
	}
	_, err := n.cluster.Demote(ctx, 0, p.ID)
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
