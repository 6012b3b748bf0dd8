package payment

import (
	"sort"

	"coffer/store"
)

// currencyDay is a currency and a day, in that order.
type currencyDay = store.Pair[store.Text, store.Uint64]

// linesByDay indexes the lines by currency and by the day that a closing balance must reach to confirm them. That is the
// booking day, or the day of the import if it is earlier. Lines whose Doubt is OtherCurrency are left out, because no
// balance can confirm them.
var linesByDay = store.AddIndex(lines, "day", func(l *Line) (store.Pair[store.Text, currencyDay], bool) {
	day := min(l.Day, DayOf(l.At))
	return store.PairOf(store.Text(l.Tenant), store.PairOf(store.Text(l.Currency), store.Uint64(day))), l.Doubt != OtherCurrency
}).Since(6)

// Unconfirmed returns a line that was recorded no later than by, and whose day no final statement in its currency has
// reached yet. Only the closing balance of such a statement proves that the imports have counted nothing twice. Every check
// for alarms calls this function, so it reads only the first line of each unconfirmed day.
func Unconfirmed(r store.Reader, tenant string, by store.Time) (Line, bool) {
	if !linesByDay.Ready(r) {
		return unconfirmedInSample(r, tenant, by)
	}
	l, found := firstLineAfter(r, tenant, nil)
	for found {
		day := min(l.Day, DayOf(l.At))
		closed := confirmedThrough(r, tenant, l.Currency)
		if day > closed && l.At <= by {
			return l, true
		}
		next := store.PairOf(store.Text(l.Currency), store.Uint64(max(day, closed)+1))
		l, found = firstLineAfter(r, tenant, store.CursorBefore(next))
	}
	return Line{}, false
}

// firstLineAfter returns the first line after a cursor in linesByDay. The lines of one day are in the order of recording.
func firstLineAfter(r store.Reader, tenant string, after store.Cursor) (Line, bool) {
	for _, l := range linesByDay.Scan(r, store.Text(tenant), after) {
		return l, true
	}
	return Line{}, false
}

// confirmedThrough is the day of the latest final balance in a currency, or zero.
func confirmedThrough(r store.Reader, tenant, currency string) Day {
	for _, s := range statements.ScanIn(store.Descending, r, store.Text(tenant), nil) {
		if s.Currency == currency && !s.Interim {
			return s.Closing.Day
		}
	}
	return 0
}

// linesSampled is how many lines unconfirmedInSample looks at.
const linesSampled = 100

// unconfirmedInSample is the fallback for Unconfirmed until linesByDay is built. It checks only the last linesSampled lines
// that were recorded no later than by.
func unconfirmedInSample(r store.Reader, tenant string, by store.Time) (Line, bool) {
	recorded := sort.Search(int(IntakeOf(r, tenant).Lines), func(before int) bool {
		l, found := LineAt(r, tenant, uint64(before+1))
		return !found || l.At > by
	})
	type dayOfCurrency struct {
		day      Day
		currency string
	}
	confirmed := map[dayOfCurrency]bool{}
	for number := recorded; number > max(0, recorded-linesSampled); number-- {
		l, found := LineAt(r, tenant, uint64(number))
		at := dayOfCurrency{min(l.Day, DayOf(l.At)), l.Currency}
		if !found || confirmed[at] || l.Doubt == OtherCurrency {
			continue
		}
		if !closesOnOrAfter(r, tenant, at.currency, at.day) {
			return l, true
		}
		confirmed[at] = true
	}
	return Line{}, false
}

func closesOnOrAfter(r store.Reader, tenant, currency string, day Day) bool {
	for _, s := range statements.Scan(r, store.Text(tenant), store.CursorBefore(store.Uint64(day))) {
		if s.Currency == currency && !s.Interim {
			return true
		}
	}
	return false
}
