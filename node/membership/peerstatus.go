package membership

import (
	"sync"
	"time"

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
func (m *Manager) notePeers(peers []cluster.Peer) []cluster.Peer {
	m.peerStatuses.note(m.Cluster.Status().Term, m.Dir.Identity.NodeID, peers, m.Clock())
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

// Contact is how a leader sees one of its peers.
type Contact struct {
	Silence  time.Duration // since it answered last, or was first asked
	Voter    bool
	Answered bool   // it has answered the last question; Lag and Offset are from that answer
	Lag      uint64 // entries of the leader that it does not show
	Offset   time.Duration
}

// Contacts returns what this node has heard of its peers while it led in a term, by their ids.
func (m *Manager) Contacts(term uint64) map[string]Contact {
	contacts := map[string]Contact{}
	for id, seen := range m.peerStatuses.of(term) {
		contacts[id] = Contact{Silence: m.Clock().Sub(seen.heard), Voter: seen.voter, Answered: seen.answered, Lag: seen.lag, Offset: seen.offset}
	}
	return contacts
}
