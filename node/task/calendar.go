package task

import (
	"context"
	"fmt"
	"slices"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/http/api/clock"
	"coffer/store"
)

// The offsets of a zone are stored five years ahead, and renewed when those of the next two differ from the leader's.
const (
	calendarReach = 5 * 365 * store.Day
	calendarCheck = 2 * 365 * store.Day
)

// Calendar keeps the offsets of the built-in ledgers' time zone in the state.
func Calendar() Task {
	var wanted ledger.Calendar
	var made ledger.Day
	var failure error
	var missed bool
	return Task{
		Name: "calendar",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			if zone := settings.Timezone.Of(r); zone != wanted.Zone || made != ledger.DayOf(now) {
				made = ledger.DayOf(now)
				wanted, failure = calendarOf(zone, now.Add(calendarReach))
			}
			// The past is never replaced, and what catches up with it lies within two days.
			stored, soon, later := ledger.CalendarOf(r), now.Add(2*store.Day), now.Add(calendarCheck)
			missed = stored.Zone == wanted.Zone && stored.OffsetAt(soon) != wanted.OffsetAt(soon)
			return now, missed || stored.Zone != wanted.Zone || !slices.Equal(stored.Between(soon, later), wanted.Between(soon, later))
		},
		Pass: func(ctx context.Context, lead Lead) error {
			if failure != nil {
				return failure
			}
			defer pause(ctx, beat)
			if missed {
				return submit(ctx, lead, ledger.SetCalendar, wanted.CatchUp(store.TimeOf(clock.Now(lead))))
			}
			return submit(ctx, lead, ledger.SetCalendar, wanted)
		},
	}
}

// calendarOf reads the offsets of a zone from 2020 until a time. Earlier instants get that of 2020.
func calendarOf(name string, until store.Time) (ledger.Calendar, error) {
	c := ledger.Calendar{Zone: name}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return c, fmt.Errorf("read %s: %w", settings.Timezone.Name, err)
	}
	var from store.Time
	for at, last := time.Date(2020, 1, 1, 0, 0, 0, 0, zone), 0; !at.IsZero() && store.TimeOf(at) < until; from = store.TimeOf(at) {
		if _, offset := at.Zone(); offset != last {
			c.Shifts, last = append(c.Shifts, ledger.Shift{At: from, Offset: int64(offset)}), offset
		}
		_, end := at.ZoneBounds()
		if !end.IsZero() && !end.After(at) { // Go ends a leap year a day early where a rule continues the table.
			end = at.Add(24 * time.Hour)
		}
		at = end
	}
	return c, nil
}
