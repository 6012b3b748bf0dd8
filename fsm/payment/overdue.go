package payment

import (
	"cmp"
	"iter"

	"coffer/fsm/settings"
	"coffer/store"
)

// Overdue is why a payout is listed among the money that waits for a person.
const Overdue = "overdue"

// minOverdueDays is how long a payout is awaited while no statement comes. It spans the longest weekend.
const minOverdueDays = 5

// OverduePayouts iterates over the payouts that the bank should have debited by a time, the oldest first. They are overdue
// once a final statement closes more than settings.StatementDays after their day of execution, or that many days
// have passed. Payouts in doubt are left out. It reads no payout that is too young to be overdue.
func OverduePayouts(r store.Reader, tenant string, now store.Time) iter.Seq[Payment] {
	return func(yield func(Payment) bool) {
		days := int(cmp.Or(settings.StatementDays.Of(r), minOverdueDays))
		byClock := DayOf(now).Plus(-max(days, minOverdueDays))
		latest := max(byClock, lastClosingDay(r, tenant).Plus(-days))
		var b Batch
		for _, p := range PayoutsIn(store.Ascending, r, tenant, Submitted, nil) {
			if DayOf(p.CreatedAt) > latest {
				return
			}
			if b.Number != p.Out.Batch {
				b, _ = BatchOf(r, tenant, p.Out.Batch)
			}
			due := DayOf(cmp.Or(b.Date, b.At))
			isOverdue := due < byClock
			mayBeOverdueByStatement := due < latest
			if !isOverdue && mayBeOverdueByStatement {
				isOverdue = closesOnOrAfter(r, tenant, p.Currency, due.Plus(days+1))
			}
			if isOverdue && p.Rail == Bank && !p.InDoubt() && !yield(p) {
				return
			}
		}
	}
}

// lastClosingDay is that of the latest statement in any currency, or the first day of 1970.
func lastClosingDay(r store.Reader, tenant string) Day {
	for _, s := range statements.ScanIn(store.Descending, r, store.Text(tenant), nil) {
		return s.Closing.Day
	}
	return DayOf(0)
}
