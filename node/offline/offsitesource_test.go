package offline

import (
	"testing"
	"time"

	"coffer/node/offsite/place"
)

func TestAStoreThatWasBusyIsAwaitedAlsoWhenItsConnectionBreaks(t *testing.T) {
	s := newSource(OffsiteFlags{RetryTimeout: time.Hour}, time.Second)
	for i, attempt := range []struct {
		failure error
		timeout time.Duration
	}{
		{place.ErrUnusable, firstContactTimeout},
		{place.ErrBusy, time.Hour},
		{place.ErrUnusable, time.Hour},
		{place.ErrDenied, 0},
	} {
		if got := s.firstTimeout(attempt.failure); got != attempt.timeout {
			t.Errorf("attempt %d, %v: the timeout is %v, want %v", i+1, attempt.failure, got, attempt.timeout)
		}
	}
}
