package task

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"time"
)

// The pause after a failure doubles from FirstPause up to MaxPause. Up to a quarter of
// each is left out at random, so that tasks which failed together do not return together.
const (
	FirstPause = time.Second
	MaxPause   = 5 * time.Minute
)

// alertAfter is how many failures in a row need a person. They take about two minutes.
const alertAfter = 8

// Observer is told of the failures of tasks.
type Observer struct {
	Logger *slog.Logger
	// Failed hears of each failure.
	Failed func(task string)
	// Alert tells the operator, once in a row of failures, of a task that keeps failing.
	Alert func(text string, about ...any)
}

// Retry paces one task while it fails. It is not safe for concurrent use.
type Retry struct {
	observer Observer
	task     string
	failures int // in a row
}

// Failed reports a failure and returns the pause before the next try. The caller must not
// cut that pause short: it also limits how often the failure is logged.
func (r *Retry) Failed(ctx context.Context, err error) time.Duration {
	if ctx.Err() != nil {
		return 0 // the leadership has ended, which is no failure
	}
	wait := min(FirstPause<<min(r.failures, 16), MaxPause)
	wait -= rand.N(wait / 4)
	r.failures++
	r.observer.Failed(r.task)
	r.observer.Logger.Warn("leader task failed", "task", r.task, "err", err, "failures", r.failures, "pause", wait.Round(time.Millisecond).String())
	if r.failures == alertAfter {
		r.observer.Alert("the leader's background task "+r.task+" keeps failing", "err", err)
	}
	return wait
}

// Succeeded ends a row of failures, so that the next pause is the shortest.
func (r *Retry) Succeeded() {
	if r.failures > 0 {
		r.observer.Logger.Info("leader task has recovered", "task", r.task, "failures", r.failures)
	}
	r.failures = 0
}
