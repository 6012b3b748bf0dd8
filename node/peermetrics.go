package node

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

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
		for id, seen := range n.members.Contacts(status.Term) {
			export(contact, seen.Silence.Seconds(), id)
			if seen.Voter {
				export(reachable, oneIf(seen.Answered), id)
			}
			if seen.Answered {
				export(lag, float64(seen.Lag), id)
				export(offset, seen.Offset.Seconds(), id)
			}
		}
	}})
}
