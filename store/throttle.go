package store

import "time"

// While a flush is under way, the writer may fill the next generation only as fast as that flush is
// expected to end. A slow disk then slows every entry a little, and does not stop one for a whole flush.
const (
	// freeShare of a generation is filled without waiting, so short bursts never wait.
	freeShare = 0.25
	// flushSlack is how much longer than the last one a flush may take before the writer must stop.
	flushSlack = 1.25
	// firstFlushTime is expected of a full generation until one was measured.
	firstFlushTime = time.Second
)

// running is a flush that has begun.
type running struct {
	began    time.Time
	expected time.Duration
	ended    chan struct{}
}

// beginFlush notes that a generation is frozen. The caller holds mu.
func (db *DB) beginFlush(g *generation) {
	expected := float64(db.fullFlushTime) * db.fullness(g) * flushSlack
	db.flushing = &running{began: time.Now(), expected: time.Duration(expected), ended: make(chan struct{})}
}

// endFlush lets the writer go on, and learns how long a full generation takes to write. A small flush
// says nothing about that, since most of its time is the sync. The caller holds mu.
func (db *DB) endFlush(g *generation, writing time.Duration) {
	if fullness := db.fullness(g); fullness >= freeShare {
		db.fullFlushTime = time.Duration(float64(writing) / fullness)
	}
	close(db.flushing.ended)
	db.flushing = nil
}

// delay is how long the writer must wait now that the next generation is so full.
func (f *running) delay(fullness float64, now time.Time) time.Duration {
	share := (min(fullness, 1) - freeShare) / (1 - freeShare)
	due := f.began.Add(time.Duration(share * float64(f.expected)))
	return max(0, due.Sub(now))
}

// throttle waits until the writer is no longer ahead of a flush, which may be nil.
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
