package bankimport

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// achTiming is when a bank debits a file. Most banks do so on the day on which it is due, but one that wants its files
// prefunded debits them as soon as it has them.
type achTiming int

const (
	timingUnknown achTiming = iota
	debitsWhenDue
	debitsEarly
)

// learnTiming looks at the last few files that have a debit. One early debit among them makes the bank one that debits early.
func (a *achSums) learnTiming() achTiming {
	const enough, maxBatches = 5, 200
	timing, debited, read := timingUnknown, 0, 0
	for b := range payment.Batches(a.view, a.tenant) {
		read++
		if debited == enough || read > maxBatches {
			break
		}
		day, due := a.debitDayOf(&b), payment.DayOf(b.Date)
		if day == 0 {
			continue
		}
		if day < due {
			return debitsEarly
		}
		timing = debitsWhenDue
		debited++
	}
	return timing
}

// debitDayOf returns the day of a file's debit. It is zero if the file has none, or if that cannot have come early.
func (a *achSums) debitDayOf(b *payment.Batch) payment.Day {
	if b.ACH.Created == 0 || payment.DayOf(b.ACH.Created) >= payment.DayOf(b.Date) {
		return 0
	}
	for _, p := range payment.InBatch(a.view, a.tenant, b.Number) {
		if p.Out.ACH.Group.SameDay {
			continue
		}
		l, isStated := payment.LineOf(a.view, a.tenant, p.External)
		if isStated && l.Amount < 0 && !l.Undated {
			return l.Day
		}
		return a.tried.debited[p.ID]
	}
	return 0
}

// daySpan is the days from first through last.
type daySpan struct{ first, last payment.Day }

// statedDays returns the latest days that the statements cover without a gap.
func (a *achSums) statedDays() (days daySpan) {
	all := slices.Concat(payment.Statements(a.view, a.tenant), a.tried.statements)
	all = slices.DeleteFunc(all, func(s payment.Statement) bool { return s.Interim || s.Currency != dollars })
	for i := range all {
		days.first = min(all[i].FirstDay(), cmp.Or(days.first, all[i].FirstDay()))
		days.last = max(days.last, all[i].Closing.Day)
	}
	for _, gap := range payment.Gaps(all) {
		days.first = max(days.first, gap.Before.FirstDay())
	}
	return days
}

// achCalendar says what the days of files and statements prove about a way. Few debits need that, so it reads the state
// only when asked.
type achCalendar struct {
	netting   func() achNetting
	timing    func() achTiming
	stated    func() daySpan
	lastDebit payment.Day // of those that are being matched
	// batches are the recent files, with or without a debit, and awaited are those that may still lack one.
	batches func() []payment.Batch
	awaited []*achFile
}

// weigh drops or doubts the early ways of a debit, unless the bank is known to debit early.
//
// At a bank that debits files when they are due, tomorrow's file is no rival of today's. Otherwise a firm that pays the same
// sum on every day would always have one file more than debits.
//
// An early debit may also be the second debit of an earlier file, or that of a larger file less returns that are not imported
// yet. It then waits for the statement of the day on which its payouts are due, because their real debit would be there.
func (c *achCalendar) weigh(kind achKind, ways []*achWay) []*achWay {
	isEarly := func(w *achWay) bool { return w.due > kind.day }
	if !slices.ContainsFunc(ways, isEarly) || c.timing() == debitsEarly {
		return ways
	}
	isOnTheDay := func(w *achWay) bool { return w.due == kind.day && !w.isUnproven }
	if c.timing() == debitsWhenDue && slices.ContainsFunc(ways, func(w *achWay) bool { return isOnTheDay(w) && !w.isTaken() }) {
		return slices.DeleteFunc(ways, isEarly)
	}
	if c.mayBeOfDueFile(kind) {
		for _, w := range ways {
			w.isUnproven = w.isUnproven || isEarly(w) && w.due > c.lastKnownDay()
		}
	}
	return ways
}

// lastKnownDay is the last day of which a statement is imported. Some statements have no balances, so their debits count too.
func (c *achCalendar) lastKnownDay() payment.Day { return max(c.lastDebit, c.stated().last) }

// hasAllLines reports whether the statements cover every day on which the bank would debit the payouts of a way, or credit
// its returns. For a way with returns they must reach one day further, so that the files of that day are there too.
func (c *achCalendar) hasAllLines(w *achWay) bool {
	last := w.due
	if w.returned != 0 {
		last = max(w.due, w.returned).Plus(1)
	}
	return c.stated().first <= w.created && last <= c.stated().last
}

// mayBeOfDueFile reports whether a file that is due by the day of a debit could explain it.
func (c *achCalendar) mayBeOfDueFile(kind achKind) bool {
	for _, f := range c.awaited {
		if f.whole.due <= kind.day && f.whole.mayBeDebitedOn(kind.day) && f.whole.sum >= kind.amount {
			return true
		}
	}
	return slices.ContainsFunc(c.batches(), func(b payment.Batch) bool {
		return payment.DayOf(b.Date) <= kind.day && hasSum(&b.ACH, kind.amount)
	})
}

// hasSum reports whether a file or one of its inner batches adds up to an amount.
func hasSum(f *payment.ACHFile, amount ledger.Amount) bool {
	var total ledger.Amount
	for _, sum := range f.Sums {
		if sum.Amount == amount {
			return true
		}
		total += sum.Amount
	}
	return total == amount
}
