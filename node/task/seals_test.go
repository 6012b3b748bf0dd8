package task

import (
	"testing"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/store"
)

func TestAPeriodWithEntriesIsSealedOnceAtItsEnd(t *testing.T) {
	b := chainOf(t, 1)
	due := func() (when string) {
		b.Read(func(v *store.View) {
			if at, ok := Seals().Next(v, b.Clock); ok {
				when = at.Std().UTC().Format(time.DateTime)
			}
		})
		return when
	}
	b.Equal(due(), "")
	b.Set("COFFER_SEAL_EVERY", "day")
	b.Equal(due(), "2026-09-22 00:00:00")
	b.Set("COFFER_SEAL_EVERY", "month")
	b.Equal(due(), "2026-10-01 00:00:00")
	b.Advance(80 * store.Day)
	passOnce(b, Seals())
	b.Equal(due(), "")
	fsmtest.Must(b.Machine, writeNotes, 1)
	b.Equal(due(), "2027-01-01 00:00:00")
}
