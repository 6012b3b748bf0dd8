package ledger

import (
	"iter"

	"coffer/store"
)

// DailyBalances iterates over the days of the period [from, to] on which the account has lines, each with the credits less
// the debits at its end. It reads only daily sums, and so needs no archive. Like Through, it requires Ready.
func (a *Account) DailyBalances(r store.Reader, from, to Day) iter.Seq2[Day, Amount] {
	return func(yield func(Day, Amount) bool) {
		debits, credits := a.Through(r, from-1)
		balance := credits - debits
		for d := range a.daysFrom(r, from) {
			balance += d.Credits - d.Debits
			if d.Day > to || !yield(d.Day, balance) {
				return
			}
		}
	}
}
