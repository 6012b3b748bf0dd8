package ledger

import (
	"iter"

	"coffer/fsm"
	"coffer/store"
)

var (
	holdsOfTenant = store.AddIndex(holds, "tenant", func(h *Hold) (store.Pair[store.Text, store.Time], bool) {
		return store.PairOf(store.Text(h.Tenant), h.CreatedAt), h.Tenant != ""
	}).Since(2)
	holdsOfAccount = store.AddIndex(holds, "account", func(h *Hold) (store.Pair[store.ID, store.Time], bool) {
		return store.PairOf(h.Account, h.CreatedAt), true
	}).Since(2)
	holdsOfCredit = store.AddIndex(holds, "credit", func(h *Hold) (store.Pair[store.ID, store.Time], bool) {
		return store.PairOf(h.Credit, h.CreatedAt), h.Credit != ""
	}).Since(creditHoldsVersion)
	openHoldsOfCredit = store.AddIndex(holds, "open_credit", func(h *Hold) (store.Pair[store.ID, store.Time], bool) {
		return store.PairOf(h.Credit, h.CreatedAt), h.Credit != "" && h.Status == Held
	}).Since(creditHoldsVersion)
)

// creditHoldsVersion is the state-machine version from which holds can be listed by the account that they pay to.
const creditHoldsVersion = 6

// ListsHoldsByCredit reports whether HoldsPaying can be used. After an upgrade it is false until the older holds are indexed.
func ListsHoldsByCredit(r store.Reader) bool {
	return holdsOfCredit.Ready(r) && openHoldsOfCredit.Ready(r)
}

// HoldsPaying iterates over the holds that pay to an account, in the order in which they were placed. With onlyOpen it does
// not read the holds that have ended.
func HoldsPaying(order store.Order, r store.Reader, credit store.ID, onlyOpen bool, after store.Cursor) iter.Seq2[store.Cursor, Hold] {
	if onlyOpen {
		return openHoldsOfCredit.ScanIn(order, r, credit, after)
	}
	return holdsOfCredit.ScanIn(order, r, credit, after)
}

// HoldExpired is fired when a hold on a named account has expired.
var HoldExpired = fsm.NewHook[Hold]("ledger.hold_expired")

// Remaining is what a hold still reserves.
func (h *Hold) Remaining() Amount {
	if h.Status != Held {
		return 0
	}
	return h.Amount - h.Taken
}

// Holds iterates over the holds of a tenant, oldest first. If account is not empty, it iterates over the holds on that
// account instead. It requires Ready.
func Holds(r store.Reader, tenant string, account store.ID, after store.Cursor) iter.Seq2[store.Cursor, Hold] {
	return HoldsIn(store.Ascending, r, tenant, account, after)
}

// HoldsIn is like Holds, in either order.
func HoldsIn(order store.Order, r store.Reader, tenant string, account store.ID, after store.Cursor) iter.Seq2[store.Cursor, Hold] {
	if account != "" {
		return holdsOfAccount.ScanIn(order, r, account, after)
	}
	return holdsOfTenant.ScanIn(order, r, store.Text(tenant), after)
}

// Place reserves money on a named account whose balance grows with credits. It returns a rejection if the account's limit
// or status forbids that. The caller sets Account, Amount, Credit, Reference and ExpiresAt in h.
func Place(ctx *fsm.Context, h Hold) (Hold, error) {
	a, _ := accounts.Get(ctx, h.Account)
	if err := a.admits(ctx, -h.Amount, false); err != nil {
		return Hold{}, err
	}
	if err := pend(ctx, h.Account, h.Amount); err != nil {
		return Hold{}, err
	}
	h.ID = ctx.NewOrderedID("hld")
	h.Tenant = a.Tenant
	h.Status = Held
	h.CreatedAt = ctx.Now
	holds.Put(ctx, h)
	return h, nil
}

// PlaceCopy is like Place, for an open hold that another ledger has already granted. So it overrides the account's limit and
// freezes. The caller may also set Taken, which must be less than Amount.
func PlaceCopy(ctx *fsm.Context, h Hold) (Hold, error) {
	a, _ := accounts.Get(ctx, h.Account)
	h.Tenant = a.Tenant
	h.Status = Held
	h.CreatedAt = ctx.Now
	if err := a.admits(ctx, -h.Remaining(), true); err != nil {
		return Hold{}, err
	}
	pending, err := a.Pending.Plus(h.Remaining())
	if err != nil {
		return Hold{}, ErrTooLarge
	}
	a.Pending = pending
	a.save(ctx)
	h.ID = ctx.NewOrderedID("hld")
	holds.Put(ctx, h)
	return h, nil
}

// Take captures an amount, at most h.Remaining, from a hold. It only removes the reservation: the caller must then post
// the transaction, with the held account in Transaction.Covered. If final is true, Take also frees the rest and ends the
// hold.
func Take(ctx *fsm.Context, h Hold, amount Amount, final bool) (Hold, error) {
	if err := pend(ctx, h.Account, -amount); err != nil {
		return Hold{}, err
	}
	h.Taken += amount
	holds.Put(ctx, h)
	if final || h.Taken == h.Amount {
		return end(ctx, h.ID, Captured)
	}
	return h, nil
}

// Adjust sets the total amount and the expiry of an open hold on a named account. The amount must be at least h.Taken. An
// increase is checked against the account's limit and status. If nothing remains of the hold afterwards, it ends as
// Captured.
func Adjust(ctx *fsm.Context, h Hold, amount Amount, expiresAt store.Time) (Hold, error) {
	a, _ := accounts.Get(ctx, h.Account)
	if err := a.admits(ctx, min(h.Amount-amount, 0), false); err != nil {
		return Hold{}, err
	}
	if err := pend(ctx, h.Account, amount-h.Amount); err != nil {
		return Hold{}, err
	}
	h.Amount = amount
	h.ExpiresAt = expiresAt
	return Take(ctx, h, 0, false)
}
