package ledger

import (
	"iter"
	"slices"
	"sort"

	"coffer/store"
)

// Before reports whether a position comes before another.
func (p Position) Before(other Position) bool {
	return p.Day < other.Day || p.Day == other.Day && p.Height < other.Height
}

// LinesBack iterates in reverse order over the account's lines that come before the position before, back to the start of
// the day from. It reads only the entries that it passes, so the cost of reading the newest lines does not depend on the
// length of the account's history.
func (a *Account) LinesBack(r store.Reader, before Position, from Day) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		debits, credits := a.Through(r, before.Day)
		opening := credits - debits
		for d := range a.daysBack(r, before.Day) {
			opening -= d.Credits - d.Debits
			if d.Day < from || !a.linesOfDayBack(r, d, opening, before, yield) {
				return
			}
		}
	}
}

func (a *Account) linesOfDayBack(r store.Reader, d daySum, opening Amount, before Position, yield func(Line) bool) bool {
	count := int(d.Stretches)
	if d.Day == before.Day {
		count = sort.Search(count, func(i int) bool { return a.stretchOf(r, d, uint64(i)).Stretch.First >= before.Height })
	}
	for number := count - 1; number >= 0; number-- {
		p := a.stretchOf(r, d, uint64(number))
		balance := opening + p.Before + p.Stretch.Credits - p.Stretch.Debits
		for line := range p.Stretch.backward(r, a.ID) {
			line.Balance = balance
			balance -= line.Net
			if line.Net != 0 && line.Before(before) && !yield(line) {
				return false
			}
		}
	}
	return true
}

// daysBack iterates in reverse order over the sums of each day on which the account has lines, starting at the day last.
// Like daysFrom, it adds in the account's newest stretch.
func (a *Account) daysBack(r store.Reader, last Day) iter.Seq[daySum] {
	return func(yield func(daySum) bool) {
		newest := uint64(a.Newest.Day / blockDays)
		pending := a.Newest.Lines > 0 && a.Newest.Day <= last
		visit := func(b dayBlock) bool {
			if pending && b.Number == newest {
				b.add(a)
				pending = false
			}
			for _, d := range slices.Backward(b.Days) {
				if d.Day <= last && !yield(d) {
					return false
				}
			}
			return true
		}
		for _, b := range dayBlocks.ScanIn(store.Descending, r, a.ID, store.CursorBefore(store.Uint64(last/blockDays+1))) {
			newestComesFirst := pending && newest > b.Number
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

// JournalBack iterates in reverse order over the positions of a tenant's transactions that come before the position
// before, back to the start of the day from.
func JournalBack(r store.Reader, tenant string, before Position, from Day) iter.Seq[Position] {
	return func(yield func(Position) bool) {
		end := store.CursorBefore(store.PairOf(store.Uint64(before.Day), store.Uint64(before.Height/pageEntries+1)))
		for _, p := range journals.ScanIn(store.Descending, r, store.Text(tenant), end) {
			if p.Day < from {
				return
			}
			for back := range uint64(pageEntries) {
				at := Position{p.Day, (p.Number+1)*pageEntries - 1 - back}
				if p.has(at.Height) && at.Before(before) && !yield(at) {
					return
				}
			}
		}
	}
}
