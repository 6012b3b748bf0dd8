package account

import (
	"coffer/fsm"
	"coffer/fsm/identity/holder"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// An account that the app has blocked or closed, and each account of a holder who is not
// active, is stopped like a frozen wallet.
func init() {
	wallet.AddGuard(func(r store.Reader, id store.ID) bool {
		a, ours := OfWallet(r, id)
		if !ours {
			return false
		}
		h, _ := holder.Get(r, a.Tenant, a.Holder)
		return a.Status != Active || h.Status != holder.Active
	})
}

// forward sends what has come back to a closed account on to an active one of its holder in
// that currency. Without one the money stays, and the app can reopen the account.
func (a *Account) forward(ctx *fsm.Context, amount ledger.Amount) error {
	if a.Status != Closed || ctx.Version < 2 {
		return nil
	}
	amount = min(amount, a.Funds(ctx).Available)
	for _, to := range OfHolder(ctx, a.Tenant, a.Holder) {
		if to.Status == Active && to.Currency == a.Currency && amount > 0 {
			t := Begin(ctx, a, Transfer)
			t.Amount, t.State = amount, Succeeded
			err := t.Send(ctx, &to, true)
			t.Save(ctx)
			return err
		}
	}
	return nil
}
