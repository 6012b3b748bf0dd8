package api

import (
	"time"

	"coffer/store"
)

// DocumentEnd returns the moment at which an identity document ends: the end of its last day, in
// UTC. It is zero for an empty text. A document that has ended by now verifies nobody, so that is
// an error about the field.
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
