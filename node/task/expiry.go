package task

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"sync"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Expiry ends holds whose time has come. Their commands leave together and share a sync, so that
// thousands with one expiry are free within moments.
func Expiry() Task {
	return dueRows("expiry", ledger.HoldsDue, func(h ledger.Hold) store.Time { return h.ExpiresAt }, 1024, func(ctx context.Context, lead Lead, due []ledger.Hold) error {
		failures := make([]error, len(due))
		var ending sync.WaitGroup
		for i, h := range due {
			ending.Go(func() {
				err := submit(ctx, lead, ledger.ExpireHold, ledger.Expire{ID: h.ID})
				if _, refused := fsm.AsRejection(err); !refused {
					failures[i] = err
				}
			})
		}
		ending.Wait()
		return cmp.Or(failures...)
	})
}

// Requests ends payment requests whose time has come.
func Requests() Task {
	return expiry("requests", wallet.RequestsDue, func(r wallet.PaymentRequest) store.Time { return r.ExpiresAt }, wallet.ErrRequestNotDue,
		func(ctx context.Context, lead Lead, r wallet.PaymentRequest) error {
			return submit(ctx, lead, wallet.ExpireRequest, wallet.EndRequest{ID: r.ID})
		})
}

// Cards brings cards into the state that they have by now: expired, or active again in a
// new month.
func Cards() Task {
	return expiry("cards", mask.Due, func(c mask.Card) store.Time { return c.Due }, mask.ErrNotDue,
		func(ctx context.Context, lead Lead, c mask.Card) error {
			return submit(ctx, lead, mask.RenewCard, mask.Subject{ID: c.ID})
		})
}

// expiry ends rows with one command each. End refuses with early what is not due by log time.
func expiry[T any](name string, rows func(store.Reader) iter.Seq[T], at func(T) store.Time, early *fsm.Rejection, end func(context.Context, Lead, T) error) Task {
	return dueRows(name, rows, at, 256, func(ctx context.Context, lead Lead, due []T) error {
		for _, row := range due {
			err := end(ctx, lead, row)
			if _, refused := fsm.AsRejection(err); err != nil && !refused {
				return err
			}
			if errors.Is(err, early) {
				return nil // log time is behind this clock: wait for the next look
			}
		}
		return nil
	})
}
