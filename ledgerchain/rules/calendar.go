package rules

import (
	"cmp"
	"slices"
	"sort"

	"coffer/ledgerchain"
)

// Calendar dates the entries of the built-in ledgers. Each shift is an instant in seconds since 1970, and by how
// many seconds the zone is ahead of UTC from then on.
type Calendar [][2]int64

const microsPerSecond = 1_000_000

// until returns the shifts up to the time of an entry.
func (c Calendar) until(micros int64) Calendar {
	return c[:sort.Search(len(c), func(i int) bool { return c[i][0] > micros/microsPerSecond })]
}

func (c Calendar) dayAt(micros int64) int64 {
	seconds := micros / microsPerSecond
	if passed := c.until(micros); len(passed) > 0 {
		seconds += passed[len(passed)-1][1]
	}
	return seconds / secondsPerDay
}

func (c Calendar) agreesUntil(other Calendar, micros int64) bool {
	byTime := func(x, y [2]int64) int { return cmp.Compare(x[0], y[0]) }
	return slices.IsSortedFunc(c, byTime) && slices.Equal(c.until(micros), other.until(micros))
}

// ParseCalendar reads the shifts in the payload of an entry of the kind calendar.
func ParseCalendar(payload []byte) (c Calendar, ok bool) {
	for pair := range ledgerchain.Items(member(member(payload, "meta"), "shifts")) {
		parts := slices.Collect(ledgerchain.Items(pair))
		if len(parts) != 2 {
			return nil, false
		}
		at, _ := ledgerchain.ParseInt(parts[0])
		offset, _ := ledgerchain.ParseInt(parts[1])
		c = append(c, [2]int64{at, offset})
	}
	return c, true
}

// setCalendar refuses one that would date a closed period anew, because the latest calendar counts for all entries.
func (b *Books) setCalendar(e *Entry) *Fault {
	next, ok := ParseCalendar(e.Payload)
	if !ok || b.calendarClosed != 0 && !next.agreesUntil(b.Calendar, b.calendarClosed) {
		return broken("calendar_mismatch", "a calendar that keeps the dates of closed periods", "a malformed calendar or one that changes them")
	}
	b.Calendar = next
	return nil
}

// closeCalendar takes the closing of a built-in ledger. Its entries are dated by their time, so none can follow
// in a period that is over.
func (b *Books) closeCalendar(e *Entry, through int64) *Fault {
	b.calendarClosed = e.Time
	if !b.given.Calendar.agreesUntil(b.Calendar, e.Time) {
		return broken("calendar_mismatch", "the time zone calendar that the entries record", "a different calendar")
	}
	if b.Calendar.dayAt(e.Time) <= through {
		return broken("malformed_closing", "the closing of a period that has ended", "a closing through "+formatDay(through))
	}
	return nil
}
