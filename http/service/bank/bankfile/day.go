package bankfile

import (
	"slices"
	"time"

	"coffer/fsm/payment"
	"coffer/store"
)

// BusinessDay returns the start of the first day from a time on, in UTC, on which banks carry out
// these payouts: no Saturday or Sunday, and with a payout in euros no closing day of TARGET.
// National holidays are left to the bank, which pays on the day after.
func BusinessDay(from store.Time, payouts []Payout) store.Time {
	return BankingDay(from, payouts, nil)
}

// maxWaitDays is for how long a bank's calendar is searched for a day on which TARGET is open too.
const maxWaitDays = 800

// BankingDay is BusinessDay for a bank whose own calendar replaces the weekend. That calendar must have
// an open day. Euros still move only while TARGET is open, unless the bank never works on such a day.
// Instant payouts move on every day.
func BankingDay(from store.Time, payouts []Payout, isClosed func(day time.Time) bool) store.Time {
	if !slices.ContainsFunc(payouts, func(p Payout) bool { return p.Speed != payment.Instant }) && len(payouts) > 0 {
		return from.Day()
	}
	if isClosed == nil {
		isClosed = isWeekend
	}
	first := from.Day().Std()
	for isClosed(first) {
		first = first.AddDate(0, 0, 1)
	}
	if !slices.ContainsFunc(payouts, func(p Payout) bool { return p.Currency == "EUR" }) {
		return store.TimeOf(first)
	}
	for wait := range maxWaitDays {
		day := first.AddDate(0, 0, wait)
		if !isClosed(day) && !isWeekend(day) && !TargetCloses(day) {
			return store.TimeOf(day)
		}
	}
	return store.TimeOf(first)
}

// day is when the bank is to pay. A batch of version 1 has stored none.
func (b *Batch) day() store.Time {
	if b.Date != 0 {
		return b.Date
	}
	return BusinessDay(b.At, b.Payouts)
}

// TargetCloses reports whether a day, given as its start in UTC, is a holiday of TARGET.
func TargetCloses(day time.Time) bool {
	sunday := easter(day.Year())
	return slices.Contains([]string{"01-01", "05-01", "12-25", "12-26"}, day.Format("01-02")) ||
		day.Equal(sunday.AddDate(0, 0, -2)) || day.Equal(sunday.AddDate(0, 0, 1))
}

// easter is Easter Sunday of the Gregorian calendar, by Gauss's rule in Lichtenberg's form.
func easter(year int) time.Time {
	century, cycle := year/100, year%19
	leaps := (3*century + 3) / 4
	seed := (19*cycle + 15 + leaps - (8*century+13)/25) % 30
	fullMoon := 21 + seed - (seed+cycle/11)/29 // as a day of March
	limit := time.Date(year, time.March, fullMoon, 0, 0, 0, 0, time.UTC)
	return limit.AddDate(0, 0, 7-int(limit.Weekday()))
}

func isWeekend(day time.Time) bool {
	return day.Weekday() == time.Saturday || day.Weekday() == time.Sunday
}
