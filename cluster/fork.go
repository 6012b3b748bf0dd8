package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	"github.com/hashicorp/raft"
)

// Raft assumes that no node loses what it has stored. If a majority is rolled back to an earlier copy of its files, it
// elects a leader that lacks committed entries, and raft would let that leader overwrite the nodes that still have them. So
// a node compares each AppendEntries request with what it has committed, and rejects a leader with a different history
// before raft sees the request.
//
// The leader learns of the fork from the error of its own request. Because the leader dialled the member's address itself, a
// copy of that node which runs elsewhere cannot make the leader stop.

// Fork is the proof that a node has committed entries which a leader lacks.
type Fork struct {
	Node    string `json:"node"`    // the node that has those entries
	Applied uint64 `json:"applied"` // its newest applied entry
	Leader  string `json:"leader"`
}

// ErrForked is wrapped by the error with which a node rejects a leader because of a Fork. To reject a state received from
// such a leader, call RefuseLeader, which returns that error.
var ErrForked = errors.New("the leader's history contradicts the committed entries of this node")

// refusalFormat encodes a Fork in an error message, because the error of a raft RPC reaches the leader only as text.
const refusalFormat = "%w, which reach to entry %d"

func (f *Fork) refusal() error { return fmt.Errorf(refusalFormat, ErrForked, f.Applied) }

// refusedTerm is a term whose leader this node has found to have a different history. The node rejects that leader's
// heartbeats too. So a leader that most voters reject steps down, and eventually a leader is elected that can commit the
// alarm.
type refusedTerm struct {
	fork Fork
	term uint64
}

// RefuseLeader makes this node reject all further AppendEntries requests of the current term. It returns the error that
// reports the Fork to the leader.
func (c *Cluster) RefuseLeader() error { return c.refuseLeaderOf(c.raft().CurrentTerm()) }

func (c *Cluster) refuseLeaderOf(term uint64) error {
	_, leader := c.raft().LeaderWithID()
	return c.refuseTerm(string(leader), term)
}

// refuseTerm starts rejecting the leader of a term, and returns the error for that leader. It calls Observe.Forked first, so
// that this node's own code has the proof before any other node learns of the fork.
func (c *Cluster) refuseTerm(leader string, term uint64) error {
	refused := &refusedTerm{Fork{Node: string(c.id), Applied: c.applied(), Leader: leader}, term}
	c.observe.Forked(refused.fork)
	c.refused.Store(refused)
	return refused.fork.refusal()
}

// hearRefusal inspects the error of a request that this node has sent as leader. If the peer rejected the request because of
// a Fork, hearRefusal passes that Fork to Observe.Contradicted.
func (c *Cluster) hearRefusal(peer raft.ServerID, err error) {
	_, rest, isFork := strings.Cut(err.Error(), ErrForked.Error())
	if !isFork {
		return
	}
	fork := Fork{Node: string(peer), Leader: string(c.id)}
	_, err = fmt.Sscanf(rest, strings.TrimPrefix(refusalFormat, "%w"), &fork.Applied)
	if err == nil {
		c.observe.Contradicted(fork)
	}
}

// historyGuard stamps the outgoing AppendEntries requests of one raft instance, and checks incoming ones against the log.
type historyGuard struct {
	*Cluster
	log raft.LogStore
}

// stampPrefix marks a stamp, which is the checksum of the previous entry in an AppendEntries request. The checksum is needed
// because nodes that were rolled back reuse terms, so index and term alone do not identify an entry. The stamp travels in
// the field Leader, which raft reads only if the request has no Addr.
const stampPrefix = "\x00sum"

// stamp adds the checksum of the previous entry to a request that has one. Pipelined requests need no stamp, because a
// pipeline begins only after a request has succeeded.
func (g historyGuard) stamp(call *raft.AppendEntriesRequest) {
	var previous raft.Log
	if call.PrevLogEntry == 0 || len(call.Addr) == 0 || g.log.GetLog(call.PrevLogEntry, &previous) != nil {
		return
	}
	call.Leader = binary.BigEndian.AppendUint32([]byte(stampPrefix), logSum(&previous)) //nolint:staticcheck // See stampPrefix.
}

// entryClaim is what a request says about one entry in the leader's log.
type entryClaim struct {
	index, term uint64
	sum         func() uint32 // nil if the request carries no checksum for the entry
}

// check returns an error if the request would overwrite committed entries, or if its term was already rejected for that
// reason.
func (g historyGuard) check(call *raft.AppendEntriesRequest) error {
	refused := g.refused.Load()
	if refused != nil && refused.term == call.Term {
		return refused.fork.refusal()
	}
	installs := g.machine.installs.Load()
	if g.machine.mayContradictLog(installs) || !g.contradicts(call) || g.machine.mayContradictLog(installs) {
		return nil
	}
	// A deposed leader may legitimately have different entries, and raft itself rejects its old term. The current term is
	// read after the comparison, so it is at least the term in which the compared entries were committed.
	present := g.flow.queued.Load()
	if present == nil || call.Term < (*present).CurrentTerm() {
		return nil
	}
	return g.refuseTerm(string(call.ID), call.Term)
}

func (g historyGuard) contradicts(call *raft.AppendEntriesRequest) bool {
	applied := g.applied()
	previous := entryClaim{index: call.PrevLogEntry, term: call.PrevLogTerm}
	stamp, isStamped := strings.CutPrefix(string(call.Leader), stampPrefix) //nolint:staticcheck // See stampPrefix.
	if isStamped && len(stamp) == checksumSize {
		previous.sum = func() uint32 { return binary.BigEndian.Uint32([]byte(stamp)) }
	}
	if previous.index > 0 && g.isContradicted(previous, applied) {
		return true
	}
	for _, e := range call.Entries {
		if g.isContradicted(entryClaim{e.Index, e.Term, func() uint32 { return logSum(e) }}, applied) {
			return true
		}
	}
	return false
}

// isContradicted reports whether this node has applied a different entry at the claimed index, or holds a different entry
// with the same term there. Neither can happen unless some node has lost part of its log. An entry that is missing here
// because the log was truncated is no contradiction in itself, and is checked only against the recorded state.
func (g historyGuard) isContradicted(claim entryClaim, applied uint64) bool {
	_, last, _ := g.storage.logs.measure()
	isApplied := claim.index <= applied
	if !isApplied && (claim.index > last || claim.sum == nil) {
		return false
	}
	var own raft.Log
	switch {
	case g.log.GetLog(claim.index, &own) != nil:
		return isApplied && g.cfg.Recorded().rulesOut(claim)
	case own.Term != claim.term:
		return isApplied
	}
	return claim.sum != nil && claim.sum() != logSum(&own)
}

// rulesOut reports whether the state's own index and term contradict a claim. Terms never decrease along a log, so an entry
// before the state's index cannot have a higher term.
func (s State) rulesOut(claim entryClaim) bool {
	return claim.index == s.Index && claim.term != s.Term || claim.index < s.Index && claim.term > s.Term
}
