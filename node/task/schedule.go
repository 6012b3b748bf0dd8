package task

import (
	"context"
	"iter"
	"time"

	"coffer/fsm"
	"coffer/http/api/clock"
	"coffer/store"
)

// whenDue submits a command that finds by itself what is due.
func whenDue(name string, next func(store.Reader) (store.Time, bool), command fsm.Command[fsm.Nothing, fsm.Nothing]) Task {
	return Task{
		Name: name,
		Next: func(r store.Reader, _ store.Time) (store.Time, bool) { return next(r) },
		Pass: func(ctx context.Context, lead Lead) error { return submit(ctx, lead, command, fsm.Nothing{}) },
	}
}

// while submits a command as long as work is left. In the rest after each step,
// payments have the log to themselves.
func while[Out any](name string, left func(store.Reader, store.Time) bool, command fsm.Command[fsm.Nothing, Out], rest time.Duration) Task {
	return Task{
		Name: name,
		Next: func(r store.Reader, now store.Time) (store.Time, bool) { return now, left(r, now) },
		Pass: func(ctx context.Context, lead Lead) error {
			defer pause(ctx, rest)
			return submit(ctx, lead, command, fsm.Nothing{})
		},
	}
}

// dueRows hands the rows whose time has come to act: at least one and at most so many
// in a pass. Rows lists them by their time, the earliest first. No view is open while
// act runs.
func dueRows[T any](name string, rows func(store.Reader) iter.Seq[T], at func(T) store.Time, most int, act func(context.Context, Lead, []T) error) Task {
	next := earliest(rows, at)
	return Task{
		Name: name,
		Next: func(r store.Reader, _ store.Time) (store.Time, bool) { return next(r) },
		Pass: func(ctx context.Context, lead Lead) error {
			var due []T
			now := store.TimeOf(clock.Now(lead))
			err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
				for row := range rows(v) {
					if at(row) > now || len(due) == most {
						break
					}
					due = append(due, row)
				}
				return nil
			})
			if err != nil || len(due) == 0 {
				return err
			}
			return act(ctx, lead, due)
		},
	}
}

// earliest tells the time of the first of the rows, if there is one.
func earliest[T any](rows func(store.Reader) iter.Seq[T], at func(T) store.Time) func(store.Reader) (store.Time, bool) {
	return func(r store.Reader) (store.Time, bool) {
		for row := range rows(r) {
			return at(row), true
		}
		return 0, false
	}
}

// values is a scan without its cursors.
func values[T any](scan func(store.Reader) iter.Seq2[store.Cursor, T]) func(store.Reader) iter.Seq[T] {
	return func(r store.Reader) iter.Seq[T] {
		return func(yield func(T) bool) { scan(r)(func(_ store.Cursor, row T) bool { return yield(row) }) }
	}
}

// submit submits a command of the leader whose result nobody needs.
func submit[In, Out any](ctx context.Context, lead Lead, command fsm.Command[In, Out], in In) error {
	_, err := command.Submit(lead.Caller(ctx), lead, in)
	return err
}
