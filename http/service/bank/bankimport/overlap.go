package bankimport

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// copyPaper is the paper of every message without balances that the bank marks as a copy. It stays
// with the message's lines, because the original may come later. No hash equals it: those are odd.
const copyPaper = 2

// place notes what tells a statement's bookings from those of others in its format: its page, and
// its balances between days.
func (s *source) place(h hasher) {
	if number, page, paged := strings.Cut(s.Sequence, "/"); paged || number != "" {
		id := s.ID
		if s.Format == statement.MT940 { // each page may have an id of its own
			id = ""
		}
		s.page, _ = strconv.ParseUint(page, 10, 64) // a first page may have no number
		s.paper = h.of(fmt.Sprintln(s.Format, id, number))
		s.page = max(s.page, 1)
	}
	if s.Opening == nil || s.Closing == nil {
		if s.Copy {
			s.paper = copyPaper
			s.page = max(s.page, 1)
		}
		return
	}
	sums := map[statement.Day]int64{}
	for i := range s.Entries {
		sums[cmp.Or(s.Entries[i].Day, s.Entries[i].ValueDay)] += s.Entries[i].Amount
		if (s.Entries[i].Amount < 0) != (s.Entries[0].Amount < 0) {
			s.hasBothDirections = true
		}
	}
	balance, days := s.Opening.Amount, slices.Sorted(maps.Keys(sums))
	s.days = map[ledger.Amount]bool{}
	for _, day := range days[:max(len(days)-1, 0)] {
		balance += sums[day]
		s.days[ledger.Amount(balance)] = true
	}
}

// hasFinalStatement reports whether the source, or a file that has stated a line, is a final statement
// with both balances. Such a file leaves out no booking of the time that it covers.
func (s *source) hasFinalStatement(l *stored) bool {
	return s.isFinal(s.id) || slices.ContainsFunc(l.Mentions, func(m payment.Mention) bool { return s.isFinal(m.Source) })
}

func (s *source) isFinal(id uint64) bool {
	b := s.chain[id]
	return b != nil && b.Opening.Day != 0 && !b.Interim
}

func (s *source) hasBalances() bool { return s.Opening != nil && s.Closing != nil }

// coversOtherDays reports whether the source and a file that has stated a line are final statements
// of which one ends before the other begins. They share no booking then, whatever their formats.
func (s *source) coversOtherDays(l *stored) bool {
	own := s.chain[s.id]
	if own == nil || own.Interim {
		return false
	}
	return slices.ContainsFunc(l.Mentions, func(m payment.Mention) bool {
		other := s.chain[m.Source]
		if other == nil || other.Interim || other.Closing.Day == own.Closing.Day {
			return false
		}
		balanceHasMoved := own.Closing.Amount != other.Closing.Amount
		if other.Closing.Day < own.Closing.Day {
			itemsComeLater := s.firstDay > other.Closing.Day && balanceHasMoved
			return itemsComeLater || follows(own, other)
		}
		lineComesLater := m.Day > own.Closing.Day && balanceHasMoved
		return lineComesLater || follows(other, own)
	})
}

// follows reports whether a statement opens with the closing balance of an earlier one.
func follows(later, earlier *payment.Statement) bool {
	return later.Opening.Day >= earlier.Closing.Day && later.Opening.Amount == earlier.Closing.Amount
}

// reissues reports whether the source begins where the statement of a mention in its format begins,
// so that it states the same time again.
func (s *source) reissues(m payment.Mention) bool {
	if s.relate(m) == unknown {
		return false
	}
	own := s.chain[s.id]
	other := s.chain[m.Source]
	sameNumber := own.Sequence != "" && own.Sequence == other.Sequence
	followsOther := other.Closing.Amount == own.Opening.Amount
	precedesOther := own.Closing.Amount == other.Opening.Amount
	switch {
	case own.Opening.Amount != other.Opening.Amount:
		return false
	case followsOther, precedesOther: // one of them adds up to nothing
		return sameNumber && own.Opening.Day == other.Opening.Day
	}
	return !s.isInRunWith(other)
}

// relation is what the balances say of two statements in one format that have a day in common.
type relation int

const (
	unknown  relation = iota // one of them lacks a balance
	overlaps                 // they have the same bookings on that day, as far as both go
	disjoint                 // they seem to have none in common
)

// relate compares the source with the statement of a mention in its format.
func (s *source) relate(m payment.Mention) relation {
	own, other := s.chain[s.id], s.chain[m.Source]
	if own == nil || other == nil {
		return unknown
	}
	if own.Opening.Day == 0 || other.Opening.Day == 0 {
		return unknown
	}
	sameBalances := own.Opening == other.Opening && own.Closing == other.Closing
	repeatsOther := sameBalances && own.Sequence == other.Sequence
	correctsOther := own.Opening == other.Opening && own.Sequence != "" && own.Sequence == other.Sequence
	if own == other || repeatsOther || correctsOther {
		return overlaps
	}
	followsOther := other.Closing.Amount == own.Opening.Amount
	precedesOther := own.Closing.Amount == other.Opening.Amount
	adjoinsOther := followsOther || precedesOther
	if own.Closing.Day == other.Closing.Day && adjoinsOther {
		return disjoint // one follows the other, even if its entries add up to nothing
	}
	opensAlike := own.Opening.Amount == other.Opening.Amount
	closesAlike := own.Closing.Amount == other.Closing.Amount
	otherOpensWithin := s.days[other.Opening.Amount]
	otherClosesWithin := s.days[other.Closing.Amount]
	otherEncloses := other.Opening.Day < own.Opening.Day && other.Closing.Day > own.Closing.Day
	sharesBalance := opensAlike || closesAlike || otherOpensWithin || otherClosesWithin
	seemsToOverlap := sharesBalance || otherEncloses
	if seemsToOverlap && !s.isInRunWith(other) {
		return overlaps
	}
	return disjoint
}

// isOtherPage reports whether a mention comes from another page of the source's own statement.
func (s *source) isOtherPage(m payment.Mention) bool {
	return m.Paper != 0 && m.Paper == s.paper && m.Page != s.page
}
