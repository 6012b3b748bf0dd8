package clocktest

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestAClockRunsUntilItIsPausedAndTellsOfEachMove(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Date(2030, time.May, 1, 12, 0, 0, 0, time.UTC)
		c := At(start)
		var told time.Time
		c.OnMove(func() { told = c.Now() })

		time.Sleep(time.Second)
		c.Pause()
		time.Sleep(time.Minute)
		c.Advance(time.Hour)
		if want := start.Add(time.Hour + time.Second + time.Microsecond); !told.Equal(want) {
			t.Errorf("the clock shows %v, want %v", told, want)
		}
	})
}
