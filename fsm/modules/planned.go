package modules

import (
	"coffer/fsm"
	"coffer/store"
)

// VoterMissing is the kind of the alarm about a node that is planned, and has no vote yet.
const VoterMissing = "voter_missing"

// plannedAlarms also show a second founder of one setup, which the other nodes never join.
func plannedAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, m := range fsm.PlannedMembers(r) {
		reason := "node " + m.ID + " at " + m.Address + " has not joined yet"
		if m.Planned.Key != "" {
			reason = "node " + m.ID + " has joined, and has no vote yet"
		}
		// An alarm about the id alone would keep that node from being ready.
		alarms = append(alarms, fsm.Alarm{Kind: VoterMissing, Node: m.ID + "/vote", Reason: reason, Raised: m.Admitted})
	}
	return alarms
}
