package store

import "iter"

// Changes iterates over the rows of tables that the open command has written, as pointers to the row before and after.
// One of them is nil for a row that is new or deleted. The order depends only on the order of the writes, so it is the
// same on every replica. The caller must not change or keep a row, and must not use the batch meanwhile.
func (b *Batch) Changes() iter.Seq2[any, any] {
	return func(yield func(before, after any) bool) {
		for _, r := range b.changed {
			declared, set := b.db.schema.ranked[r], b.tables[r]
			if declared.kind != rowBucket {
				continue
			}
			table := untypedTable{bucket: declared, rowKind: *set.kind}
			for _, u := range set.undo {
				before := u.row
				if u.absent {
					before = table.load(b.under, u.cell.key)
				}
				if !yield(before, u.cell.value()) {
					return
				}
			}
		}
	}
}
