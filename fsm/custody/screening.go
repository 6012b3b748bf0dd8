package custody

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/fsm/wallet/funds"
	"coffer/store"
)

// Ref names a withdrawal as a subject of screening.
func (w *Withdrawal) Ref() screening.Ref {
	return screening.Ref{ID: w.ID, Kind: screening.Payout, Tenant: identity.VirtuOZ, Owner: w.User}
}

// held reports whether screening keeps a withdrawal from being signed or rolled back.
func (w *Withdrawal) held(r store.Reader) bool {
	return w.Status.State() == Requested && screening.Holds(r, w.ID)
}

func screened(ctx *fsm.Context, c *screening.Change) error {
	w, found := withdrawals.Get(ctx, c.Ref.ID)
	stopsWithdrawal := c.Blocks() || c.Rejects()
	switch {
	case !found:
		return nil
	case stopsWithdrawal && w.Status.State() != Requested:
		return screening.ErrUnfit
	case c.Rejects():
		w.Cause = "declined"
		return w.abandon(ctx, firstEpoch)
	}
	return funds.Park(ctx, w.Transaction, c)
}
