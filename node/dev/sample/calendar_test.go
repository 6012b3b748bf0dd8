package sample

import (
	"testing"
	"time"
)

func TestOnEveryDateTwoMonthsAreClosedBeforeTheFirstUnmatchedLine(t *testing.T) {
	oldestLine := 0
	for _, line := range unmatchedLines {
		oldestLine = max(oldestLine, line.ago)
	}
	for now := time.Date(2027, time.January, 1, 0, 0, 0, 0, time.UTC); now.Year() < 2029; now = now.Add(12 * time.Hour) {
		dates := historyUntil(now)
		var closed []string
		for _, d := range dates {
			if d.closes {
				closed = append(closed, d.endOfLastMonth())
			}
		}
		if len(closed) != 2 {
			t.Fatalf("on %v the closed months end on %v", now, closed)
		}
		firstSale := dates[0].start.Format(time.DateOnly)
		firstLine := now.AddDate(0, 0, -oldestLine).Format(time.DateOnly)
		if closed[0] < firstSale || closed[1] >= firstLine {
			t.Fatalf("on %v the closed months end on %v, but business begins on %s, and lines wait since %s", now, closed, firstSale, firstLine)
		}
	}
}

func TestTheClockNeverGoesBackAndNeverPassesTheRealTime(t *testing.T) {
	for _, start := range []string{"2027-01-01T00:00:00Z", "2027-12-31T23:59:58Z", "2027-03-28T03:00:00+02:00", "2027-06-01T01:00:00+14:00"} {
		now, err := time.Parse(time.RFC3339, start)
		if err != nil {
			t.Fatal(err)
		}
		c := NewClock(func() time.Time { return now })
		before := c.Now()
		for _, d := range c.dates {
			for hour := range 24 {
				now = now.Add(10 * time.Millisecond)
				c.advanceTo(d.at(hour))
				if c.Now().Before(before) || c.Now().After(now) {
					t.Fatalf("at %v the clock moves from %v to %v", now, before, c.Now())
				}
				before = c.Now()
			}
		}
		c.arrive()
		if !c.Now().Equal(now) {
			t.Errorf("the clock ends at %v, want %v", c.Now(), now)
		}
	}
}
