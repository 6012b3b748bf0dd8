package bankimport

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// Two statements that share a balance usually state the same bookings. But an account can also
// return to an earlier balance, as when a customer pays in, withdraws, and pays in again. This file
// tells the two cases apart by the numbers of the statements, and by those that lie between them.

// series is the statements of one account and currency in one format. A bank numbers each series on its own.
type series struct{ account, currency, format string }

func seriesOf(b *payment.Statement) series { return series{b.Account, b.Currency, b.Format} }

// succession says how the stored statements and those of the file follow each other.
type succession struct {
	// positions has the numbered statements by their source.
	positions map[uint64]position
	numbers   map[numberOfDay]bool
	closings  map[closingBalance][]*payment.Statement
}

// position is the place of a statement in a run. Within a run the numbers rise, and each statement
// opens with the closing balance of the one before it.
type position struct {
	run           uint64 // the source of the run's first statement
	index         int    // from 0; a statement that the bank issues again under its number keeps it
	entriesBefore int64  // in the earlier statements of the run
}

type numberOfDay struct {
	series
	day    payment.Day
	number uint64
}

type closingBalance struct {
	series
	day    payment.Day
	amount ledger.Amount
}

func newSuccession(all []payment.Statement) *succession {
	c := &succession{positions: map[uint64]position{}, numbers: map[numberOfDay]bool{}, closings: map[closingBalance][]*payment.Statement{}}
	var numbered []*payment.Statement
	for i := range all {
		b := &all[i]
		if b.Opening.Day == 0 {
			continue
		}
		closing := closingBalance{seriesOf(b), b.Closing.Day, b.Closing.Amount}
		c.closings[closing] = append(c.closings[closing], b)
		c.numbers[numberOfDay{seriesOf(b), b.Closing.Day, b.Number()}] = true
		if b.Number() != 0 && !b.Reissued {
			numbered = append(numbered, b)
		}
	}
	slices.SortStableFunc(numbered, compareNumbers)
	latest := map[series]*payment.Statement{}
	for _, b := range numbered {
		c.positions[b.Source] = c.positionAfter(latest[seriesOf(b)], b)
		latest[seriesOf(b)] = b
	}
	return c
}

// positionAfter returns the position of a statement. Previous is the one before it in its series, or nil.
func (c *succession) positionAfter(previous, b *payment.Statement) position {
	firstOfRun := position{run: b.Source}
	if previous == nil {
		return firstOfRun
	}
	before := c.positions[previous.Source]
	hasSameNumber := compareNumbers(previous, b) == 0
	continues := b.Opening.Amount == previous.Closing.Amount && b.FirstDay() >= previous.Closing.Day
	switch {
	case hasSameNumber && haveSameBalances(previous, b):
		return before
	case !hasSameNumber && continues:
		return position{before.run, before.index + 1, before.entriesBefore + previous.Entries}
	}
	return firstOfRun
}

// compareNumbers orders statements as the bank has issued them. The day comes first, because many
// banks start their numbers again each day or each year.
func compareNumbers(a, b *payment.Statement) int {
	return cmp.Or(cmp.Compare(a.Closing.Day, b.Closing.Day), cmp.Compare(a.Number(), b.Number()), cmp.Compare(pageOf(a), pageOf(b)))
}

func pageOf(b *payment.Statement) uint64 {
	_, text, _ := strings.Cut(b.Sequence, "/")
	page, _ := strconv.ParseUint(text, 10, 64) // A first page may have no number.
	return max(page, 1)
}

func haveSameBalances(a, b *payment.Statement) bool {
	return a.Opening.Amount == b.Opening.Amount && a.Closing.Amount == b.Closing.Amount
}

// positionsInRun returns the positions of the source and of another statement, and whether they are two places of one run.
func (s *source) positionsInRun(other uint64) (own, theirs position, sharesRun bool) {
	positions := s.succession().positions
	own, hasOwn := positions[s.id]
	theirs, hasTheirs := positions[other]
	// A statement that was stored before version 6 lacks the mark Reissued, so only its file says that it is a copy.
	isOriginal := !s.Copy && !s.Correction
	return own, theirs, isOriginal && hasOwn && hasTheirs && own.run == theirs.run && own.index != theirs.index
}

// isInRunWith reports whether the statements prove that the source and another statement share no
// booking: the balances lead from one to the other without a break, under rising numbers.
func (s *source) isInRunWith(other *payment.Statement) bool {
	own, theirs, sharesRun := s.positionsInRun(other.Source)
	if !sharesRun {
		return false
	}
	// The later one may be a summary that states the earlier one again, with all that lay between them.
	if own.index < theirs.index {
		return other.Entries < theirs.entriesBefore-own.entriesBefore
	}
	return int64(len(s.Entries)) < own.entriesBefore-theirs.entriesBefore || !s.hasBothDirections
}

// mayBeAnotherBooking reports whether an item may be new money, although a statement of the same day
// shares a balance with the source and has a line that looks like the item. Nothing proves either, so a person decides.
func (s *source) mayBeAnotherBooking(it *item, l *stored, m payment.Mention) bool {
	hasNoReference := len(l.References) == 0 || it.hasNoReference()
	sharesReference := !hasNoReference && !otherReference(it, l)
	if sharesReference || it.sharesUETR(l) || s.Correction || s.relate(m) != overlaps {
		return false
	}
	earlier, later := s.chain[m.Source], s.chain[s.id]
	if earlier.Closing.Day != later.Closing.Day {
		return false
	}
	if compareNumbers(earlier, later) > 0 {
		earlier, later = later, earlier
	}
	hasSameNumber := earlier.Sequence != "" && earlier.Sequence == later.Sequence
	switch {
	case s.succession().leadsBack(earlier, later):
		return true
	case hasSameNumber:
		return false
	case later.Interim: // Most banks repeat the whole day in each report, and its final statement brings what a report has lost.
		return !hasNoReference && haveSameBalances(earlier, later) && s.succession().lacksOneBetween(earlier, later)
	case s.succession().lacksOneBetween(earlier, later):
		return true
	}
	// The id of a payout says more than a reference, and a doubt about its debit would raise an alarm.
	return !hasNoReference && !it.debitsPayout()
}

// mayRepeatZeroSum reports whether the source may be the statement of a mention again, although it opens with
// that one's closing balance. Two statements whose entries add up to nothing fit behind each other either way.
func (s *source) mayRepeatZeroSum(m payment.Mention) bool {
	if s.relate(m) != disjoint {
		return false
	}
	earlier, later := s.chain[m.Source], s.chain[s.id]
	addsUpToNothing := later.Opening.Amount == later.Closing.Amount
	if !addsUpToNothing || !haveSameBalances(earlier, later) || earlier.Closing.Day != later.Closing.Day {
		return false
	}
	if compareNumbers(earlier, later) > 0 {
		earlier, later = later, earlier
	}
	_, _, sharesRun := s.positionsInRun(m.Source)
	return !sharesRun || s.succession().lacksOneBetween(earlier, later)
}

// leadsBack reports whether a third statement of the day may lie between two, and closes with the
// balance with which the later one opens.
func (c *succession) leadsBack(earlier, later *payment.Statement) bool {
	candidates := c.closings[closingBalance{seriesOf(later), later.Closing.Day, later.Opening.Amount}]
	return slices.ContainsFunc(candidates, func(b *payment.Statement) bool {
		mayLieBetween := compareNumbers(earlier, b) <= 0 && compareNumbers(b, later) <= 0
		return mayLieBetween && !haveSameBalances(b, earlier) && !haveSameBalances(b, later)
	})
}

// lacksOneBetween reports whether the statement right before the later one is not the earlier one, and has not been imported.
func (c *succession) lacksOneBetween(earlier, later *payment.Statement) bool {
	leavesRoom := earlier.Number() != 0 && later.Number() > earlier.Number()+1
	return leavesRoom && !c.numbers[numberOfDay{seriesOf(later), later.Closing.Day, later.Number() - 1}]
}
