package task

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// betweenBlocks is the rest after a step of a closing while payments are being made. A step takes a few milliseconds.
const betweenBlocks = 20 * time.Millisecond

// Closings hashes the balances of periods that have too many accounts for one command.
func Closings() Task {
	var size uint64
	var busy bool
	return Task{
		Name: "closings",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			_, left := book.Unfinished(r)
			if left {
				size, busy = ledger.Size(r), ledger.Size(r) != size
			}
			return now, left
		},
		Pass: func(ctx context.Context, lead Lead) error {
			if busy {
				defer pause(ctx, betweenBlocks)
			}
			return submit(ctx, lead, book.HashBalances, fsm.Nothing{})
		},
	}
}
