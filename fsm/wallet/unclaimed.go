package wallet

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Unclaimed records a wallet with money that its owner cannot reach. Either the wallet is closed and the owner has no open
// wallet in the same currency, or the owner is deleted. The row is kept until the wallet is empty.
type Unclaimed struct {
	Platform string   `cbor:"1,keyasint"`
	Wallet   store.ID `cbor:"2,keyasint"`
	Tenant   string   `cbor:"3,keyasint"`
	Owner    store.ID `cbor:"4,keyasint"`
	Currency string   `cbor:"5,keyasint"`
	// Module is the module of the movement that brought the money. It is copied here because that movement's chain entry
	// may be erased later.
	Module string     `cbor:"6,keyasint"`
	Since  store.Time `cbor:"7,keyasint"`
}

var unclaimed = store.NewTable("wallet.unclaimed", func(u *Unclaimed) store.Pair[store.Text, store.ID] {
	return store.PairOf(store.Text(u.Platform), u.Wallet)
}).Since(2)

// AllUnclaimed iterates over the unclaimed wallets of a platform. Staff have to decide what happens to their money.
func AllUnclaimed(r store.Reader, platform string, after store.Cursor) iter.Seq2[store.Cursor, Unclaimed] {
	return unclaimed.Scan(r, store.Text(platform), after)
}

// UnclaimedSince returns the time at which a wallet was listed as unclaimed, or zero if it is not listed.
func UnclaimedSince(r store.Reader, platform string, id store.ID) store.Time {
	row, _ := unclaimed.Get(r, store.PairOf(store.Text(platform), id))
	return row.Since
}

// Abandoned reports whether the owner can no longer use the wallet: it is closed, or the owner is deleted.
func (w *Wallet) Abandoned(r store.Reader) bool {
	_, present := identity.Active(r, w.Tenant, w.Owner)
	return w.Status == Closed || !present
}

// successor returns the wallet that receives money which arrives in w after w was closed. That is the owner's primary
// wallet in the same currency, or else any other that is not closed. The id is empty if there is none.
func (w *Wallet) successor(r store.Reader) store.ID {
	if primary, ok := Primary(r, w.Owner, w.Currency); ok {
		return primary.ID
	}
	for _, other := range ByOwner(r, w.Owner, nil) {
		if other.Currency == w.Currency && other.Status != Closed {
			return other.ID
		}
	}
	return ""
}

// forwarding is the operation that moves money from a closed wallet to its successor. Transaction histories show it as a
// transfer between the owner's wallets.
var forwarding = Operation{
	Kind: transferring.Kind, Action: passingOn.Action, Event: passingOn.Event, Uncounted: true,
	Payer: Side{Missing: ErrNotFound, Fact: true, Unstoppable: true}, Payee: Side{Missing: ErrNotFound, Fact: true, Notice: "payment_received"},
}

// rescue keeps money from getting stuck in an abandoned wallet. If the wallet is closed and has a successor, rescue moves
// the balance there. Otherwise it lists the wallet as unclaimed. It removes an empty wallet from that list.
func rescue(ctx *fsm.Context, module string, id store.ID) error {
	w, ok := wallets.Get(ctx, id)
	if legacyStrandsMoney(ctx) || !ok || !w.Abandoned(ctx) {
		return nil
	}
	platform := identity.PlatformOf(ctx, w.Tenant)
	key := store.PairOf(store.Text(platform), id)
	row, listed := unclaimed.Get(ctx, key)
	if !listed {
		row = Unclaimed{Platform: platform, Wallet: id, Tenant: w.Tenant, Owner: w.Owner, Currency: w.Currency, Module: module, Since: ctx.Now}
	}
	switch has, to := Balance(ctx, id), w.successor(ctx); {
	case has <= 0:
		unclaimed.Delete(ctx, key)
	case w.Status == Closed && to != "":
		op := forwarding
		op.By, op.Tenant = w.Owner, w.Tenant
		_, err := Move(ctx, &op, &Transfer{From: id, To: to, Amount: has, Booking: Booking{Module: row.Module}})
		return err
	case !listed:
		unclaimed.Put(ctx, row)
		w.screenDeletedOwner(ctx)
	}
	return nil
}

// screenDeletedOwner requests a screening check if the wallet's owner is deleted, which stops the money until the check is
// done. The periodic rounds of screening skip deleted customers without money, so this owner's last check may be old.
func (w *Wallet) screenDeletedOwner(ctx *fsm.Context) {
	_, present := identity.Active(ctx, w.Tenant, w.Owner)
	if !legacySkipsDeletedOwners(ctx) && !present {
		screening.Ask(ctx, screening.Ref{ID: w.Owner, Kind: screening.Customer, Tenant: w.Tenant, Owner: w.Owner})
	}
}

// closedWithMoney returns the owner's closed wallets in w's currency that still hold money, and the sum of their balances.
// When w is opened as a primary wallet, that money is forwarded to it.
func (w *Wallet) closedWithMoney(r store.Reader) (ids []store.ID, sum ledger.Amount) {
	for _, old := range ByOwner(r, w.Owner, nil) {
		if old.Status != Closed || old.Currency != w.Currency {
			continue
		}
		if has := Balance(r, old.ID); has > 0 {
			ids, sum = append(ids, old.ID), sum+has
		}
	}
	return ids, sum
}

// rescueAll calls rescue for each wallet, and returns the first error. It skips empty ids. The module is that of the
// movement which has changed the wallets' balances.
func rescueAll(ctx *fsm.Context, module string, ids ...store.ID) (err error) {
	for _, id := range ids {
		if id != "" {
			err = cmp.Or(err, rescue(ctx, module, id))
		}
	}
	return err
}
