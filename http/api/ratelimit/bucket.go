package ratelimit

import (
	"sync"
	"time"
)

// buckets keep for each client when its bucket is full again. Who was not seen for two
// generations is forgotten, which bounds their memory.
type buckets struct {
	mu         sync.Mutex
	young, old map[uint64]time.Time
}

// generation is how many clients make one.
const generation = 1 << 16

// Draw takes requests out of a bucket that refills within a window. It returns how many are
// gone, and when the next one is back. What is refused costs nothing.
func (l *Limiter) Draw(class uint16, client string, size int, cost uint32, now time.Time) (used int, next time.Time) {
	key, b := l.key(class, client), &l.buckets
	b.mu.Lock()
	defer b.mu.Unlock()
	full, known := b.young[key]
	if !known {
		full = b.old[key]
	}
	if b.young == nil || len(b.young) >= generation {
		b.young, b.old = map[uint64]time.Time{}, b.young
	}
	step := max(1, Window/time.Duration(size))
	debt := max(0, full.Sub(now))
	owed := debt + time.Duration(cost)*step
	if debt+step <= time.Duration(size)*step {
		debt = min(owed, Window)
	}
	b.young[key] = now.Add(debt)
	return int((owed + step - 1) / step), now.Add((debt+step-1)%step + 1)
}
