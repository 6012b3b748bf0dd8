// Package collector makes the garbage collector work harder while a large file is read. A node lets its heap grow
// far between two collections, which would multiply the memory that the file takes.
package collector

import (
	"runtime/debug"
	"sync"
)

// share is how far the heap may grow between two collections meanwhile, in percent.
const share = 25

var hurried struct {
	sync.Mutex
	callers int
	usual   int // the share before the first of them
}

// Hurry lasts until every caller has called the returned function, once.
func Hurry() (release func()) {
	hurried.Lock()
	defer hurried.Unlock()
	if hurried.callers == 0 {
		hurried.usual = debug.SetGCPercent(share)
	}
	hurried.callers++
	return func() {
		hurried.Lock()
		defer hurried.Unlock()
		hurried.callers--
		if hurried.callers == 0 {
			debug.SetGCPercent(hurried.usual)
		}
	}
}
