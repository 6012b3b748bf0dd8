package store

import (
	"math/bits"
	"runtime"
	"sync"
	"sync/atomic"
)

// Preload reads the rows with the given keys in parallel, so that the command then finds them in the writer's cache. It has
// the effect of a Get for each key, so it changes only the speed and never a result.
func (t *Table[K, T]) Preload(w Writer, keys []K) {
	t.untyped.preload(w.writable(), len(keys), func(dst []byte, i int) []byte { return keys[i].appendKey(dst) })
}

// IsCold reports whether many recent lookups in the table have missed the writer's cache. The result differs between nodes,
// so use it only to decide whether to call Preload. Any other use would make the replicas diverge.
func (t *Table[K, T]) IsCold(w Writer) bool { return t.untyped.isCold(w.writable()) }

// A table is cold if at least coldMisses of its last 64 lookups have missed the cache.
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

// inParallel calls job for each i from 0 to count-1, on the calling goroutine and up to maxHelpers others. The caller takes
// jobs too, so it never waits for a helper that has not been scheduled yet. If a job panics, inParallel panics with the same
// value once all goroutines have finished their jobs.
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
