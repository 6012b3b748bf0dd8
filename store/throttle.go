package store

import "time"

// While a flush is running, the writer is paced so that it fills the next generation no sooner than the flush is expected to
// end. A slow disk then delays every log entry a little, instead of blocking one entry for a whole flush.
const (
	// freeShare is the fraction of a generation that the writer may fill without pacing, so that short bursts never wait.
	freeShare = 0.25
	// flushSlack is the factor by which a flush may be slower than the last one before the writer has to stop.
	flushSlack = 1.25
	// firstFlushTime is the assumed time to flush a full generation, until a flush has been measured.
	firstFlushTime = time.Second
)

// running describes the flush that is in progress.
type running struct {
	began    time.Time
	expected time.Duration
	ended    chan struct{}
}

// beginFlush records that the flush of a frozen generation begins, and estimates its duration. The caller holds mu.
func (db *DB) beginFlush(g *generation) {
	expected := float64(db.fullFlushTime) * db.fullness(g) * flushSlack
	db.flushing = &running{began: time.Now(), expected: time.Duration(expected), ended: make(chan struct{})}
}

// endFlush wakes a throttled writer, and updates the estimate of how long a full generation takes to write. Small flushes
// are ignored for the estimate, since the sync takes most of their time. The caller holds mu.
func (db *DB) endFlush(g *generation, writing time.Duration) {
	if fullness := db.fullness(g); fullness >= freeShare {
		db.fullFlushTime = time.Duration(float64(writing) / fullness)
	}
	close(db.flushing.ended)
	db.flushing = nil
}

// delay returns how long the writer must wait, given the fullness of the next generation.
func (f *running) delay(fullness float64, now time.Time) time.Duration {
	share := (min(fullness, 1) - freeShare) / (1 - freeShare)
	due := f.began.Add(time.Duration(share * float64(f.expected)))
	return max(0, due.Sub(now))
}

// throttle blocks for the current delay, or until the flush ends. The receiver is nil if no flush is running.
func (f *running) throttle(fullness float64) {
	if f == nil || fullness <= freeShare {
		return
	}
	delay := f.delay(fullness, time.Now())
	if delay == 0 {
		return
	}
	timer := time.NewTimer(delay)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-f.ended:
	}
}
