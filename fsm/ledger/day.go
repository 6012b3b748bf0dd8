package ledger

import (
	"time"

	"coffer/store"
)

// Day is a date, as days since 1 January 1970. Zero stands for no date.
type Day int64

// LastDay is later than every date that a ledger holds.
const LastDay Day = 3_000_000

// DayOf returns the date that a time has in UTC.
func DayOf(at store.Time) Day { return Day(int64(at) / store.Day) }

// ParseDay reads a date such as 2026-11-30, from 1971 on.
func ParseDay(text string) (Day, bool) {
	if text == "" { // Most requests have no date, and the parser's error is costly.
		return 0, false
	}
	at, err := time.Parse(time.DateOnly, text)
	if err != nil || at.Year() <= 1970 {
		return 0, false
	}
	return Day(at.Unix() / (store.Day / store.Second)), true
}

// String writes the date as ParseDay reads it.
func (d Day) String() string {
	var room [32]byte
	stamp := store.Time(int64(d)*store.Day).Std().UTC().AppendFormat(room[:0], time.RFC3339) // This is the one layout that is not interpreted.
	return string(stamp[:len(stamp)-len("T00:00:00Z")])
}

// Day returns the value date of an entry: the one that it names, else the day of its booking.
func (f *Fact) Day(r store.Reader) Day { return f.DayIn(CalendarOf(r)) }

// DayIn is Day for whoever has the calendar at hand.
func (f *Fact) DayIn(c Calendar) Day {
	if len(f.Legs) > 0 && IsOwn(f.Legs[0].Account) {
		day, _ := ParseDay(f.PrivateText(dateMember))
		return day
	}
	return c.DayAt(store.Time(f.Entry.Time))
}

// dateMember is the private member of an entry that holds its value date.
const dateMember = "date"

// Position is a place among lines or transactions, which stand by value date and then in the order
// of booking. Height 0 lies before all of its day.
type Position struct {
	Day    Day
	Height uint64
}
