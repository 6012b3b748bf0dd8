package auditlog

import (
	"sort"

	"coffer/fsm"
)

// recordWalk goes down the hash-chained records.
type recordWalk struct {
	*search
	below uint64 // the next record has a lower number
	next  *act   // once it is read

	indexFrom uint64   // the number from which on the index is used, 0 for never
	indexed   []string // whom to look up in it
}

// walkRecords begins below a number, or for 0 at the newest record of the period.
func (s *search) walkRecords(below uint64) recordWalk {
	length, _ := fsm.AuditLength(s.View)
	w := recordWalk{search: s, below: length + 1}
	switch {
	case below != 0:
		w.below = min(w.below, below)
	case s.Until != 0:
		w.below = 1 + uint64(sort.Search(int(length), func(i int) bool { return fsm.Audit(s.View, uint64(i), 1)[0].Time > s.Until }))
	}
	start, hasIndex := fsm.StaffAuditStart(s.View)
	if s.people == nil || !hasIndex {
		return w
	}
	if ids, helps := s.people.indexed(); helps {
		w.indexFrom, w.indexed = start.Number, ids
	}
	return w
}

// peek returns the next record of the period, or nil.
func (w *recordWalk) peek() *act {
	if w.next != nil || w.below == 1 {
		return w.next
	}
	number := w.below - 1
	if w.indexFrom != 0 && number >= w.indexFrom {
		number = w.indexFrom - 1
		for _, id := range w.indexed {
			number = max(number, fsm.LastMention(w.View, id, w.below))
			w.spent += openCost
		}
	}
	w.below = 1
	if number == 0 {
		return nil
	}
	record := fsm.Audit(w.View, number-1, 1)[0]
	if record.Time >= w.Since {
		w.below, w.next = number+1, &act{AuditRecord: record, number: number}
	}
	return w.next
}

func (w *recordWalk) skip() {
	w.below--
	w.next = nil
}
