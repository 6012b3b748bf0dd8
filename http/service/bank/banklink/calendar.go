package banklink

import (
	"slices"
	"time"

	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/books"
	"coffer/store"
)

// calendar is a link.Calendar with its zone. It writes a day as midnight in UTC, where all days are equally long.
type calendar struct {
	link.Calendar
	zone *time.Location
}

func calendarOf(c link.Calendar) (calendar, error) {
	zone, err := books.LoadZone(c.Zone)
	if err != nil {
		return calendar{}, link.Invalid("--zone %v", err)
	}
	return calendar{c, zone}, nil
}

// wall returns what the bank's clock shows at a time, as if that were UTC.
func (c calendar) wall(at time.Time) time.Time {
	_, offset := at.In(c.zone).Zone()
	return at.UTC().Add(time.Duration(offset) * time.Second)
}

func (c calendar) dayOf(at time.Time) time.Time { return c.wall(at).Truncate(24 * time.Hour) }

// instant returns when the bank's clock shows a time. A time that summer time repeats has one instant,
// and one that it skips comes later by the length of the gap.
func (c calendar) instant(wall time.Time) time.Time {
	at := time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), wall.Second(), 0, c.zone)
	return at.Add(max(wall.Sub(c.wall(at)), 0))
}

// openFrom returns the first banking day that is not before a day.
func (c calendar) openFrom(day time.Time) time.Time {
	for c.isClosed(day) {
		day = day.AddDate(0, 0, 1)
	}
	return day
}

func (c calendar) isClosed(day time.Time) bool {
	isHoliday := slices.Contains(c.Closed, payment.DayOf(store.TimeOf(day))) || c.Target && bankfile.TargetCloses(day)
	// The weekend is left to the weekdays, so that every calendar has an open day.
	isWeekday := day.Weekday() != time.Saturday && day.Weekday() != time.Sunday
	isHoliday = isHoliday || c.Fed && isWeekday && bankfile.FedCloses(day)
	return isHoliday || c.Weekdays&(1<<day.Weekday()) == 0
}

// nextCutoff returns the first cut-off after a time. It is zero for a calendar without any.
func (c calendar) nextCutoff(after time.Time) (next time.Time) {
	for day := c.dayOf(after); next.IsZero() && len(c.Cutoffs) > 0; day = day.AddDate(0, 0, 1) {
		day = c.openFrom(day)
		for _, second := range c.Cutoffs {
			at := c.instant(day.Add(time.Duration(second) * time.Second))
			if at.After(after) && (next.IsZero() || at.Before(next)) {
				next = at
			}
		}
	}
	return next
}

// twoDaysAfter returns the same time of day on the second banking day after a time.
func (c calendar) twoDaysAfter(at time.Time) time.Time {
	day := c.dayOf(at)
	sinceMidnight := c.wall(at).Sub(day)
	for range 2 {
		day = c.openFrom(day.AddDate(0, 0, 1))
	}
	return c.instant(day.Add(sinceMidnight))
}

// NextCutoff returns the first cut-off that a link has not served. It is zero if there is none.
func NextCutoff(l *link.Link) time.Time {
	c, err := calendarOf(l.Config.Calendar)
	if err != nil {
		return time.Time{} // Each attempt to send reports that.
	}
	return c.nextCutoff(l.Served.Std())
}
