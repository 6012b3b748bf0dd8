package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	"github.com/hashicorp/raft"
)

// Raft assumes that no node forgets what it has stored. If a majority returns to an earlier copy of its files, it elects a
// leader that lacks committed entries, and raft would let that leader overwrite the nodes that still have them.
// So a node compares each call with what it has committed, and refuses a leader of another history before raft sees the call.
// The leader learns of that from the refusal. It has dialled the member itself, so no copy of a node elsewhere can make it stop.

// Fork is the proof that a node has committed entries which a leader lacks.
type Fork struct {
	Node    string `json:"node"`    // that has those entries
	Applied uint64 `json:"applied"` // its newest applied entry
	Leader  string `json:"leader"`
}

// ErrForked is the cause of a refusal for a Fork. A received state is refused with it through RefuseLeader.
var ErrForked = errors.New("the leader's history contradicts the committed entries of this node")

// refusalFormat is how a Fork travels as the error of a call, which is only text.
const refusalFormat = "%w, which reach to entry %d"

func (f *Fork) refusal() error { return fmt.Errorf(refusalFormat, ErrForked, f.Applied) }

// refusedTerm is a leadership that this node has found to be of another history. Its heartbeats are refused too.
// So a leader whom most voters refuse steps down, and one that can commit the alarm is elected in the end.
type refusedTerm struct {
	fork Fork
	term uint64
}

// RefuseLeader refuses all further calls of the present leadership, and returns the error that tells its leader why.
func (c *Cluster) RefuseLeader() error { return c.refuseLeaderOf(c.raft().CurrentTerm()) }

func (c *Cluster) refuseLeaderOf(term uint64) error {
	_, leader := c.raft().LeaderWithID()
	return c.refuseTerm(string(leader), term)
}

// refuseTerm tells the owner of a proof against a leader, before anybody else learns of it.
func (c *Cluster) refuseTerm(leader string, term uint64) error {
	refused := &refusedTerm{Fork{Node: string(c.id), Applied: c.applied(), Leader: leader}, term}
	c.observe.Forked(refused.fork)
	c.refused.Store(refused)
	return refused.fork.refusal()
}

// hearRefusal looks at the error of a call that this node has made as a leader.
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

// historyGuard compares the calls of one instance of raft with the log.
type historyGuard struct {
	*Cluster
	log raft.LogStore
}

// stampPrefix begins the checksum of the previous entry in a call. Nodes that were rolled back use the same terms again,
// so index and term do not identify an entry. The stamp takes the field Leader, which raft reads only in calls without Addr.
const stampPrefix = "\x00sum"

// stamp marks a call that has a previous entry. A pipeline needs none, since it begins after a call that has succeeded.
func (g historyGuard) stamp(call *raft.AppendEntriesRequest) {
	var previous raft.Log
	if call.PrevLogEntry == 0 || len(call.Addr) == 0 || g.log.GetLog(call.PrevLogEntry, &previous) != nil {
		return
	}
	call.Leader = binary.BigEndian.AppendUint32([]byte(stampPrefix), logSum(&previous)) //nolint:staticcheck // See stampPrefix.
}

// entryClaim is what a call says about one entry of its leader's log.
type entryClaim struct {
	index, term uint64
	sum         func() uint32 // nil if the call does not tell
}

// check returns the refusal of a call that would overwrite committed entries, or nil.
func (g historyGuard) check(call *raft.AppendEntriesRequest) error {
	refused := g.refused.Load()
	if refused != nil && refused.term == call.Term {
		return refused.fork.refusal()
	}
	installs := g.machine.installs.Load()
	if g.machine.mayContradictLog(installs) || !g.contradicts(call) || g.machine.mayContradictLog(installs) {
		return nil
	}
	// A deposed leader may have other entries, and raft refuses it. The term is read last, so it is at least that of the commit.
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

// isContradicted reports whether this node has applied another entry at an index, or holds another one of the same term there.
// Neither can happen unless a node has lost a part of its log. An entry that was truncated proves nothing by its absence.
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

// rulesOut judges an entry by the state alone. The terms of a log never fall.
func (s State) rulesOut(claim entryClaim) bool {
	return claim.index == s.Index && claim.term != s.Term || claim.index < s.Index && claim.term > s.Term
}
