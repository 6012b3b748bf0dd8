package rules

import (
	"cmp"
	"runtime"
	"runtime/debug"
	"sync"

	"coffer/ledgerchain"
)

// InOrder prepares the numbers from first up to end on several cores, all when cores is zero. It hands the results
// to use in their order, until that returns false. A result's memory is reused for later numbers.
// A panic of prepare is raised again in the caller's goroutine, when its turn has come.
func InOrder[T any](cores int, first, end uint64, prepare func(result *T, number uint64), use func(result *T) bool) {
	cores = cmp.Or(cores, runtime.GOMAXPROCS(0))
	if cores == 1 || end <= first+1 {
		var result T
		for number := first; number < end; number++ {
			prepare(&result, number)
			if !use(&result) {
				return
			}
		}
		return
	}
	type worker struct {
		result  T
		numbers chan uint64
		done    chan any // nil, or the value of a panic
	}
	workers := make([]worker, min(2*uint64(cores), end-first)) // Half of them may wait for their turn.
	var running sync.WaitGroup
	defer running.Wait()
	for i := range workers {
		w := &workers[i]
		w.numbers = make(chan uint64, 1)
		w.done = make(chan any, 1)
		w.numbers <- first + uint64(i)
		defer close(w.numbers)
		running.Go(func() {
			for number := range w.numbers {
				w.done <- panicOf(func() { prepare(&w.result, number) })
			}
		})
	}
	for number, count := first, uint64(len(workers)); number < end; number++ {
		w := &workers[(number-first)%count]
		if fault := <-w.done; fault != nil {
			panic(fault)
		}
		if !use(&w.result) {
			return
		}
		if number+count < end {
			w.numbers <- number + count
		}
	}
}

// panicOf also catches a mapped page that the disk does not give.
func panicOf(work func()) (fault any) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() { fault = recover() }()
	work()
	return nil
}

// BlockLeaves is a power of two, so that a block of leaves is a subtree.
const BlockLeaves = 256

func blockRoots(cores, leaves int, rootOf func(from, to int) ledgerchain.Hash) (roots []ledgerchain.Hash) {
	hash := func(root *ledgerchain.Hash, block uint64) {
		from := int(block) * BlockLeaves
		*root = rootOf(from, min(from+BlockLeaves, leaves))
	}
	InOrder(cores, 0, uint64(leaves+BlockLeaves-1)/BlockLeaves, hash, func(root *ledgerchain.Hash) bool {
		roots = append(roots, *root)
		return true
	})
	return roots
}
