package task

import (
	"context"

	"coffer/fsm"
	"coffer/fsm/product/escrow"
	"coffer/store"
)

// Escrows cancels contracts that nobody has funded in time.
func Escrows() Task {
	return Task{
		Name: "escrows",
		Next: func(r store.Reader, _ store.Time) (store.Time, bool) { return escrow.NextExpiry(r) },
		Pass: func(ctx context.Context, lead Lead) error {
			_, err := escrow.Expire.Submit(lead.Caller(ctx), lead, fsm.Nothing{})
			return err
		},
	}
}
