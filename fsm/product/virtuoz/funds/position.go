package funds

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/wallet"
	"coffer/store"
)

// position is a customer's money in one currency. It is made when the first comes.
type position struct {
	User     store.ID      `cbor:"1,keyasint"`
	Currency string        `cbor:"2,keyasint"`
	Wallet   store.ID      `cbor:"3,keyasint"`
	InEscrow ledger.Amount `cbor:"4,keyasint,omitempty"` // as a buyer
	Opening  store.ID      `cbor:"5,keyasint,omitempty"` // the transaction, until it is taken back
	Incoming ledger.Amount `cbor:"6,keyasint,omitempty"`
}

var positions = store.NewTable("funds.positions", func(p *position) store.Pair[store.ID, store.Text] {
	return store.PairOf(p.User, store.Text(p.Currency))
}).Scattered(store.ByKey)

// positionOf has no wallet for who never had the currency.
func positionOf(r store.Reader, user store.ID, currency string) position {
	p, _ := positions.Get(r, store.PairOf(user, store.Text(currency)))
	p.User, p.Currency = user, currency
	return p
}

// positionsOf has at most one for each currency.
func positionsOf(r store.Reader, user store.ID) (all []position) {
	for _, p := range positions.Scan(r, user, nil) {
		all = append(all, p)
	}
	return all
}

// open returns a position with a wallet.
func open(ctx *fsm.Context, user store.ID, currency string) (position, error) {
	p := positionOf(ctx, user, currency)
	if p.Wallet != "" {
		return p, nil
	}
	m, _ := member.Get(ctx, user)
	w, err := wallet.OpenIn(ctx, identity.VirtuOZ, user, currency, m.Status == member.Suspended)
	p.Wallet = w.ID
	positions.Put(ctx, p)
	return p, err
}

// Balance is what a customer has in one currency.
type Balance struct {
	Currency  string        `cbor:"1,keyasint"`
	Available ledger.Amount `cbor:"2,keyasint,omitempty"`
	Held      ledger.Amount `cbor:"3,keyasint,omitempty"` // for whatever reason
	InEscrow  ledger.Amount `cbor:"4,keyasint,omitempty"` // paid into contracts that are open
	Incoming  ledger.Amount `cbor:"5,keyasint,omitempty"` // seen on a chain, not yet credited
}

// BalancesOf returns the balance in USD, then those in all other currencies that a customer ever had.
func BalancesOf(r store.Reader, user store.ID) []Balance {
	all := []Balance{{Currency: "USD"}}
	for _, p := range positionsOf(r, user) {
		a, _ := ledger.Get(r, p.Wallet)
		if b := (Balance{p.Currency, a.Available(), a.Pending, p.InEscrow, p.Incoming}); b.Currency == all[0].Currency {
			all[0] = b
		} else {
			all = append(all, b)
		}
	}
	return all
}

func available(r store.Reader, account store.ID) ledger.Amount {
	a, _ := ledger.Get(r, account)
	return a.Available()
}

// covers refuses more than an account has available.
func covers(r store.Reader, account store.ID, amount ledger.Amount, currency string) error {
	return coversBeside(r, account, 0, amount, currency)
}

// coversBeside is covers for an account on which a further sum is withheld.
func coversBeside(r store.Reader, account store.ID, further, amount ledger.Amount, currency string) error {
	a, _ := ledger.Get(r, account)
	withheld := a.Withheld(r).PlusCapped(further)
	if has := a.Available() - withheld; has < amount {
		refusal := ErrInsufficient.With(fsm.Number("required", int64(amount)), fsm.Number("balance", int64(has)), fsm.Text("currency", currency))
		return ledger.NamingRecall(refusal, withheld)
	}
	return nil
}

// tellOwner tells a customer how a wallet stands, after the chain entry at a height if money
// has moved. Holds by staff never call it.
func tellOwner(ctx *fsm.Context, account store.ID, height uint64) {
	if ledger.IsSystem(account) {
		return
	}
	a, _ := ledger.Get(ctx, account)
	history.Record(ctx, history.Event{Kind: history.WalletUpdated, Object: a.Owner, Owner: a.Owner, Currency: a.Currency, Height: height,
		Facts: []fsm.Detail{fsm.Number("available", int64(a.Available())), fsm.Number("held", int64(a.Pending))}})
}

// wallet is the customer's, or the account of suspense that stands in for it.
func (t *Transaction) wallet(r store.Reader) store.ID {
	if t.PaidFrom != "" {
		return house(ledger.Suspense, t.Currency, string(t.PaidFrom))
	}
	return positionOf(r, t.User, t.Currency).Wallet
}

// hold sets the money of a pending debit aside.
func (t *Transaction) hold(ctx *fsm.Context) error {
	if err := covers(ctx, t.wallet(ctx), t.Amount, t.Currency); err != nil {
		return err
	}
	if t.Type.Manual() && !wallet.Screened(ctx, t.wallet(ctx)) { // staff may take money from a suspended customer
		return ledger.SetHold(ctx, t.ID, t.wallet(ctx), t.Amount)
	}
	return wallet.Hold(ctx, t.ID, t.wallet(ctx), t.Amount)
}

// release ends the hold of a pending debit.
func (t *Transaction) release(ctx *fsm.Context) error {
	return ledger.SetHold(ctx, t.ID, t.wallet(ctx), 0)
}
