package store

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"
)

func TestTheFirstScrubWaitsForTheReplayButNotForEver(t *testing.T) {
	t.Parallel()
	a := newArchive(t)
	for _, replayTime := range []time.Duration{time.Second, time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			replayed := make(chan struct{})
			defer time.AfterFunc(replayTime, func() { close(replayed) }).Stop()
			opened := time.Now()
			db, err := Open(Options{
				Path: a.place(t, a.file), Schema: a.schema, Stamp: []byte("atlas"),
				Logger: slog.New(slog.DiscardHandler), Replayed: replayed, verifyLimit: -1,
			})
			if err != nil {
				t.Fatal(err)
			}
			defer mustClose(t, db)
			db.scrubber.Wait()
			if waited := db.Scrubbed().Sub(opened); waited != min(replayTime, maxReplayWait) {
				t.Errorf("with a replay of %v the file is scrubbed after %v", replayTime, waited)
			}
		})
	}
}
