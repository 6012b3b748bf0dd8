package modules

import (
	"coffer/fsm"
	"coffer/store"
)

// VoterMissing is the kind of the alarm about a node that is planned as a voter of the cluster, and has no vote yet.
const VoterMissing = "voter_missing"

// plannedAlarms returns an alarm for each planned node that has not joined or has no vote yet. This also reveals that two
// nodes of one setup have each founded a cluster, because the other nodes never join the second founder.
func plannedAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, m := range fsm.PlannedMembers(r) {
		reason := "node " + m.ID + " at " + m.Address + " has not joined the cluster yet"
		if m.Planned.Key != "" {
			reason = "node " + m.ID + " has joined the cluster, but is not a voting node yet"
		}
		// The suffix is needed because a node does not report itself as ready while an alarm names exactly its id.
		alarms = append(alarms, fsm.Alarm{Kind: VoterMissing, Node: m.ID + "/vote", Reason: reason, Raised: m.Admitted})
	}
	return alarms
}
