package api

import (
	"time"

	"coffer/store"
)

// DocumentEnd returns the time at which an identity document expires, which is the end of lastDay in UTC. It returns zero
// if lastDay is empty. An expired document cannot verify anybody, so a day in the past is a validation error for the named
// field, as is a malformed date.
func DocumentEnd(field, lastDay string, now store.Time) (store.Time, error) {
	if lastDay == "" {
		return 0, nil
	}
	day, err := time.Parse(time.DateOnly, lastDay)
	if err != nil {
		return 0, Invalid(field, "must be a date such as 2031-05-04")
	}
	if end := store.TimeOf(day.AddDate(0, 0, 1)); end > now {
		return end, nil
	}
	return 0, Invalid(field, "must not be in the past")
}
