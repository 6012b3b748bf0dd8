package custody

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// OwnerOf returns the user whose money a wallet or an account of suspense holds. Coins in suspense belong to
// the owner of the address that they have reached. It is empty if the books name nobody.
func OwnerOf(r store.Reader, account store.ID) store.ID {
	a, _ := ledger.Get(r, account)
	source := funds.SourceOf(r, account)
	coin, _ := asset.Find(source.Currency)
	for _, network := range coin.Networks {
		for _, d := range deposits.Scan(r, store.PairOf(store.Text(network), hashOf(source.External)), nil) {
			if d.Transaction == source.ID {
				return d.User
			}
		}
	}
	return cmp.Or(a.Owner, source.User)
}

// holdUnclaimed makes a new withdrawal one that the acting staff order for the owner of an account, without a fee.
func (w *Withdrawal) holdUnclaimed(ctx *fsm.Context, account store.ID) (transaction store.ID, err error) {
	w.AskedBy = store.ID(ctx.Actor.ID)
	w.User = OwnerOf(ctx, account)
	w.Fee = 0
	if err := cmp.Or(rbac.EnterTransaction.Require(ctx), w.checkTerms(ctx)); err != nil {
		return "", err
	}
	return w.outflow().HoldUnclaimed(ctx, account)
}
