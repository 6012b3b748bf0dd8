package cluster

import "github.com/hashicorp/raft"

// skipHeldEntries removes from an AppendEntries request the entries that are already contained in held, the state with which
// this node started. It does so only while the node's log begins right after that state, as it does after a repair.
//
// The leader does not know that the repaired node has such a state. Raft would reject every request whose previous entry is
// not in the log, and the leader would step back through its whole log, one entry for each rejection.
//
// Skipping the entries is safe because they are committed, so every leader that raft accepts has the same ones.
func (c *Cluster) skipHeldEntries(call *raft.AppendEntriesRequest, held State) {
	if held.Index == 0 || call.PrevLogEntry > held.Index {
		return
	}
	first, _, _ := c.storage.logs.measure()
	beginsBehind := first == held.Index+1 || first == 0 && c.applied() == held.Index
	if beginsBehind {
		skipThrough(call, held)
	}
}

func skipThrough(call *raft.AppendEntriesRequest, held State) {
	index, term, rest := call.PrevLogEntry, call.PrevLogTerm, call.Entries
	for len(rest) > 0 && rest[0].Index <= held.Index {
		index = rest[0].Index
		term = rest[0].Term
		rest = rest[1:]
	}
	if index == held.Index && term != held.Term {
		return // The leader has a different history. Leave the request unchanged, so that raft rejects it.
	}
	call.PrevLogEntry = 0
	call.PrevLogTerm = 0
	call.Entries = rest
	if len(rest) == 0 {
		call.LeaderCommitIndex = min(call.LeaderCommitIndex, index) // The request proves nothing about later entries.
	}
}
