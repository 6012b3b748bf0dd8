// Package collector makes the garbage collector work harder while a large file is read. A node lets its heap grow
// far between two collections, which would multiply the memory that the file takes.
package collector

import (
	"runtime/debug"
	"sync"
)

// lowPercent is how far the heap may grow between two collections while a large file is read.
const lowPercent = 25

var lowered struct {
	sync.Mutex
	callers  int
	previous int // the percentage before the first caller
}

// LowerGCPercent makes collections more frequent until every caller has called restore.
// Each caller must call restore exactly once.
func LowerGCPercent() (restore func()) {
	lowered.Lock()
	defer lowered.Unlock()
	if lowered.callers == 0 {
		lowered.previous = debug.SetGCPercent(lowPercent)
	}
	lowered.callers++
	return func() {
		lowered.Lock()
		defer lowered.Unlock()
		lowered.callers--
		if lowered.callers == 0 {
			debug.SetGCPercent(lowered.previous)
		}
	}
}
