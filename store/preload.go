package store

import (
	"math/bits"
	"runtime"
	"sync"
	"sync/atomic"
)

// Preload reads rows on all processors at once, so that the command then finds them in the writer's
// cache. It is like a Get of each key, so it changes the speed, never a result.
func (t *Table[K, T]) Preload(w Writer, keys []K) {
	t.untyped.preload(w.writable(), len(keys), func(dst []byte, i int) []byte { return keys[i].appendKey(dst) })
}

// IsCold reports whether the writer's cache has lately lacked many of the rows that were asked for. The answer
// differs from node to node, so it may decide about Preload and about nothing else.
func (t *Table[K, T]) IsCold(w Writer) bool { return t.untyped.isCold(w.writable()) }

// coldMisses is how many of the last 64 lookups a cold table has missed at least.
const coldMisses = 16

func (t *untypedTable) isCold(b *Batch) bool {
	return bits.OnesCount64(t.cells(b).misses) >= coldMisses
}

func (t *untypedTable) preload(b *Batch, count int, appendKey func(dst []byte, i int) []byte) {
	set := t.cells(b)
	var missing []*cell
	for i := range count {
		key := appendKey(keyRoom(b), i)
		if c := set.find(key); c != nil {
			set.noteHit(c)
			continue
		}
		c := set.blank()
		c.key = append(c.key[:0], key...)
		missing = append(missing, c)
	}
	uncached := make([][]byte, len(missing))
	inParallel(len(missing), func(i int) { uncached[i] = t.fillCell(missing[i], set, missing[i].key) })
	for i, c := range missing {
		isRepeated := set.find(c.key) != nil
		if !isRepeated {
			set.admit(c.key, c, uncached[i])
			set.noteMiss(c)
		}
	}
}

const (
	// jobsPerTurn is how many jobs a goroutine takes at once.
	jobsPerTurn = 16
	maxHelpers  = 7
)

// inParallel runs the jobs from 0 to count-1. The caller works too, and never waits for a helper that
// has not begun. If a job panics, the caller panics with that value once all have ended.
func inParallel(count int, job func(i int)) {
	turns := (count + jobsPerTurn - 1) / jobsPerTurn
	var (
		next  atomic.Int64
		open  sync.WaitGroup
		fault atomic.Pointer[any]
	)
	takeTurn := func(first int) {
		defer open.Done()
		defer func() {
			if value := recover(); value != nil {
				fault.CompareAndSwap(nil, new(value))
			}
		}()
		for i := first; i < min(first+jobsPerTurn, count); i++ {
			job(i)
		}
	}
	work := func() {
		for turn := int(next.Add(1)) - 1; turn < turns; turn = int(next.Add(1)) - 1 {
			takeTurn(turn * jobsPerTurn)
		}
	}
	open.Add(turns)
	for range min(runtime.GOMAXPROCS(0)-1, turns-1, maxHelpers) {
		go work()
	}
	work()
	open.Wait()
	if value := fault.Load(); value != nil {
		panic(*value)
	}
}
