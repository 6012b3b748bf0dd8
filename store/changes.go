package store

import "iter"

// Changes iterates over the table rows that the open command has written. It yields pointers to each row before and after
// the command: before is nil for a new row, and after is nil for a deleted one. The order depends only on the order of the
// writes, so it is the same on every replica. The caller must not modify or retain a row, or use the batch during the
// iteration.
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
