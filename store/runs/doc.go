// Package runs stores rows with scattered keys as sorted runs under the keys of a B+tree.
//
// A B+tree rewrites one leaf for each random key. Here a flush appends all its rows of a table as
// one new run, and runs are merged now and then, so a row is written a few times in its life and
// always together with its neighbours. A lookup asks the runs from the newest to the oldest, and
// a Bloom filter spares it most of them.
//
//	key   = run id (u64) | series ('f' or 'r') | 0x00, last key of the part; or 0x01 for the end
//	value = length (u16) and last key of the part before | checksum of the header | payload
//
// A run is two series of parts: blocks of rows, and filters. Each part covers the keys above the
// last one of the part before it, up to its own last one, and an empty part ends the series. So
// every key has exactly one part, which says so itself under a checksum. A lookup that finds any
// other part has found damage: a lost or damaged part never reads as an absent row.
//
// The blocks of one run are all plain or all packed: see Form. A lookup unpacks only the keys that it
// compares and the row that it finds. A merge takes inputs of both forms.
//
// Filters are read from the file, one cache line at a time, and each line has a checksum of its own.
// Memory holds only the Catalog, and for a busy run the place of each filter: one for 4,000 keys.
//
// A merge moves the smallest keys of its inputs to the end of its output, a few times the size of
// each flush. Every run is whole after each step, so a merge needs no recovery after a crash and
// no room for a second copy.
//
// There are no tombstones. Deleting a key rewrites the block of each run that holds it, and leaves
// the key nowhere, not even as the bound of a part. That suits tables that seldom delete.
package runs
