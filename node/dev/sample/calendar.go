package sample

import (
	"sync/atomic"
	"time"
)

const (
	day = 24 * time.Hour
	// historyDays is how many days of business come before today.
	historyDays = 91
	// closingDay is the day of the month on which the company closes the previous month. The unmatched lines are all younger
	// than that, so none of them lies in a closed month.
	closingDay   = 7
	closedMonths = 2
)

// date is one day of the history, in UTC.
type date struct {
	start  time.Time
	length time.Duration // of today, only the part that has passed
	ago    int           // 0 for today
	closes bool          // the previous month is closed on this day
}

// historyUntil returns the days of the history, the oldest first. The last one ends at now.
func historyUntil(now time.Time) []date {
	today := now.UTC().Truncate(day)
	dates := make([]date, historyDays+1)
	closings := 0
	for ago := range dates {
		d := date{start: today.AddDate(0, 0, -ago), ago: ago}
		d.length = min(day, now.Sub(d.start))
		if d.start.Day() == closingDay && closings < closedMonths {
			d.closes = true
			closings++
		}
		dates[historyDays-ago] = d
	}
	return dates
}

// at returns the instant of an hour of the day. Today's hours are squeezed into the time that has passed since midnight.
func (d date) at(hour int) time.Time { return d.start.Add(d.length / 24 * time.Duration(hour)) }

func (d date) isWeekend() bool {
	return d.start.Weekday() == time.Saturday || d.start.Weekday() == time.Sunday
}

// endOfLastMonth returns the last day of the previous month, written like 2026-11-30.
func (d date) endOfLastMonth() string {
	return d.start.AddDate(0, 0, -d.start.Day()).Format(time.DateOnly)
}

// Clock is the clock of a node that loads the sample. It runs at the real pace, but late, and only ever jumps forward.
type Clock struct {
	real  func() time.Time
	dates []date
	late  atomic.Int64 // a time.Duration
}

// NewClock returns a clock that shows the beginning of the sample's history.
func NewClock(real func() time.Time) *Clock {
	now := real()
	c := &Clock{real: real, dates: historyUntil(now)}
	c.late.Store(int64(now.Sub(c.dates[0].start)))
	return c
}

// Now returns the time of the clock. Any goroutine may call it.
func (c *Clock) Now() time.Time { return c.real().Add(-time.Duration(c.late.Load())) }

// advanceTo moves the clock to an instant, unless it has passed that already. It never moves the clock beyond the real time.
func (c *Clock) advanceTo(to time.Time) {
	late := max(0, c.real().Sub(to))
	c.late.Store(min(c.late.Load(), int64(late)))
}

// arrive puts the clock to the real time for good.
func (c *Clock) arrive() { c.late.Store(0) }
