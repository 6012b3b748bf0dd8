package ledger

import (
	"iter"
	"sort"

	"coffer/store"
)

// Line is an account line: the net effect of one transaction on one account.
type Line struct {
	Position
	Fact    *Fact  // the transaction's entry, as BookedAt returns it
	Net     Amount // credits less debits; never 0
	Balance Amount // credits less debits, of this line and all before it
}

// Through returns the total debits and credits of the account with a value date on or before day. It subtracts the daily
// sums of later days from the account's totals, so it reads no lines. Entries that version 1 has erased are in no daily
// sum, and so count as older than every day. Like Lines and BalanceAt, it requires Ready.
func (a *Account) Through(r store.Reader, day Day) (debits, credits Amount) {
	debits = a.Debits
	credits = a.Credits
	for d := range a.daysFrom(r, day+1) {
		debits -= d.Debits
		credits -= d.Credits
	}
	return debits, credits
}

// Sums holds an account's opening balance for a period, and its total debits and credits within the period.
type Sums struct {
	Opening         Amount // credits less debits
	Debits, Credits Amount
}

// Sums returns the account's sums for the period [from, to], as they were when the chain had the given height. A long
// report can therefore read from many successive views and still balance. Sums reads each of the account's entries above
// that height, in order to subtract it.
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
	// Version 1 cannot have erased a line of a named account. The opening balance is therefore zero, and the days up to
	// the end of the period need not be read.
	if from == 0 && a.Code == Own {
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

// bookedAbove iterates over the account's entries above the given height, newest first. For each entry it yields the
// value date, and the credits less the debits on this account.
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

// Lines iterates in order over the account's lines that come after the position after, up to the end of the day through.
func (a *Account) Lines(r store.Reader, after Position, through Day) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		debits, credits := a.Through(r, after.Day-1)
		opening := credits - debits // the opening balance of the day being visited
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

// stretchOf returns the stretch with the given number within a day. The sums d must come from daysFrom or daysBack, which
// include the account's newest stretch.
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

// daysFrom iterates over the sums of each day on which the account has lines, starting at the day from. It adds in the
// account's newest stretch, which the stored sums do not include yet.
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
		// A scan starts after its cursor, so pass the previous block. Block 0 is always skipped, which is safe because it
		// covers the start of 1970, and no line is dated then.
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
