package task

import (
	"context"
	"iter"
	"slices"
	"testing"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/store"
)

func TestAPassTakesOnlyDueRowsAndNoMoreThanItsBound(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	later := store.TimeOf(time.Now().Add(time.Hour))
	rows := []store.Time{1, 2, 3, later}
	var passes [][]store.Time
	work := dueRows("test", func(store.Reader) iter.Seq[store.Time] { return slices.Values(rows) }, func(at store.Time) store.Time { return at }, 2,
		func(_ context.Context, _ Lead, due []store.Time) error {
			passes, rows = append(passes, due), rows[len(due):]
			return nil
		})
	for range 3 {
		passOnce(b, work)
	}
	b.Equal(passes, [][]store.Time{{1, 2}, {3}})
	next, ok := work.Next(nil, 0)
	b.Equal([]any{next, ok}, []any{later, true})
	rows = nil
	_, ok = work.Next(nil, 0)
	b.Equal(ok, false)
}
