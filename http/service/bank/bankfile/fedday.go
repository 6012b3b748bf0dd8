package bankfile

import (
	"sync"
	"time"
	_ "time/tzdata" // The Fed's days are those of New York, also on a machine without zones.

	"github.com/moov-io/base"

	"coffer/fsm/payment"
	"coffer/store"
)

// sameDayDeadline is the Fed's last one, in New York. Banks close earlier.
const sameDayDeadline = 16*time.Hour + 45*time.Minute

var newYork = sync.OnceValue(func() *time.Location {
	zone, _ := time.LoadLocation("America/New_York") // The program has its table.
	return zone
})

// FedCloses reports whether a day, given as its start in UTC, is a weekend or a holiday of the Federal Reserve.
// A holiday on a Sunday closes the Monday, and one on a Saturday leaves the Friday open.
func FedCloses(day time.Time) bool { return !base.NewTime(day).IsBankingDay() }

// ACHDays returns the times of a NACHA file that is made now, and the day of its standard payouts. That is the first
// banking day after today in New York, or from the wanted day on unless that is zero. The bank's own calendar may be nil.
func ACHDays(now, wanted store.Time, bankCloses func(day time.Time) bool) (times payment.ACHExport, date store.Time) {
	_, offset := now.Std().In(newYork()).Zone()
	times.Created = now.Add(int64(offset) * store.Second)
	today := times.Created.Day()
	first := today.Add(store.Day)
	if wanted != 0 {
		first = max(wanted, today)
	}
	date = fedDayFrom(first, bankCloses)
	isInTime := times.Created.Std().Sub(today.Std()) < sameDayDeadline
	if isInTime && date != today && fedDayFrom(today, bankCloses) == today {
		times.SameDay = today
	}
	return times, date
}

// fedDayFrom returns the first day on which the Fed and the bank are open. If they never are, the Fed's counts.
func fedDayFrom(first store.Time, bankCloses func(day time.Time) bool) store.Time {
	for wait := range maxWaitDays {
		day := first.Std().AddDate(0, 0, wait)
		if !FedCloses(day) && (bankCloses == nil || !bankCloses(day)) {
			return store.TimeOf(day)
		}
	}
	return fedDayFrom(first, nil)
}
