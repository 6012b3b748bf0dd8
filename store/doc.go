// Package store keeps the state of one node: typed tables, indexes, journals
// and partitions over layers that are read as one.
//
//	Batch (one command) -> generation (in memory) -> frozen generation -> state.db (bbolt)
//
// One goroutine writes; any number of readers hold a View, which is a
// consistent snapshot of all layers. A flush writes a whole generation in one
// sorted, fsynced bbolt transaction together with Applied, so state.db is
// always the exact state of one log index. What is newer is replayed from the
// raft log after a crash. Damage found on the way panics with Corruption:
// callers stop the node, they never answer from damaged rows.
//
// A table whose keys are scattered keeps its newer rows in sorted runs above its
// tree, see Table.Scattered. They are a form of the file and no part of the state,
// so replicas may differ in them and a copy of the state has none.
//
// Rows carry checksums, bbolt's pages do not: a flipped bit in one could hide
// rows. So every page of the file is verified before it is first relied on:
// all at open in a small file, in a large one each as it is read or rewritten,
// and the rest by a scrub in the background. From then on it is compared with its hash
// in memory (pagesum.go). The sum of each tree exposes a page that is sound but old (treesum.go).
//
// A table, an index or a member of a row may say since which version of the
// state machine it exists. Until that version is in force it stays empty, writes
// to it are left out, and the file is one that the release before can open.
package store
