package task

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// No payment is applied during a step of a closing. So while payments are being made, a closing rests
// closingRestFactor times as long as its step has taken, up to maxClosingRest.
const (
	closingRestFactor = 3
	maxClosingRest    = 300 * time.Millisecond
)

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
			began := time.Now()
			err := submit(ctx, lead, book.HashBalances, fsm.Nothing{})
			if busy {
				pause(ctx, min(closingRestFactor*time.Since(began), maxClosingRest))
			}
			return err
		},
	}
}
