package payment

import (
	"cmp"
	"iter"

	"coffer/fsm/settings"
	"coffer/store"
)

// Overdue is the reason shown for a payout that is listed with the unmatched money because the bank has not debited it in
// time.
const Overdue = "overdue"

// minOverdueDays is the least number of days before a payout becomes overdue if no statement arrives. It covers the longest
// holiday weekend.
const minOverdueDays = 5

// OverduePayouts iterates over the Submitted payouts that the bank should have debited by now, oldest first. A payout is
// overdue once a final statement closes more than settings.StatementDays after its execution day. Without such a statement
// it is overdue once that many days, and at least minOverdueDays, have passed. Payouts in doubt are left out. The scan stops
// at the first payout that is too recent to be overdue.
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

// lastClosingDay returns the closing day of the latest statement in any currency, or 1 January 1970 if there is none.
func lastClosingDay(r store.Reader, tenant string) Day {
	for _, s := range statements.ScanIn(store.Descending, r, store.Text(tenant), nil) {
		return s.Closing.Day
	}
	return DayOf(0)
}
