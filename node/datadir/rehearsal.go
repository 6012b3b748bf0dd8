package datadir

import "strings"

// rehearsalPrefix begins the cluster id of a rehearsal. The mark is a part of that id because
// node.json, state.db and raft.db are bound to it from their first byte, and every backup names it.
// So no crash and no edit of one file loses the mark, and no node of production accepts the id.
const rehearsalPrefix = "rehearsal-"

// NewRehearsalID draws the id of a cluster that stays a rehearsal.
func NewRehearsalID() string { return rehearsalPrefix + RandomHex(16) }

// IsRehearsal reports whether a cluster id is that of a rehearsal.
func IsRehearsal(clusterID string) bool { return strings.HasPrefix(clusterID, rehearsalPrefix) }
