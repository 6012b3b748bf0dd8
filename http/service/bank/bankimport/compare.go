package bankimport

import (
	"cmp"
	"slices"
	"time"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// A rule pairs items with stored lines of the same amount. Each line is paired once in a statement,
// so two payments that are alike in all are told apart by their occurrence.
type rule struct {
	// item and line give keys, of which one must be equal. They only make the search quick.
	item func(*source, *item) []key
	line func(*stored) []key
	// holds decides among those whose keys are equal, and that nothing tells apart.
	holds  func(*source, *item, *stored) bool
	doubts bool // the pair is left to a person
	// ofOtherFormats confines the rule to the lines that the source's format has not stated.
	ofOtherFormats bool
}

type key struct {
	reference string
	hash      uint64
}

// sameDay are the rules for lines of the item's day, the strongest evidence first. A reference
// alone proves nothing, because banks use one for several bookings.
var sameDay = []rule{
	{item: itemReferences(func(it *item) uint64 { return it.text }), line: lineReferences((*stored).texts), holds: always},
	{item: itemHash(func(_ *source, it *item) uint64 { return it.uetr }), line: lineHashes(func(l *stored) []uint64 { return []uint64{l.UETR} }),
		holds: func(_ *source, it *item, _ *stored) bool { return it.uetr != 0 }},
	{item: itemHash(func(s *source, it *item) uint64 { return s.id + it.text }), line: lineHashes((*stored).places), holds: always},
	{item: itemReferences(func(it *item) uint64 { return it.names }), line: lineReferences((*stored).names), holds: notNoticed},
	{item: itemReferences(func(*item) uint64 { return 0 }), line: lineReferences(none), holds: notNoticed},
	// Without references, day, amount, text and occurrence decide.
	{item: itemHash(func(_ *source, it *item) uint64 { return it.text }), line: lineHashes((*stored).texts),
		holds: func(s *source, it *item, l *stored) bool {
			if !notNoticed(s, it, l) || l.dismissed {
				return false
			}
			if !otherReference(it, l) {
				return true
			}
			m, known := l.In(string(s.Format))
			return known && s.relate(m) == overlaps
		}},
	// Another format words the text differently, but names the same customer or payout.
	{item: itemHash(func(_ *source, it *item) uint64 { return it.names }), line: lineHashes((*stored).names), ofOtherFormats: true,
		holds: func(s *source, it *item, l *stored) bool {
			if it.names == 0 || l.dismissed {
				return false
			}
			return !otherReference(it, l) || s.payoutIdentifies(it, l)
		}},
	// One file has only the sum of a batch, and the other its parts.
	{item: itemHash(nothing), line: lineHashes(none), ofOtherFormats: true, holds: func(_ *source, it *item, l *stored) bool {
		bothAreBatches := it.part == nil && it.entry.Batch && l.Batch
		return bothAreBatches && it.split() != (l.Parts > 0) && !otherReference(it, l)
	}},
}

// otherDays are the rules for lines that have the item's reference or UETR, and another day or none.
// Within one format another day is another booking, as with a standing order.
var otherDays = []rule{
	{item: itemHash(nothing), line: lineHashes(none), holds: func(s *source, it *item, l *stored) bool {
		m, known := l.In(string(s.Format))
		mayDateLine := l.Undated && it.day <= l.Day
		lacksDay := it.day == 0 || mayDateLine
		formatHadThisDay := known && m.Day == it.day && l.Day != it.day
		sameUETR := it.uetr != 0 && it.uetr == l.UETR
		otherFormatHasValueDay := !known && sameValueDay(it, l)
		return lacksDay || formatHadThisDay || sameUETR || otherFormatHasValueDay
	}},
}

// nearDays are the rules for the lines of near days that only other formats have stated.
var nearDays = []rule{
	{item: itemReferences(func(*item) uint64 { return 0 }), line: lineReferences(none),
		holds: func(_ *source, it *item, l *stored) bool { return sameValueDay(it, l) }},
}

func sameValueDay(it *item, l *stored) bool {
	return l.ValueDay != 0 && l.ValueDay == payment.Day(it.entry.ValueDay)
}

// The rules of doubt are tried when all others have been.
var (
	doubtSameDay = []rule{
		{item: itemHash(func(_ *source, it *item) uint64 { return it.text }), line: lineHashes((*stored).texts), holds: always, doubts: true},
		{item: itemReferences(func(*item) uint64 { return 0 }), line: lineReferences(none), holds: always, doubts: true},
		{item: itemHash(func(_ *source, it *item) uint64 { return it.names }), line: lineHashes((*stored).names), doubts: true,
			holds: func(s *source, it *item, l *stored) bool {
				isNamedOutsideNotice := it.names != 0 && s.Format != statement.Camt054
				return !s.knows(l) || isNamedOutsideNotice
			}},
		{item: itemHash(nothing), line: lineHashes(none), doubts: true, ofOtherFormats: true, holds: always},
	}
	doubtOtherDays = []rule{{item: itemHash(nothing), line: lineHashes(none), holds: always, doubts: true}}
	doubtNearDays  = []rule{
		{item: itemReferences(func(*item) uint64 { return 0 }), line: lineReferences(none), holds: always, doubts: true},
		{item: itemHash(func(_ *source, it *item) uint64 { return cmp.Or(it.names, it.text) }), doubts: true,
			line: lineHashes(func(l *stored) []uint64 { return append(l.texts(), l.Names) }),
			holds: func(_ *source, it *item, l *stored) bool {
				hasNamesOrText := cmp.Or(it.names, it.text) != 0
				lacksDay := it.day == 0 || l.Undated
				if !hasNamesOrText {
					return false
				}
				return !otherReference(it, l) || lacksDay || mayBeBookedLater(it, l)
			}},
		{item: itemHash(nothing), line: lineHashes(none), doubts: true,
			holds: func(_ *source, it *item, l *stored) bool { return sameValueDay(it, l) && !differ(it.party, l.Party) }},
		{item: itemHash(nothing), line: lineHashes(none), doubts: true,
			holds: func(s *source, it *item, l *stored) bool {
				return differ(it.names, l.Names) && s.mayBeOneReturn(it, l) && !s.hasFinalStatement(l)
			}},
	}
)

// mayBeBookedLater reports whether an item and a line with other days and references may still be one
// payment, which the bank has announced when it came and has booked on a later business day.
func mayBeBookedLater(it *item, l *stored) bool {
	const longWeekend = 3 // days from a Saturday to the Tuesday
	earlier, later := min(it.day, l.Day), max(it.day, l.Day)
	switch {
	case sameValueDay(it, l), l.ValueDay == it.day, payment.Day(it.entry.ValueDay) == l.Day:
		return true
	case it.detail().EndToEnd != "" && slices.Contains(l.texts(), it.text):
		return true
	}
	weekday := earlier.Time().Weekday()
	cameOnWeekend := weekday == time.Saturday || weekday == time.Sunday
	return cameOnWeekend && later <= earlier.Plus(longWeekend)
}

// apart reports whether an item and a line cannot be the same booking.
func (s *source) apart(it *item, l *stored) bool {
	m, known := l.In(string(s.Format))
	eitherIsCopy := s.paper == copyPaper || m.Paper == copyPaper
	// An earlier release may have overlooked the id of the payout in the same text, and stored the line under a reference.
	hasUnreadPayout := known && m.Text == it.text && it.entry.Former == nil && it.namesPayout()
	switch {
	case differ(it.uetr, l.UETR):
		return true
	case differ(it.names, l.Names) && !s.mayBeOneReturn(it, l) && !hasUnreadPayout:
		return true
	case s.oneUndoesReturn(it, l):
		return true
	case it.isEntryAgainstPart(l):
		return true
	case !known:
		return false
	case differ(m.Day, it.day), s.isOtherPage(m):
		return true
	case !renamed(it, l) || it.sharesUETR(l) || s.relate(m) == overlaps || s.mayRepeatZeroSum(m):
		return false
	case eitherIsCopy && m.Source != s.id:
		return false // a copy may have references of its own
	case s.isBAI2() && m.Source != s.id:
		// A day has one final file. A second one may be its unmarked interim report or correction.
		return s.relate(m) == disjoint
	}
	// The column of references in an export may hold mere row numbers.
	return s.Format != statement.CSV || it.text != m.Text || it.day == 0 || m.Day == 0
}

// mayBeOneReturn reports whether two credits of different formats may be one return, although they name
// different things: one file gives the payout, and the other only its memo, which names a customer.
func (s *source) mayBeOneReturn(it *item, l *stored) bool {
	switch {
	case it.amount() < 0, s.knows(l):
		return false
	case it.namesPayout() && l.waits != nil && l.waits.Reason == payment.NoReturn:
		return false // these are two payouts
	case it.reversal() && l.Reversal:
		best, other := it.references()
		return slices.Contains(l.References, best) || slices.Contains(l.References, other)
	}
	return it.reversal() || l.Reversal
}

// oneUndoesReturn reports whether of two debits of a payout one has paid it, and the other takes its return
// back. They may be alike in all else. Only a camt is trusted to mark every reversal.
func (s *source) oneUndoesReturn(it *item, l *stored) bool {
	switch {
	case !it.debitsPayout(), it.reversal() == l.Reversal:
		return false
	case it.reversal():
		return l.waits == nil && l.Names != 0 // a line that waits may be this reversal, unmarked
	}
	m, known := l.In(string(s.Format))
	statedHere := known && m.Source == s.id
	return s.isCamt() && !statedHere
}

// payoutIdentifies reports whether an item and a line of one day are one booking because they name one payout,
// whatever their references. A bank can debit a payout twice, so for a debit a final statement must
// show that it has not.
func (s *source) payoutIdentifies(it *item, l *stored) bool {
	if !it.namesPayout() {
		return false
	}
	isReturn := it.amount() > 0
	return isReturn || s.hasFinalStatement(l)
}

func (it *item) namesPayout() bool  { return it.named != nil && it.named.payout != "" }
func (it *item) debitsPayout() bool { return it.namesPayout() && it.amount() < 0 }

func (s *source) isCamt() bool {
	return s.Format == statement.Camt052 || s.Format == statement.Camt053 || s.Format == statement.Camt054
}

func (s *source) isBAI2() bool {
	return s.Format == statement.BAI2 || s.Format == statement.BAI2SameDay
}

// renamed reports whether both have references, and that the item's best is none of the line's. The
// item may add a reference of its own to the one of its entry.
func renamed(it *item, l *stored) bool {
	best, other := it.references()
	return best != "" && len(l.References) > 0 && !slices.Contains(l.References, best) && other != l.References[0]
}

// isEntryAgainstPart reports whether one of the two is an entry with parts, and the other a part.
func (it *item) isEntryAgainstPart(l *stored) bool {
	itemIsTheEntry := it.split() && l.Entry != 0
	lineIsTheEntry := it.part != nil && l.Parts > 0
	return itemIsTheEntry || lineIsTheEntry
}

func (it *item) sharesUETR(l *stored) bool { return it.uetr != 0 && it.uetr == l.UETR }

// unsure reports whether an item and a line may be the same booking, but that no rule may conclude it.
func (s *source) unsure(it *item, l *stored) bool {
	m, known := l.In(string(s.Format))
	statedHere := known && m.Source == s.id
	otherParty := differ(it.party, l.Party) || differ(it.names, l.Names)
	batchAgainstNamedLine := it.part == nil && it.entry.Batch && l.Names != 0 && l.Parts == 0
	namedItemAgainstBatch := l.Batch && it.names != 0 && !it.split()
	switch {
	case statedHere, it.sharesUETR(l) && !known:
		return false
	case otherParty, known && s.relate(m) == disjoint, known && s.mayBeAnotherBooking(it, l, m):
		return true
	// A credit, its recall and the undoing of that on one day leave two statements with equal balances.
	case known && it.reversal() != l.Reversal && otherReference(it, l):
		return true
	// A batch may be the sum under its first payer's text, or a single payment of the same amount.
	case batchAgainstNamedLine, namedItemAgainstBatch:
		return true
	}
	// One notice has a part and the other an entry, and only the reference of a whole run joins them.
	best, _ := it.references()
	bothAreNotices := known && s.Format == statement.Camt054 && m == l.Mentions[0]
	onlyOneIsPart := (it.part != nil) != (l.Entry != 0)
	if !bothAreNotices || !onlyOneIsPart || it.uetr != 0 {
		return false
	}
	itemHasOnlyRunReference := it.part != nil && best == payment.PlainReference(it.entry.Reference)
	lineHasOnlyRunReference := l.Entry != 0 && len(l.References) < 2
	return itemHasOnlyRunReference || lineHasOnlyRunReference
}

func differ[T uint64 | payment.Day](a, b T) bool { return a != 0 && b != 0 && a != b }

// knows reports whether a file of the source's format has stated a line.
func (s *source) knows(l *stored) bool {
	_, known := l.In(string(s.Format))
	return known
}

// notNoticed is false for a line that another notice has stated. A bank gives notice of a booking
// once, so a second one that only looks alike may be other money.
func notNoticed(s *source, _ *item, l *stored) bool {
	m, known := l.In(string(s.Format))
	return s.Format != statement.Camt054 || !known || m.Source == s.id
}

// otherReference reports whether both have references, and none in common.
func otherReference(it *item, l *stored) bool {
	best, other := it.references()
	return best != "" && len(l.References) > 0 && !slices.Contains(l.References, best) && !slices.Contains(l.References, other)
}

func always(*source, *item, *stored) bool { return true }
func nothing(*source, *item) uint64       { return 0 }
func none(*stored) []uint64               { return []uint64{0} }

func itemHash(hash func(*source, *item) uint64) func(*source, *item) []key {
	return func(s *source, it *item) []key { return []key{{hash: hash(s, it)}} }
}

func itemReferences(hash func(*item) uint64) func(*source, *item) []key {
	return func(_ *source, it *item) []key {
		best, other := it.references()
		return slices.DeleteFunc([]key{{best, hash(it)}, {other, hash(it)}}, func(k key) bool { return k.reference == "" })
	}
}

func lineHashes(hashes func(*stored) []uint64) func(*stored) []key {
	return func(l *stored) (keys []key) {
		for _, hash := range hashes(l) {
			keys = append(keys, key{hash: hash})
		}
		return keys
	}
}

func lineReferences(hashes func(*stored) []uint64) func(*stored) []key {
	return func(l *stored) (keys []key) {
		for _, reference := range l.References {
			for _, hash := range hashes(l) {
				keys = append(keys, key{reference, hash})
			}
		}
		return keys
	}
}
