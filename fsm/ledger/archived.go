package ledger

import (
	"coffer/ledgerchain"
	"coffer/store"
)

// ArchivedAt reports whether the entry at the given height has moved from the state to the archive, so that reading it
// needs an archive file. The result is the same on all replicas.
func ArchivedAt(r store.Reader, height uint64) bool {
	return height <= ledgerchain.Journal().First(r)
}

// HeightOf returns the height of a transaction's entry, or 0 if the transaction id is malformed. It only parses the id,
// and does not check it against the entry. The id must therefore come from a stored row, and not from a client.
func HeightOf(transaction string) uint64 {
	index, _, _, err := ledgerchain.ParseTransactionID(transaction)
	if err != nil {
		return 0
	}
	return index + 1
}
