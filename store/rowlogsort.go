package store

import "slices"

// sortLog returns the newest row of each key, in the order of the keys. Each log entry has added its rows in that order, so it
// only has to merge those stretches.
func sortLog(rows []item) []item {
	order := make([]uint32, len(rows))
	var stretches [][]uint32
	start := 0
	for row := range rows {
		order[row] = uint32(row)
		if row+1 == len(rows) || !isBefore(rows[row], rows[row+1]) {
			stretches = append(stretches, order[start:row+1])
			start = row + 1
		}
	}
	spare := make([]uint32, len(rows))
	for len(stretches) > 1 {
		merged, room := stretches[:0], spare
		for pair := range slices.Chunk(stretches, 2) {
			both := mergeStretches(room[:0], rows, pair)
			room = room[len(both):]
			merged = append(merged, both)
		}
		stretches = merged
		order, spare = spare, order
	}
	sorted := make([]item, len(stretches[0]))
	for i, row := range stretches[0] {
		sorted[i] = rows[row]
	}
	return sorted
}

// mergeStretches appends the merge of one or two sorted lists of row numbers. If both have a key, the second one wins.
func mergeStretches(dst []uint32, rows []item, pair [][]uint32) []uint32 {
	if len(pair) == 1 {
		return append(dst, pair[0]...)
	}
	older, newer := pair[0], pair[1]
	for len(older) > 0 && len(newer) > 0 {
		order := compareItems(&rows[older[0]], &rows[newer[0]])
		if order < 0 {
			dst = append(dst, older[0])
		} else {
			dst = append(dst, newer[0])
			newer = newer[1:]
		}
		if order <= 0 {
			older = older[1:]
		}
	}
	return append(append(dst, older...), newer...)
}
