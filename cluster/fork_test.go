package cluster

import (
	"encoding/binary"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"
)

// In these tests the follower has applied the entries 2 to commonEnd, and holds ten more that are not committed.
func startCommittedFollower(t *testing.T) (n *node, l *fakeLeader, forks *atomic.Int32) {
	t.Helper()
	forks = new(atomic.Int32)
	n, _, l = startFollower(t, func(cfg *Config) { cfg.Observe.Forked = func(Fork) { forks.Add(1) } })
	l.mustAppend(oldTerm, 1, 1, commonEnd+10, oldTerm, commonEnd, rightEntry)
	eventually(t, "the entries are applied", func() bool { return n.applied() == commonEnd })
	return n, l, forks
}

func TestALeaderThatLacksCommittedEntriesOverwritesNothing(t *testing.T) {
	t.Parallel()
	for name, call := range map[string]struct{ term, previous, previousTerm, to, entryTerm uint64 }{
		"a new term begins below the applied entry":   {newTerm, 20, oldTerm, 21, newTerm},
		"the same term goes on with other entries":    {oldTerm, 20, oldTerm, 21, oldTerm},
		"its previous entry is of another term":       {newTerm, commonEnd, newTerm, commonEnd + 1, newTerm},
		"it has other entries of the uncommitted end": {oldTerm, commonEnd, oldTerm, commonEnd + 1, oldTerm},
	} {
		n, l, forks := startCommittedFollower(t)
		before := n.machine.requests()
		_, err := l.append(call.term, call.previous, call.previousTerm, call.to, call.entryTerm, call.to, "another history")
		if err == nil || !strings.Contains(err.Error(), ErrForked.Error()) {
			t.Errorf("%s, and the call gets: %v", name, err)
		}
		heartbeat := &raft.AppendEntriesRequest{RPCHeader: l.header(), Term: call.term}
		if l.network.AppendEntries(l.id, l.address, heartbeat, new(raft.AppendEntriesResponse)) == nil {
			t.Errorf("%s, and its heartbeat is taken, so it never steps down", name)
		}
		if status := n.Status(); status.LogLast != commonEnd+10 || forks.Load() != 1 || !slices.Equal(before, n.machine.requests()) {
			t.Errorf("%s, and after %d refusals the follower has %+v", name, forks.Load(), status)
		}
	}
}

func TestTheStampTellsEntriesOfOneTermApart(t *testing.T) {
	t.Parallel()
	n, l, _ := startCommittedFollower(t)
	own, err := n.Entry(commonEnd)
	must(t, err)
	for _, sum := range []uint32{logSum(own), logSum(own) + 1} {
		isTaken := sum == logSum(own)
		call := &raft.AppendEntriesRequest{
			RPCHeader: l.header(), Term: oldTerm, PrevLogEntry: commonEnd, PrevLogTerm: oldTerm,
			Leader: binary.BigEndian.AppendUint32([]byte(stampPrefix), sum), //nolint:staticcheck // See stampPrefix.
		}
		err := l.network.AppendEntries(l.id, l.address, call, new(raft.AppendEntriesResponse))
		if (err == nil) != isTaken {
			t.Errorf("a call with the right stamp: %t, gets: %v", isTaken, err)
		}
	}
}

func TestUncommittedEntriesAndDeposedLeadersProveNoFork(t *testing.T) {
	t.Parallel()
	n, l, forks := startCommittedFollower(t)
	l.mustAppend(newTerm, commonEnd, oldTerm, commonEnd+5, newTerm, commonEnd+5, "the successor's")
	eventually(t, "the successor's entries are applied", func() bool { return n.applied() == commonEnd+5 })
	response, err := l.append(oldTerm, commonEnd, oldTerm, commonEnd+10, oldTerm, commonEnd, rightEntry)
	if err != nil || response.Success || forks.Load() != 0 {
		t.Errorf("the deposed leader gets %+v, %v, after %d forks", response, err, forks.Load())
	}
}

func TestALeaderReadsTheProofInARefusal(t *testing.T) {
	t.Parallel()
	var heard []Fork
	c := &Cluster{id: leaderID, observe: Observe{Contradicted: func(f Fork) { heard = append(heard, f) }}}
	c.hearRefusal(testNode, raft.ErrTransportShutdown)
	c.hearRefusal(testNode, (&Fork{Applied: 4711}).refusal())
	if !slices.Equal(heard, []Fork{{Node: testNode, Applied: 4711, Leader: leaderID}}) {
		t.Errorf("the leader has heard %+v", heard)
	}
}
