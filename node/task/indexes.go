package task

import (
	"log/slog"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// betweenFills is the rest after each step, in which payments have the log to themselves.
const betweenFills = 5 * time.Millisecond

// Indexes enters older rows into the indexes that an upgrade has added, one short step at a
// time. The progress is part of the state, so the next leader goes on where this one stopped.
func Indexes(logger *slog.Logger) Task {
	var told []string
	return while("indexes", func(r store.Reader, _ store.Time) bool {
		filling := store.Filling(r)
		if !slices.Equal(filling, told) {
			told = filling
			logger.Info("new indexes are filled with older rows", "left", filling)
		}
		return len(filling) > 0
	}, fsm.FillIndexes, betweenFills)
}

// Lines enters the history of an upgraded ledger into the index of lines, in the same way.
func Lines() Task {
	return while("lines", func(r store.Reader, _ store.Time) bool {
		return !ledger.Indexed(r) || ledger.LacksBackdated(r)
	}, ledger.IndexLines, betweenFills)
}
