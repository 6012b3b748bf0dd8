package ledger

import (
	"coffer/ledgerchain"
	"coffer/store"
)

// ArchivedAt reports whether the entry at a height has left the state, so that reading it takes a file
// of the archive. All replicas agree on it.
func ArchivedAt(r store.Reader, height uint64) bool {
	return height <= ledgerchain.Journal().First(r)
}

// HeightOf returns the height of a transaction's entry without reading it, and 0 for what is no id.
// It does not check the id, which must therefore come from a row.
func HeightOf(transaction string) uint64 {
	index, _, _, err := ledgerchain.ParseTransactionID(transaction)
	if err != nil {
		return 0
	}
	return index + 1
}
