package payment

import (
	"iter"

	"coffer/store"
)

type namedOn = store.Pair[numbered, store.Uint64]

var linesByNames = store.AddIndex(lines, "names", func(l *Line) (namedOn, bool) {
	return store.PairOf(lineAt(l.Tenant, l.Names), store.Uint64(l.Day)), l.Names != 0
}).Since(3)

// LinesNaming iterates over the lines of one day whose Names is this hash, whatever their amounts.
// It iterates over none until version 3 is in force and the older lines are indexed.
func LinesNaming(r store.Reader, tenant string, names uint64, day Day) iter.Seq2[store.Cursor, Line] {
	if !linesByNames.Ready(r) {
		return func(func(store.Cursor, Line) bool) {}
	}
	return linesByNames.Scan(r, store.PairOf(lineAt(tenant, names), store.Uint64(day)), nil)
}

// LinesOfAnyAmount iterates over the number and the day of each line that has the clue's UETR, or the clue's reference if
// the clue has no UETR. It ignores the clue's amount and currency. The day of an undated line is zero.
func LinesOfAnyAmount(r store.Reader, c Clue) iter.Seq2[uint64, Day] {
	index := linesByReference
	if c.UETR != 0 {
		index = linesByUETR
	}
	return func(yield func(uint64, Day) bool) {
		for key, at := range index.Keys(r, c.key().First, nil) {
			if !yield(uint64(at.Second), Day(key.Second)) {
				return
			}
		}
	}
}

var linesByTxID = store.AddIndex(lines, "tx_id", func(l *Line) (numbered, bool) { return lineAt(l.Tenant, l.TxID), l.TxID != 0 }).Since(4)

// LinesOfTxID iterates over the lines whose TxID is this hash, the newest first. It visits none until they are indexed.
func LinesOfTxID(r store.Reader, tenant string, hash uint64) iter.Seq2[store.Cursor, Line] {
	if !linesByTxID.Ready(r) {
		return func(func(store.Cursor, Line) bool) {}
	}
	return linesByTxID.ScanIn(store.Descending, r, lineAt(tenant, hash), nil)
}
