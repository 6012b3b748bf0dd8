package replay

import (
	"context"
	"sync"

	"coffer/node/offsite"
)

const (
	// maxAhead is how many segments are fetched at once. Under --offsite-wait they are many and small,
	// and the time of a round trip would set the pace of a replay.
	maxAhead = 8
	// smallSegment is the number of bytes above which only one more segment is fetched, which bounds memory.
	smallSegment = 1 << 20
)

// readAhead fetches the segments that follow the one which is being applied. It begins with none
// ahead, so a standby that waits at the end of the log makes one call for each look.
type readAhead struct {
	ctx     context.Context
	cancel  context.CancelFunc
	store   *offsite.Store
	epoch   uint32
	first   uint64 // the number of pending[0]
	pending []chan fetched
	window  int
	running sync.WaitGroup
}

type fetched struct {
	segment *offsite.Segment
	err     error
}

func newReadAhead(ctx context.Context, s *offsite.Store, epoch uint32) *readAhead {
	ctx, cancel := context.WithCancel(ctx)
	return &readAhead{ctx: ctx, cancel: cancel, store: s, epoch: epoch, window: 1}
}

func (a *readAhead) get(number uint64) (*offsite.Segment, error) {
	if number != a.first {
		a.first = number
		a.pending = nil
	}
	for len(a.pending) < a.window {
		a.fetch(a.first + uint64(len(a.pending)))
	}
	result := <-a.pending[0]
	a.pending = a.pending[1:]
	a.first++
	switch {
	case result.err != nil:
		a.window = 1
		a.pending = nil
	case size(result.segment) > smallSegment:
		a.window = 2
	default:
		a.window = min(2*a.window, maxAhead)
	}
	return result.segment, result.err
}

func (a *readAhead) fetch(number uint64) {
	done := make(chan fetched, 1)
	a.pending = append(a.pending, done)
	a.running.Go(func() {
		segment, err := a.store.Segment(a.ctx, a.epoch, number)
		done <- fetched{segment, err}
	})
}

func size(segment *offsite.Segment) int {
	bytes := 0
	for _, e := range segment.Entries {
		bytes += len(e.Data)
	}
	return bytes
}

func (a *readAhead) close() {
	a.cancel()
	a.running.Wait()
}
