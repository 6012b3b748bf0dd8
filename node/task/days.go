package task

import (
	"context"

	"coffer/fsm"
	"coffer/fsm/identity/reputation"
	"coffer/store"
)

// Days sums up what was earned on days that are over, and publishes the scores that
// everybody may see only then.
func Days() Task {
	return Task{
		Name: "days",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) { return now, reputation.DayIsOver(r, now) },
		Pass: func(ctx context.Context, lead Lead) error {
			_, err := reputation.CloseDays.Submit(lead.Caller(ctx), lead, fsm.Nothing{})
			return err
		},
	}
}
