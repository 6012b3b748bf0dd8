package wallet

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Close is the input of CloseWallet.
type Close struct {
	ID store.ID `cbor:"1,keyasint"`
}

// Closing asks other domains whether an empty wallet may close. They refuse with
// ErrPayouts while money of it is on its way.
var Closing = fsm.NewHook[Wallet]("wallet.closing")

// CloseWallet ends an empty wallet for good. If it was primary, the oldest
// active one of its currency takes its place.
var CloseWallet = fsm.Command[Close, fsm.Nothing]{
	Name:    "wallet.close/1",
	Rejects: fsm.Rejections{ErrNotFound, ErrAlreadyClosed, ErrIsFrozen, ErrNotEmpty, ErrPayouts, identity.ErrAuthRequired},
	Words:   fsm.Words{Title: "Closing of a wallet"},
}

func closeWallet(ctx *fsm.Context, c Close) (fsm.Nothing, error) {
	owner, err := user(ctx)
	if err != nil {
		return fsm.Nothing{}, err
	}
	w, ok := Owned(ctx, owner, c.ID)
	if !ok {
		return fsm.Nothing{}, ErrNotFound
	}
	if w.Status == Closed {
		return fsm.Nothing{}, ErrAlreadyClosed
	}
	if w.Status == Frozen || Screened(ctx, w.ID) {
		return fsm.Nothing{}, ErrIsFrozen
	}
	if !empty(ctx, w.ID) {
		return fsm.Nothing{}, ErrNotEmpty
	}
	if err := Closing.Fire(ctx, w); err != nil {
		return fsm.Nothing{}, err
	}
	if len(approval.StrandedOn(ctx, ctx.Now, w.ID)) > 0 { // The customer is not told what staff have requested.
		return fsm.Nothing{}, ErrPayouts
	}
	shut(ctx, w)
	identity.Audit(ctx, identity.MoneyTrail, owner, "wallet_closed", fsm.Text("walletId", string(w.ID)))
	return fsm.Nothing{}, nil
}

func empty(ctx *fsm.Context, id store.ID) bool {
	a, _ := ledger.Get(ctx, id)
	return a.Balance() == 0 && a.Pending == 0
}

// shut closes a wallet and passes its place as primary on.
func shut(ctx *fsm.Context, w Wallet) {
	delta := Stats{Active: -1}
	if w.Status == Frozen {
		delta = Stats{Frozen: -1}
	}
	wasPrimary := w.Primary
	w.Status, w.Primary = Closed, false
	save(ctx, w)
	count(ctx, w.Tenant, delta)
	if wasPrimary {
		promoteOldest(ctx, w.Owner, w.Currency)
	}
}

func promoteOldest(ctx *fsm.Context, owner store.ID, currency string) {
	var oldest Wallet
	for _, w := range ByOwner(ctx, owner, nil) {
		if w.Currency == currency && w.Status == Active {
			oldest = w // they come newest first
		}
	}
	if oldest.ID != "" {
		oldest.Primary = true
		save(ctx, oldest)
	}
}

// Freeze is the input of FreezeWallet and UnfreezeWallet.
type Freeze struct {
	ID     store.ID `cbor:"1,keyasint"`
	Reason string   `cbor:"2,keyasint"`
}

// FreezeWallet stops every debit and credit of a wallet. Only an
// identity.MoneyAdmin may.
var FreezeWallet = fsm.Command[Freeze, fsm.Nothing]{
	Name: "wallet.freeze/1", Rejects: fsm.Rejections{identity.ErrForbidden, ErrNotActive, identity.ErrSecondPerson},
	Words: fsm.Words{Title: "Freeze of a wallet", Act: "freeze {party:ID}", Group: "customers"},
}

func freeze(ctx *fsm.Context, c Freeze) (fsm.Nothing, error) {
	w, err := administered(ctx, c.ID, Active, ErrNotActive)
	if err != nil {
		return fsm.Nothing{}, err
	}
	w.Status, w.FrozenReason = Frozen, c.Reason
	save(ctx, w)
	count(ctx, w.Tenant, Stats{Active: -1, Frozen: 1})
	tell(ctx, w, "wallet_frozen", "wallet.frozen", c.Reason)
	return fsm.Nothing{}, nil
}

// UnfreezeWallet makes a frozen wallet active again.
var UnfreezeWallet = fsm.Command[Freeze, fsm.Nothing]{
	Name: "wallet.unfreeze/1", Rejects: fsm.Rejections{identity.ErrForbidden, ErrNotFrozen, identity.ErrSecondPerson},
	Words: fsm.Words{Title: "Unfreezing of a wallet", Act: "unfreeze {party:ID}", Group: "customers"},
}

func unfreeze(ctx *fsm.Context, c Freeze) (fsm.Nothing, error) {
	w, err := administered(ctx, c.ID, Frozen, ErrNotFrozen)
	if err != nil {
		return fsm.Nothing{}, err
	}
	w.Status, w.FrozenReason = Active, ""
	w.Suspended = w.Suspended || !legacyReopensAbandoned(ctx) && w.Abandoned(ctx) // nobody pays into the wallet of a deleted user
	if _, has := Primary(ctx, w.Owner, w.Currency); !has {
		w.Primary = true
	}
	save(ctx, w)
	count(ctx, w.Tenant, Stats{Active: 1, Frozen: -1})
	tell(ctx, w, "wallet_unfrozen", "wallet.unfrozen", c.Reason)
	return fsm.Nothing{}, passOn(ctx, &w)
}

// administered returns a wallet in the wanted state to an administrator whom it does
// not concern.
func administered(ctx *fsm.Context, id store.ID, status Status, otherwise *fsm.Rejection) (Wallet, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return Wallet{}, identity.ErrForbidden
	}
	w, ok := Get(ctx, ctx.Actor.Tenant, id)
	if !ok || w.Status != status {
		return Wallet{}, otherwise
	}
	return w, kyc.Unconcerned(ctx, w.Owner)
}

func tell(ctx *fsm.Context, w Wallet, action, event, reason string) {
	details := []fsm.Detail{fsm.Text("walletId", string(w.ID)), fsm.Text("status", string(w.Status)), fsm.Text("reason", reason)}
	identity.Audit(ctx, identity.MoneyTrail, w.Owner, action, details...)
	outbox.Notify(ctx, outbox.Notice{User: w.Owner, Kind: action, Ref: string(w.ID)})
	outbox.Emit(ctx, outbox.Event{Kind: event, Users: []store.ID{w.Owner}, Facts: details})
}

// frozenAtDeletion is the FrozenReason of a wallet that only the deletion of its owner has frozen.
const frozenAtDeletion = "account_deleted"

// ownerDeleted closes a deleted user's empty wallets and freezes the others.
func ownerDeleted(ctx *fsm.Context, owner store.ID) error {
	var open []Wallet
	for _, w := range ByOwner(ctx, owner, nil) {
		if w.Status != Closed {
			open = append(open, w)
		}
	}
	for _, w := range open {
		w, _ = wallets.Get(ctx, w.ID) // it may have become primary meanwhile
		if empty(ctx, w.ID) && Closing.Fire(ctx, w) == nil {
			shut(ctx, w)
			continue
		}
		if w.Status == Active {
			count(ctx, w.Tenant, Stats{Active: -1, Frozen: 1})
		}
		if w.Status == Active || LegacyIgnoresFreezeOfUnclaimed(ctx) {
			w.Status, w.FrozenReason = Frozen, frozenAtDeletion
		}
		save(ctx, w)
		if err := rescue(ctx, "", w.ID); err != nil {
			return err
		}
	}
	return nil
}
