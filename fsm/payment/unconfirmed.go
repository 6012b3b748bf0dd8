package payment

import (
	"sort"

	"coffer/store"
)

// linesSampled is how many lines Unconfirmed looks at. The answer is wanted at every look for alarms.
const linesSampled = 100

// Unconfirmed returns a line that was recorded by a time, and whose day no final balance of its
// currency has reached. Only such a balance shows that the bank's files have counted nothing twice.
// It looks at the last lines that were recorded by then.
func Unconfirmed(r store.Reader, tenant string, by store.Time) (Line, bool) {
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
