package ledger

import (
	"iter"
	"sort"

	"coffer/store"
)

// Line is what one transaction has done to one account.
type Line struct {
	Position
	Fact    *Fact  // as BookedAt gives it
	Net     Amount // credits less debits; never 0
	Balance Amount // credits less debits, of this line and all before it
}

// Through returns the debits and credits of an account with a value date up to a day. It reads sums
// of later days, never lines. What version 1 has erased counts as older than all days.
// Like Lines and BalanceAt it needs lines to be Ready.
func (a *Account) Through(r store.Reader, day Day) (debits, credits Amount) {
	debits = a.Debits
	credits = a.Credits
	for d := range a.daysFrom(r, day+1) {
		debits -= d.Debits
		credits -= d.Credits
	}
	return debits, credits
}

// Sums are the lines of an account before a period and within it.
type Sums struct {
	Opening         Amount // credits less debits
	Debits, Credits Amount
}

// Sums adds up the days from one to another as they stood when the chain had a height, so that a
// long report can read many views and still balance. It reads the account's entries above that height.
func (a *Account) Sums(r store.Reader, from, to Day, height uint64) Sums {
	s := a.sumsNow(r, from, to)
	for day, net := range a.bookedAbove(r, height) {
		if day < from {
			s.Opening -= net
		} else if day <= to {
			s.Debits -= max(-net, 0)
			s.Credits -= max(net, 0)
		}
	}
	return s
}

func (a *Account) sumsNow(r store.Reader, from, to Day) (s Sums) {
	if from == 0 && a.Code == Own { // Version 1 has erased none of its lines, so it opens at zero, and its earlier days need not be read.
		s.Debits, s.Credits = a.Through(r, to)
		return s
	}
	s.Opening = a.Balance()
	for d := range a.daysFrom(r, from) {
		s.Opening -= d.Credits - d.Debits
		if d.Day <= to {
			s.Debits += d.Debits
			s.Credits += d.Credits
		}
	}
	return s
}

// bookedAbove iterates over the value date and the net of the account's entries above a height, newest first.
func (a *Account) bookedAbove(r store.Reader, height uint64) iter.Seq2[Day, Amount] {
	return func(yield func(Day, Amount) bool) {
		for at := a.Last; at > height; {
			f := BookedAt(r, at-1)
			leg := f.legOf(a.ID)
			if !yield(f.Day(r), f.Legs[leg].Net) {
				return
			}
			at = f.row.Link(leg).Account
		}
	}
}

// BalanceAt returns credits less debits of all lines up to a position.
func (a *Account) BalanceAt(r store.Reader, at Position) Amount {
	for line := range a.Lines(r, at, LastDay) {
		return line.Balance - line.Net
	}
	return a.Balance()
}

// Lines iterates over the lines behind a position, up to the end of a day.
func (a *Account) Lines(r store.Reader, after Position, through Day) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		debits, credits := a.Through(r, after.Day-1)
		opening := credits - debits // of the day at hand
		for d := range a.daysFrom(r, after.Day) {
			if d.Day > through || !a.linesOfDay(r, d, opening, after, yield) {
				return
			}
			opening += d.Credits - d.Debits
		}
	}
}

func (a *Account) linesOfDay(r store.Reader, d daySum, opening Amount, after Position, yield func(Line) bool) bool {
	if d.Day > after.Day {
		after.Height = 0
	}
	number := uint64(0)
	if after.Height > 0 {
		number = uint64(sort.Search(int(d.Stretches), func(i int) bool { return a.stretchOf(r, d, uint64(i)).Stretch.Last > after.Height }))
	}
	for ; number < d.Stretches; number++ {
		p := a.stretchOf(r, d, number)
		balance := opening + p.Before
		for _, line := range p.Stretch.lines(r, a.ID) {
			balance += line.Net
			line.Balance = balance
			if line.Net != 0 && line.Height > after.Height && !yield(line) {
				return false
			}
		}
	}
	return true
}

// stretchOf returns a stretch of a day that daysFrom has visited.
func (a *Account) stretchOf(r store.Reader, d daySum, number uint64) placed {
	if s := a.Newest; s.Day == d.Day && number == d.Stretches-1 {
		return placed{Before: d.Credits - d.Debits - (s.Credits - s.Debits), Stretch: s}
	}
	if d.First != 0 && a.Newest.Day == d.Day {
		return placed{Stretch: d.only(a.Newest)}
	}
	if d.First != 0 {
		return placed{Stretch: d.only(Stretch{})}
	}
	p, _ := stretches.Get(r, keyOfStretch(a.ID, d.Day, number))
	return p
}

// daysFrom iterates over the sums of the days with lines from one on. They include the newest stretch.
func (a *Account) daysFrom(r store.Reader, from Day) iter.Seq[daySum] {
	return func(yield func(daySum) bool) {
		from = max(from, 0)
		newest, pending := uint64(a.Newest.Day/blockDays), a.Newest.Lines > 0 && a.Newest.Day >= from
		visit := func(b dayBlock) bool {
			if pending && b.Number == newest {
				b.add(a)
				pending = false
			}
			for _, d := range b.Days {
				if d.Day >= from && !yield(d) {
					return false
				}
			}
			return true
		}
		// A scan begins behind a whole key. Block 0 is January 1970, in which no line is dated.
		for _, b := range dayBlocks.Scan(r, a.ID, store.CursorBefore(store.Uint64(max(from/blockDays-1, 0)))) {
			newestComesFirst := pending && newest < b.Number
			if newestComesFirst && !visit(dayBlock{Number: newest}) {
				return
			}
			if !visit(b) {
				return
			}
		}
		if pending {
			visit(dayBlock{Number: newest})
		}
	}
}
