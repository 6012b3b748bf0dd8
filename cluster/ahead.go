package cluster

import "github.com/hashicorp/raft"

// skipHeldEntries takes out of a call the entries that the state at this start holds, while the log begins behind
// that state. A repaired node has such a state, and its leader does not know of it. Raft would refuse each call whose
// previous entry it cannot find, and the leader would step back through its whole log, one entry for each refusal.
//
// Those entries are committed, so every leader that raft listens to has the same ones.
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
		return // This is another history, which raft refuses.
	}
	call.PrevLogEntry = 0
	call.PrevLogTerm = 0
	call.Entries = rest
	if len(rest) == 0 {
		call.LeaderCommitIndex = min(call.LeaderCommitIndex, index) // The call proves nothing about later entries.
	}
}
