// Package alarmtest lets the parts of a node raise alarms in their tests, without a cluster.
package alarmtest

import (
	"log/slog"
	"slices"

	"coffer/fsm/fsmtest"
	"coffer/node/alarm"
)

// Raiser returns the raiser of a node on a test machine. Only the given voters have a vote.
func Raiser(m *fsmtest.Machine, nodeID string, voters ...string) *alarm.Raiser {
	return &alarm.Raiser{
		NodeID:   nodeID,
		Read:     m.Read,
		Proposer: m.Proposer(),
		Votes:    func(id string) bool { return slices.Contains(voters, id) },
		Logger:   slog.New(slog.DiscardHandler),
	}
}
