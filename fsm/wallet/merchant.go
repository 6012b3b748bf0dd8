package wallet

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// Policy says which merchants may charge a wallet. Ids of wallets are public, and
// everybody can open a merchant key.
type Policy string

// The policies.
const (
	Allow  Policy = "allow"  // every merchant
	Listed Policy = "listed" // those that the wallet names
	Deny   Policy = "deny"   // nobody
)

// Allowed is a merchant on the list of a wallet.
type Allowed struct {
	Merchant store.ID      `cbor:"1,keyasint"`           // wallet
	Monthly  ledger.Amount `cbor:"2,keyasint,omitempty"` // most in a calendar month, without fees; 0 for no limit
}

// charged is what a merchant has charged a wallet in the month of its last charge.
type charged struct {
	Payer    store.ID      `cbor:"1,keyasint"`
	Merchant store.ID      `cbor:"2,keyasint"`
	Month    int64         `cbor:"3,keyasint"`
	Amount   ledger.Amount `cbor:"4,keyasint"`
}

type payerMerchant = store.Pair[store.ID, store.ID]

var chargedSums = store.NewTable("wallet.charged", func(c *charged) payerMerchant { return store.PairOf(c.Payer, c.Merchant) }).Scattered(store.ByKey)

// chargedOf is what a merchant has charged a wallet in this month.
func chargedOf(ctx *fsm.Context, payer, merchant store.ID) charged {
	month, _ := limits.MonthOf(ctx.Now)
	sum, _ := chargedSums.Get(ctx, store.PairOf(payer, merchant))
	if sum.Month != month {
		return charged{Payer: payer, Merchant: merchant, Month: month}
	}
	return sum
}

// allows tells whether a merchant may charge so much of a wallet now.
func (w *Wallet) allows(ctx *fsm.Context, merchant store.ID, amount ledger.Amount) bool {
	if w.Charges != Listed {
		return w.Charges == Allow
	}
	at := slices.IndexFunc(w.Allowed, func(a Allowed) bool { return a.Merchant == merchant })
	if at < 0 {
		return false
	}
	limit := w.Allowed[at].Monthly
	return limit == 0 || amount <= limit-chargedOf(ctx, w.ID, merchant).Amount
}

// ownerClaims forgets which merchants a stranger has let charge the wallets of a user.
func ownerClaims(ctx *fsm.Context, owner store.ID) error {
	var theirs []Wallet
	for _, w := range ByOwner(ctx, owner, nil) {
		theirs = append(theirs, w)
	}
	for _, w := range theirs {
		w.Charges, w.Allowed = Policy(settings.MerchantCharges.Of(ctx)), nil
		save(ctx, w)
	}
	return nil
}

// What merchant keys may do.
const (
	ScopeCharge = "charge"
	ScopeRead   = "read"
	ScopeRefund = "refund"
)

// NewMerchantKey is the input of CreateMerchantKey.
type NewMerchantKey struct {
	Wallet store.ID        `cbor:"1,keyasint"` // gets what is charged
	Key    identity.NewKey `cbor:"2,keyasint"`
	Signs  bool            `cbor:"3,keyasint,omitempty"`
}

// CreateMerchantKey makes an API key with which the acting user's shop charges
// customers. The wallet is a merchant's from then on.
var CreateMerchantKey = fsm.Command[NewMerchantKey, identity.Key]{
	Name: "wallet.create_key/1", Rejects: fsm.Rejections{ErrNotFound, identity.ErrTooManyKeys, identity.ErrAuthRequired},
}

func createKey(ctx *fsm.Context, c NewMerchantKey) (identity.Key, error) {
	owner, err := user(ctx)
	if err != nil {
		return identity.Key{}, err
	}
	w, ok := Owned(ctx, owner, c.Wallet)
	if !ok {
		return identity.Key{}, ErrNotFound
	}
	if !w.Merchant {
		w.Merchant = true
		wallets.Put(ctx, w)
	}
	return identity.AddKey(ctx, c.Key, identity.Key{Owner: owner, For: w.ID, Signs: c.Signs})
}
