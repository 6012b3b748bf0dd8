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

// String formats the date as YYYY-MM-DD, the form that ParseDay reads.
func (d Day) String() string {
	var room [32]byte
	// Package time has a fast path for RFC3339, whereas it would interpret the layout DateOnly on each call.
	stamp := store.Time(int64(d)*store.Day).Std().UTC().AppendFormat(room[:0], time.RFC3339)
	return string(stamp[:len(stamp)-len("T00:00:00Z")])
}

// Day returns the value date of an entry. An entry on named accounts records its value date. Any other entry is dated on
// the day of its booking, according to the calendar.
func (f *Fact) Day(r store.Reader) Day { return f.DayIn(CalendarOf(r)) }

// DayIn is like Day, for a caller that has already read the calendar.
func (f *Fact) DayIn(c Calendar) Day {
	if len(f.Legs) > 0 && IsOwn(f.Legs[0].Account) {
		day, _ := ParseDay(f.PrivateText(dateMember))
		return day
	}
	return c.DayAt(store.Time(f.Entry.Time))
}

// dateMember is the name of the private field in which an entry records its value date.
const dateMember = "date"

// Position is a place in a list of account lines or transactions. Such lists are ordered by value date, and within a day
// by height, which is the order of booking. A position with Height 0 comes before everything on its day.
type Position struct {
	Day    Day
	Height uint64
}
