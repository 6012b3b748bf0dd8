package node

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/cluster"
)

// peerStatuses is what this leader has last heard of its peers, for
// metrics.
type peerStatuses struct {
	mu    sync.Mutex
	term  uint64 // in which this node led then
	peers map[string]peerStatus
}

type peerStatus struct {
	heard    time.Time // when it answered last; when it was asked first if it never did
	voter    bool
	answered bool   // the last question; the rest is of that answer
	lag      uint64 // entries of the leader that it does not show
	offset   time.Duration
}

// notePeers keeps what the peers have answered and hands it on.
func (n *Node) notePeers(peers []cluster.Peer) []cluster.Peer {
	n.peerStatuses.note(n.cluster.Status().Term, n.dir.Identity.NodeID, peers, time.Now())
	return peers
}

// note replaces what was known: a peer that is no member any more is forgotten,
// and so is everything of another leadership.
func (s *peerStatuses) note(term uint64, own string, peers []cluster.Peer, now time.Time) {
	var newest uint64
	for _, p := range peers {
		if p.ID == own && p.Status != nil {
			newest = p.Status.Last
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.peers
	if s.term != term {
		before = nil
	}
	s.term, s.peers = term, map[string]peerStatus{}
	for _, p := range peers {
		if p.ID == own {
			continue
		}
		seen, known := before[p.ID]
		if !known {
			seen.heard = now
		}
		seen.voter = p.Voter
		seen.answered = p.Status != nil
		if p.Status != nil {
			seen.heard, seen.offset = now, p.ClockOffset
			seen.lag = newest - min(newest, p.Status.Applied)
		}
		s.peers[p.ID] = seen
	}
}

// of returns what is known of the peers in a term.
func (s *peerStatuses) of(term uint64) map[string]peerStatus {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.term != term {
		return nil
	}
	return s.peers // never changed, only replaced
}

// watchPeers exports how a leader sees its peers, and when a follower heard its
// leader.
func (m *metrics) watchPeers(n *Node) {
	contact := describe("coffer_raft_last_contact_seconds", "Time since a peer answered its leader, which asks every 5 s; on a follower since it heard the leader.", "peer")
	lag := describe("coffer_raft_peer_lag_entries", "Entries of the leader that a peer did not show when it was asked.", "peer")
	offset := describe("coffer_clock_offset_seconds", "A peer's clock minus the leader's.", "peer")
	reachable := describe("coffer_raft_voter_reachable", "1 if another voter has answered the leader's last question, else 0; of the leader only.", "peer")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{contact, lag, offset, reachable}, func(export exporter) {
		status := n.cluster.Status()
		if status.State != "Leader" {
			if status.Leader != "" && !status.Contact.IsZero() {
				export(contact, time.Since(status.Contact).Seconds(), status.Leader)
			}
			return
		}
		for id, seen := range n.peerStatuses.of(status.Term) {
			export(contact, time.Since(seen.heard).Seconds(), id)
			if seen.voter {
				export(reachable, oneIf(seen.answered), id)
			}
			if seen.answered {
				export(lag, float64(seen.lag), id)
				export(offset, seen.offset.Seconds(), id)
			}
		}
	}})
}
