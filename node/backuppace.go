package node

import (
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"coffer/snapshot"
)

// idleAfter is how long a node must have had no work before it counts as idle. It is short, so that a health check or
// an open console page slows a backup only a little.
const idleAfter = 250 * time.Millisecond

// activity tells whether a node is idle. Public requests count as work, and so do log entries, because a follower applies
// the requests that other nodes serve.
type activity struct {
	hasServed atomic.Bool // since the last call of isIdle

	mu       sync.Mutex
	index    uint64
	lastWork time.Time
}

// watch counts the requests of a handler as work.
func (a *activity) watch(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !a.hasServed.Load() { // Reading first keeps the processors from competing for the flag.
			a.hasServed.Store(true)
		}
		next.ServeHTTP(w, r)
	})
}

// isIdle reports whether its calls have seen no work for idleAfter. index is that of the log entry that was applied last.
func (a *activity) isIdle(index uint64) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.hasServed.Swap(false) || index != a.index {
		a.index = index
		a.lastWork = time.Now()
	}
	return time.Since(a.lastWork) >= idleAfter
}

// backupPace returns the limit of the node's backups. The default limit protects other work, so it is lifted while there
// is none. A limit that the operator has given may also protect a shared disk or a line, so it always applies. The function
// applied returns the index of the log entry that was applied last.
func (a *activity) backupPace(c *Config, applied func() uint64) snapshot.Pace {
	pace := snapshot.Pace{BytesPerSecond: c.BackupRate}
	if !c.IsBackupRateGiven {
		pace.IsIdle = func() bool { return a.isIdle(applied()) }
	}
	return pace
}
