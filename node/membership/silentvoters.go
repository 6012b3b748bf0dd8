package membership

import (
	"fmt"
	"time"

	"coffer/cluster"
)

// voterTimeout is how long a voter may leave the leader's questions unanswered before the
// operator is told. A restart takes less.
const voterTimeout = time.Minute

// silentVoters is what a leader remembers of the voters that do not answer it. It is no alarm
// in the state, because it is one leader's view and ends with its term.
type silentVoters struct {
	term   uint64
	voters map[string]silence
}

// silence is one voter's row of unanswered questions.
type silence struct {
	since time.Time // when the first of them failed
	told  bool
}

// reportSilentVoters alerts once for each voter that has been silent for voterTimeout. The caller holds m.recording.
func (m *Manager) reportSilentVoters(peers []cluster.Peer) {
	for _, p := range m.silentVoters.note(m.Cluster.Status().Term, peers, m.Clock()) {
		m.Alert(silentVoterText(p.ID, peers), "node", p.ID, "err", p.Err)
	}
}

// note takes one round of answers, and returns the voters whose silence has now lasted too long.
// It returns a voter again only after that has answered, or in another term.
func (s *silentVoters) note(term uint64, peers []cluster.Peer, now time.Time) (overdue []cluster.Peer) {
	before := s.voters
	if s.term != term {
		before = nil
	}
	s.term = term
	s.voters = map[string]silence{}
	for _, p := range peers {
		if !p.Voter || p.Status != nil {
			continue
		}
		silent, known := before[p.ID]
		if !known {
			silent.since = now
		}
		if !silent.told && now.Sub(silent.since) >= voterTimeout {
			silent.told = true
			overdue = append(overdue, p)
		}
		s.voters[p.ID] = silent
	}
	return overdue
}

func silentVoterText(id string, peers []cluster.Peer) string {
	voters, answering := 0, 0
	for _, p := range peers {
		if p.Voter {
			voters++
		}
		if p.Voter && p.Status != nil {
			answering++
		}
	}
	return fmt.Sprintf("voting node %s has not responded to the leader for %.0f s: %d of %d voting nodes respond, and writes need %d",
		id, voterTimeout.Seconds(), answering, voters, voters/2+1)
}
