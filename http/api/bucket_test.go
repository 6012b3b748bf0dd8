package api

import (
	"testing"
	"time"

	"coffer/fsm"
	"coffer/http/api/ratelimit"
)

func TestABucketGivesOneBackEachSecond(t *testing.T) {
	l, start := ratelimit.NewLimiter(), time.Unix(1_700_000_000, 0)
	for _, step := range []struct {
		after    time.Duration
		admitted int
	}{{0, 60}, {999 * time.Millisecond, 0}, {time.Second, 1}, {11 * time.Second, 10}, {time.Hour, 60}} {
		admitted, now := 0, start.Add(step.after)
		for range 100 {
			if used, next := l.Draw(0, "ann", 60, 1, now); used <= 60 {
				admitted++
			} else if want := now.Truncate(time.Second).Add(time.Second); !next.Equal(want) {
				t.Fatalf("the next one is back at %v, want %v", next, want)
			}
		}
		if admitted != step.admitted {
			t.Errorf("after %v: %d are admitted, want %d", step.after, admitted, step.admitted)
		}
	}
}

func TestARegistrationCountsAtItsOwnSurface(t *testing.T) {
	_, _, surfaces := twoClubs()
	surfaces[0].Limits = func(Rate, *fsm.Actor) Limit { return Limit{Requests: 1} }
	surfaces[1].Limits = func(Rate, *fsm.Actor) Limit { return Limit{Requests: 3, Bucket: true} }
	b, now := newBank(t), time.Now()
	b.options.Surfaces, b.options.Now = surfaces, func() time.Time { return now }
	m := b.mux()
	for _, status := range []int{200, 200, 200, 429} {
		do(t, m, "POST", "/register", `{"email":"bob@x","password":"two","country":"KZ"}`).is(t, status)
	}
}
