//go:build linux

package rig

import (
	"testing"
	"time"
)

// TestAClusterSurvivesTheLossOfItsLeader kills the leader of three real processes under load.
// Writes must resume, the history must be linearizable, and all nodes must end with the same
// state in files that verify. It needs no tool besides Go.
func TestAClusterSurvivesTheLossOfItsLeader(t *testing.T) {
	t.Parallel()
	seed, random := newSeed(t)
	c := New(t)
	l := NewLoad(t, c, seed)
	l.Pace = 5 * time.Millisecond
	killNodes(t, c, l, random, 1, true)
	c.Finish(l)
}
