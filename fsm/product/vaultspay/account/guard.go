package account

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/holder"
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
	wallet.AddFreeze(func(r store.Reader, id store.ID) bool {
		a, _ := OfWallet(r, id)
		return a.Status == Blocked
	})
}

var closedAccounts = store.AddIndex(accounts, "closed", func(a *Account) (store.Text, bool) {
	return store.Text(a.Tenant), a.Status == Closed
}).Since(5)

// AllClosed iterates over the closed accounts of an app. It finds none until the leader has filled its index,
// soon after the upgrade to version 5 is finalized.
func AllClosed(r store.Reader, tenant string) iter.Seq2[store.Cursor, Account] {
	if !closedAccounts.Ready(r) {
		return func(func(store.Cursor, Account) bool) {}
	}
	return closedAccounts.Scan(r, store.Text(tenant), nil)
}

// forward sends what has come back to a closed account on to an active one of its holder in
// that currency. Without one the money stays, and the app can reopen the account.
func (a *Account) forward(ctx *fsm.Context, amount ledger.Amount) error {
	if a.Status != Closed || legacyStrandsMoney(ctx) {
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
