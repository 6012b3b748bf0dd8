package task

import (
	"context"
	"errors"
	"iter"
	"time"

	"coffer/fsm"
	"coffer/fsm/card/mask"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Expiry ends holds whose time has come.
func Expiry() Task {
	return expiry("expiry", ledger.HoldsDue, func(h ledger.Hold) (store.ID, store.Time) { return h.ID, h.ExpiresAt },
		ledger.ErrNotDue, func(c fsm.Caller, lead Lead, id store.ID) error {
			_, err := ledger.ExpireHold.Submit(c, lead, ledger.Expire{ID: id})
			return err
		})
}

// Requests ends payment requests whose time has come.
func Requests() Task {
	return expiry("requests", wallet.RequestsDue, func(r wallet.PaymentRequest) (store.ID, store.Time) { return r.ID, r.ExpiresAt },
		wallet.ErrRequestNotDue, func(c fsm.Caller, lead Lead, id store.ID) error {
			_, err := wallet.ExpireRequest.Submit(c, lead, wallet.EndRequest{ID: id})
			return err
		})
}

// Cards brings cards into the state that they have by now: expired, or active again in a
// new month.
func Cards() Task {
	return expiry("cards", mask.Due, func(c mask.Card) (store.ID, store.Time) { return c.ID, c.Due },
		mask.ErrNotDue, func(c fsm.Caller, lead Lead, id store.ID) error {
			_, err := mask.RenewCard.Submit(c, lead, mask.Subject{ID: id})
			return err
		})
}

// expiredPerPass bounds one pass of expiry.
const expiredPerPass = 256

// expiry is a task that ends rows at a time of their own, the earliest first. End
// refuses with early what is not due by log time.
func expiry[T any](name string, due func(store.Reader) iter.Seq[T], of func(T) (store.ID, store.Time),
	early *fsm.Rejection, end func(fsm.Caller, Lead, store.ID) error) Task {
	next := func(r store.Reader, _ store.Time) (store.Time, bool) {
		for row := range due(r) {
			_, at := of(row)
			return at, true
		}
		return 0, false
	}
	pass := func(ctx context.Context, lead Lead) error {
		var ended []store.ID
		now := store.TimeOf(time.Now())
		err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
			for row := range due(v) {
				id, at := of(row)
				if at > now || len(ended) == expiredPerPass {
					break
				}
				ended = append(ended, id)
			}
			return nil
		})
		if err != nil {
			return err
		}
		for _, id := range ended {
			err := end(lead.Caller(ctx), lead, id)
			if _, refused := fsm.AsRejection(err); err != nil && !refused {
				return err
			}
			if errors.Is(err, early) {
				return nil // log time is behind this clock: wait for the next look
			}
		}
		return nil
	}
	return Task{Name: name, Next: next, Pass: pass}
}
