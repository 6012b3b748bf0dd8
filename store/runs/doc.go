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
//
// # How package store uses runs
//
// A bank's posting writes up to seven random keys. Declare a table Scattered if each payment writes
// it under a random key, and it seldom deletes. Once one flush would rewrite about 256 of its
// leaves, its new rows go into runs. A restore or coffer compact puts the first 32,768 rows of such
// a table into its tree, or 2,048 if flushes pack it, and the others into one run.
//
// A key that a run lacks costs one line of one filter, and in about two cases of a thousand a block.
// A transaction indexes all filters of a run only after it has made as many lookups as the run has
// filters. So it never touches more filters of a run than it looks up keys.
//
// Three more measures keep a large ledger fast:
//
//   - Until the next flush, the new rows of a table with runs wait in an unsorted log with a hash
//     table. See store/rowlog.go.
//   - When the accounts outgrow the writer's cache of decoded rows, which has up to a sixteenth of
//     --max-memory, a second level keeps them encoded. That level takes up to an eighth of
//     --max-memory, and an index of about 16 bytes for each row. See store/cacheencoded.go and
//     store/cachesize.go.
//   - While a batch books some of its transactions, other cores read the rows of the next ones. The
//     commands still run on one core, in order. See store/preload.go.
//
// # Packed rows
//
// From version 5 of the state machine on, new rows take smaller forms. Like runs, these are forms
// of the file: rows, digests and copies of the state stay the same. One file holds old and new forms
// side by side, and a restore or coffer compact rewrites all rows.
//
//   - The hash chain has blocks of 32 rows, compressed with S2 in sections of 8. A read unpacks one
//     section, of at most 64 KiB. See store/section.go.
//   - Other journals have bundles of 128 rows. A read unpacks one row of a pack, or a whole bundle
//     of S2, at most 256 KiB. See store/bundle.go.
//   - Runs have packs of 4 KiB, which package rowpack describes. In a pack, hex digits take half a
//     byte, and a key that the value repeats takes none. Rows of many different lengths gain little.
//
// A packed run has a checksum for each block and none for a row. A row's checksum is verified before
// it is left out, and a read computes it anew.
//
// Packing costs time at each merge and each hit, so the declaration of a table says who packs it.
// Each flush packs the rows that are written once, such as tags, references and request ids: ByScan,
// ByKeyOnce, unique indexes and partitions. ByKey suits rows that postings read and write again,
// such as accounts and the sums of days. Those are packed only by a restore or coffer compact, and
// later by each merge with a packed input.
//
// Erasing or deleting a row packs the rest of its block anew, so no template keeps its bytes. A
// search for plain bytes misses packed rows. A test that looks for text in state.db therefore uses
// storetest.Searchable, as the script commands absent and unpack do.
package runs
