package store

// rewrite is a row of a journal that takes the place of an earlier one.
type rewrite struct {
	sequence uint64
	sealed   []byte
}

// Rewrite erases: it replaces the row of a number below Length by one that is not longer.
// The old bytes stay in free pages of the file until those are reused.
func (j *RawJournal) Rewrite(w Writer, sequence uint64, row []byte) {
	b := w.writable()
	if sequence >= j.Length(b) || len(row) > len(j.Get(b, sequence)) {
		panic("store: only a row that exists is rewritten, and none grows")
	}
	if j.amend(b, sequence, row) {
		return
	}
	rank := b.db.schema.rank(j.bucket)
	pending := &b.journals[rank]
	pending.mark(b, rank)
	pending.rewrites = append(pending.rewrites, rewrite{sequence, j.bucket.appendSealed(nil, journalKey(sequence), row)})
}

// rewritten returns the sealed row that replaces another and is not flushed yet, or nil.
func rewritten(r Reader, journal rank, sequence uint64) (sealed []byte) {
	if v := r.layers(); v.active.holds(journal) || v.frozen.holds(journal) {
		sealed, _ = v.unflushed(journal, journalKey(sequence))
	}
	if b := r.batch(); b != nil {
		for _, w := range b.journals[journal].rewrites {
			if w.sequence == sequence {
				sealed = w.sealed
			}
		}
	}
	return sealed
}
