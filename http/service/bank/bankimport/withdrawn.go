package bankimport

import (
	"cmp"
	"slices"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// takesBack reports whether a statement may withdraw what an earlier one has stated as booked.
func (s *source) takesBack() bool { return len(s.Cancelled) > 0 || s.Replaces != nil }

// inquiry finds the lines that the statements of one file withdraw. All of them must have been
// compared and remembered.
type inquiry struct {
	*planner
	statedBy  map[uint64][]*source // the statements that have a line as booked, by its number
	taken     map[uint64]bool      // the numbers of the withdrawn lines
	withdrawn []*stored
}

// withdrawnLines returns each line that a file withdraws once, whether or not that is recorded already.
func (p *planner) withdrawnLines(sources []*source, h hasher) []*stored {
	q := inquiry{planner: p, statedBy: map[uint64][]*source{}, taken: map[uint64]bool{}}
	for _, s := range sources {
		for i := range s.items {
			number := p.original(p.lines[s.items[i].number]).Number
			q.statedBy[number] = append(q.statedBy[number], s)
		}
	}
	for _, s := range sources {
		cancelled := newSource(p.view, p.tenant, h, &statement.Statement{Format: s.Format, Entries: s.Cancelled})
		for i := range cancelled.items {
			q.cancel(s, &cancelled.items[i])
		}
	}
	q.replace(sources)
	return q.withdrawn
}

// isUnbookedRepeat reports whether a line may repeat another one, and has not been booked itself.
func (l *stored) isUnbookedRepeat() bool {
	unbooked := l.waits != nil || l.dismissed || l.External == ""
	return l.Doubt == payment.Doubtful && l.Like != 0 && unbooked
}

// original returns the line that has the money of a doubtful repeat, and any other line itself.
func (p *planner) original(l *stored) *stored {
	for l.isUnbookedRepeat() {
		like, known := p.lines[l.Like]
		if !known {
			row, _ := payment.LineAt(p.view, p.tenant, l.Like)
			like = p.keep(row)
		}
		if isWithdrawal(&like.Line) || like.Number >= l.Number {
			break
		}
		l = like
	}
	return l
}

// take withdraws a line, unless that is done or the file has it as booked after all.
func (q *inquiry) take(s *source, l *stored) bool {
	l = q.original(l)
	upheld := slices.ContainsFunc(q.statedBy[l.Number], func(other *source) bool {
		isNotEarlier := other.Line >= s.Line
		bothAreCorrections := other.Correction && s.Correction
		prevails := isNotEarlier || bothAreCorrections
		return other.Member == s.Member && prevails
	})
	if upheld || q.taken[l.Number] || l.Amount == 0 {
		return false
	}
	q.taken[l.Number] = true
	q.withdrawn = append(q.withdrawn, l)
	return true
}

// cancel withdraws the line that a cancelled entry has been, if there is one.
func (q *inquiry) cancel(s *source, it *item) {
	if s.seen && s.Deletion {
		return // The bank may have sent the entry anew since.
	}
	for _, l := range q.candidates(it) {
		if q.wasBookedAs(s, it, l) && q.take(s, l) {
			return
		}
	}
}

// candidates are the lines of an entry's amount that have its reference or its day.
func (q *inquiry) candidates(it *item) []*stored {
	byReference, hasReference := q.ofReference(it)
	switch {
	case hasReference:
		return slices.Concat(q.find(byReference), q.find(search{clue: byReference.clue}), q.find(search{clue: q.clue(it), first: it.day, last: it.day}))
	case it.entry.Day == 0 && it.day != 0:
		return q.find(search{clue: q.clue(it), first: it.day, last: it.day.Plus(payment.NearDays)})
	}
	return q.find(search{clue: q.clue(it), first: it.day, last: it.day})
}

// wasBookedAs reports whether a cancelled entry is a line, and not merely another attempt at the same payment.
func (q *inquiry) wasBookedAs(s *source, it *item, l *stored) bool {
	m, known := l.In(string(s.Format))
	formatHadThisDay := known && it.day == m.Day
	sharesValueDayInstead := it.entry.Day == 0 && sameValueDay(it, l)
	sameDay := it.day == l.Day || formatHadThisDay || sharesValueDayInstead
	best, _ := it.references()
	if best != "" {
		dayFits := sameDay || it.day == 0 || l.Undated
		return slices.Contains(l.References, best) && !differ(it.names, l.Names) && dayFits
	}
	// A text does not tell an attempt from its retry, which may have come after a file that is imported again.
	wasStatedWithReference := len(l.References) > 0 && len(l.Mentions) == 1
	mayBeRetry := s.seen || len(q.statedBy[l.Number]) > 0 || wasStatedWithReference
	return known && sameDay && m.Text == it.text && !mayBeRetry
}

// replace withdraws the lines of the days that corrections and deletions replace. A file does so
// only at its first import, because the bank may have stated the day anew since.
func (q *inquiry) replace(sources []*source) {
	byDay, first := map[payment.Day][]*source{}, q.today
	for _, s := range sources {
		if s.Replaces != nil && !s.seen {
			day := payment.Day(s.Replaces.Day)
			byDay[day] = append(byDay[day], s)
			first = min(first, day)
		}
	}
	if len(byDay) == 0 {
		return
	}
	// No index has the lines of a day, but none was recorded long before its day.
	first = first.Plus(-payment.NearDays)
	for number := q.last; number > 0; number-- {
		l, found := payment.LineAt(q.view, q.tenant, number)
		if found && payment.DayOf(l.At) < first {
			return
		}
		if !found && q.lines[number] != nil {
			l = q.lines[number].Line
		}
		for _, m := range l.Mentions {
			for _, s := range byDay[m.Day] {
				if q.covers(s, &l, m) {
					q.take(s, q.keep(l))
				}
			}
		}
	}
}

// covers reports whether a statement replaces a mention of its day. An entry stands for its parts.
func (q *inquiry) covers(s *source, l *payment.Line, m payment.Mention) bool {
	correctsSameDayReport := s.Correction && m.Format == string(statement.BAI2SameDay)
	replaced := m.Format == string(s.Format) || correctsSameDayReport
	if !replaced || cmp.Or(s.Replaces.Currency, l.Currency) != l.Currency {
		return false
	}
	entry, _ := payment.LineAt(q.view, q.tenant, l.Entry)
	if q.lines[l.Entry] != nil {
		entry = q.lines[l.Entry].Line
	}
	_, hasEntry := entry.In(m.Format)
	return !hasEntry
}
