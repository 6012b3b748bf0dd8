package wallet

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/store"
)

// Open is the input of OpenWallet.
type Open struct {
	Currency string `cbor:"1,keyasint"`           // upper case
	Name     string `cbor:"2,keyasint,omitempty"` // empty for the primary wallet
	Metadata string `cbor:"3,keyasint,omitempty"`
}

// OpenWallet opens a wallet for the acting user. Without a name it is the
// primary one of its currency, and there is only one. Who has a frozen wallet
// opens none: the money would leave by the new one.
var OpenWallet = fsm.Command[Open, Wallet]{
	Name: "wallet.open/1", Rejects: fsm.Rejections{ErrExists, ErrBadCurrency, ErrIsFrozen, identity.ErrAuthRequired},
	Words: fsm.Words{Title: "New wallet"},
}

func open(ctx *fsm.Context, c Open) (Wallet, error) {
	owner, err := user(ctx)
	if err != nil {
		return Wallet{}, err
	}
	if !slices.Contains(settings.Currencies.Of(ctx), c.Currency) {
		return Wallet{}, ErrBadCurrency
	}
	for range frozen.Scan(ctx, owner, nil) {
		return Wallet{}, ErrIsFrozen
	}
	if primary, has := Primary(ctx, owner, c.Currency); has && c.Name == "" {
		return Wallet{}, ErrExists.With(fsm.Text("walletId", string(primary.ID)))
	}
	w := Wallet{
		ID: ctx.NewID("wal"), Currency: c.Currency, Name: cmp.Or(c.Name, c.Currency+" wallet"), Metadata: c.Metadata,
		Charges: Policy(settings.MerchantCharges.Of(ctx)),
	}
	return add(ctx, owner, w)
}

// Account is the input of OpenAccount.
type Account struct {
	Currency string `cbor:"1,keyasint"` // one of those that the surface has
	Name     string `cbor:"2,keyasint"` // encrypted
	Most     int64  `cbor:"3,keyasint"` // that one user may have
}

// ErrTooMany answers who has as many wallets as the surface allows.
var ErrTooMany = fsm.Reject(fsm.Limited, "too_many_wallets")

// OpenAccount opens a wallet that no merchant may charge, on the terms of its surface. The
// first of a currency is the primary one.
var OpenAccount = fsm.Command[Account, Wallet]{
	Name: "wallet.open_account/1", Rejects: fsm.Rejections{ErrTooMany, identity.ErrAuthRequired},
	Words: fsm.Words{Title: "New wallet"},
}

func openAccount(ctx *fsm.Context, c Account) (Wallet, error) {
	owner, err := user(ctx)
	if err != nil {
		return Wallet{}, err
	}
	if held, _ := store.Collect(ByOwner(ctx, owner, nil), int(c.Most)); int64(len(held)) >= c.Most {
		return Wallet{}, ErrTooMany
	}
	return OpenFor(ctx, owner, c.Currency, c.Name)
}

// OpenFor opens a wallet that no merchant may charge, for a user of the actor's tenant.
func OpenFor(ctx *fsm.Context, owner store.ID, currency, name string) (Wallet, error) {
	return add(ctx, owner, Wallet{ID: ctx.NewID("acc"), Currency: currency, Name: name, Charges: Deny})
}

// OpenIn is OpenFor where the actor need not be of the owner's tenant.
func OpenIn(ctx *fsm.Context, tenant string, owner store.ID, currency string, suspended bool) (Wallet, error) {
	w, err := add(ctx, owner, Wallet{ID: ctx.NewID("acc"), Tenant: tenant, Currency: currency, Charges: Deny, Suspended: suspended})
	ledger.SetInactive(ctx, w.ID, suspended)
	return w, err
}

// add opens a wallet with its account in the ledger.
func add(ctx *fsm.Context, owner store.ID, w Wallet) (Wallet, error) {
	_, has := Primary(ctx, owner, w.Currency)
	w.Owner, w.Tenant, w.Status, w.Primary, w.CreatedAt = owner, cmp.Or(w.Tenant, ctx.Actor.Tenant), Active, !has, ctx.Now
	var closed []store.ID
	if w.Primary {
		closed, w.Waited = w.closedWithMoney(ctx)
		w.Waited += Balance(ctx, w.waitingFor())
	}
	wallets.Put(ctx, w)
	ledger.Open(ctx, ledger.Account{ID: w.ID, Code: ledger.Customer, Currency: w.Currency,
		Kind: ledger.Liability, Owner: owner, Tenant: w.Tenant, Flags: ledger.NoOverdraft})
	count(ctx, w.Tenant, Stats{Active: 1, Total: 1})
	identity.Audit(ctx, identity.MoneyTrail, owner, "wallet_created", fsm.Text("walletId", string(w.ID)))
	outbox.Emit(ctx, outbox.Event{Kind: "wallet.opened", Users: []store.ID{owner}, Facts: []fsm.Detail{fsm.Text("walletId", string(w.ID))}})
	return w, cmp.Or(passOn(ctx, &w), rescueAll(ctx, "", closed...))
}

// Update is the input of UpdateWallet; what is not set stays.
type Update struct {
	ID          store.ID  `cbor:"1,keyasint"`
	Name        string    `cbor:"2,keyasint,omitempty"`
	SetMetadata bool      `cbor:"3,keyasint,omitempty"`
	Metadata    string    `cbor:"4,keyasint,omitempty"` // empty clears
	Charges     Policy    `cbor:"5,keyasint,omitempty"`
	SetAllowed  bool      `cbor:"6,keyasint,omitempty"`
	Allowed     []Allowed `cbor:"7,keyasint,omitempty"`
	LimitsIn    string    `cbor:"8,keyasint,omitempty"` // currency, as the caller named limits; empty for the wallet's
}

// Updated is a wallet as it stands after a change.
type Updated struct {
	Wallet  Wallet        `cbor:"1,keyasint"`
	Balance ledger.Amount `cbor:"2,keyasint"`
}

// UpdateWallet changes what the owner may decide.
var UpdateWallet = fsm.Command[Update, Updated]{
	Name: "wallet.update/1", Rejects: fsm.Rejections{ErrNotFound, ledger.ErrCurrency, identity.ErrAuthRequired},
	Words: fsm.Words{Title: "Change of a wallet"},
}

func update(ctx *fsm.Context, c Update) (Updated, error) {
	owner, err := user(ctx)
	if err != nil {
		return Updated{}, err
	}
	w, ok := Owned(ctx, owner, c.ID)
	if !ok {
		return Updated{}, ErrNotFound
	}
	if c.LimitsIn != "" && c.LimitsIn != w.Currency {
		return Updated{}, ledger.ErrCurrency.With(fsm.Text("currency", c.LimitsIn), fsm.Text("walletCurrency", w.Currency))
	}
	w.Name, w.Charges = cmp.Or(c.Name, w.Name), cmp.Or(c.Charges, w.Charges)
	if c.SetMetadata {
		w.Metadata = c.Metadata
	}
	if c.SetAllowed {
		w.Allowed = c.Allowed
	}
	wallets.Put(ctx, w)
	identity.Audit(ctx, identity.MoneyTrail, owner, "wallet_updated", fsm.Text("walletId", string(w.ID)))
	return Updated{Wallet: w, Balance: Balance(ctx, w.ID)}, nil
}
