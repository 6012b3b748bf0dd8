// Package hotwallet is custody with keys of our own: a customer's addresses on an EVM chain,
// its deposits, and payouts out of its hot wallet.
//
// What people ask for are functions, called by commands that have checked who may. What the
// chain says and what was signed arrive as commands of the leader. Addresses and hashes are
// lower-case text with 0x.
package hotwallet

import (
	"iter"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/settings"
	"coffer/store"
)

// Customer is a tenant with one token on one chain.
type Customer struct {
	ID       string    `cbor:"1,keyasint"`           // of the tenant
	BuiltIn  bool      `cbor:"2,keyasint,omitempty"` // lives on the built-in chain: the rail leaves it alone
	Settings Settings  `cbor:"3,keyasint"`
	Chain    Chain     `cbor:"4,keyasint"` // pinned at first contact
	Hot      string    `cbor:"5,keyasint"`
	Retired  []string  `cbor:"6,keyasint,omitempty"` // earlier hot wallets, the oldest first
	Pause    Pause     `cbor:"7,keyasint"`
	Problems []Problem `cbor:"8,keyasint,omitempty"`
	Epoch    uint32    `cbor:"9,keyasint,omitempty"` // of the last restore that has paused it

	Read       Block          `cbor:"10,keyasint"` // everything up to it is booked
	Head       uint64         `cbor:"11,keyasint,omitempty"`
	HeardAt    store.Time     `cbor:"12,keyasint,omitempty"`
	Coins      custody.Native `cbor:"13,keyasint,omitempty"` // of the hot wallet
	PayoutCost custody.Native `cbor:"14,keyasint,omitempty"` // in coins
	CreatedAt  store.Time     `cbor:"15,keyasint"`
	Gap        uint64         `cbor:"16,keyasint,omitempty"` // see Report
	Forgotten  uint64         `cbor:"17,keyasint,omitempty"` // first block that the last restored backup had not read
	Recalls    bool           `cbor:"18,keyasint,omitempty"` // logs are to be read again from there

	// Unfinal is the first block that the node has not called finalized, or 0 if it does not know that tag.
	Unfinal uint64 `cbor:"19,keyasint,omitempty" since:"2"`
	// TokenCode is the currency of its token, once the balances of version 1 have been carried over to it.
	TokenCode string `cbor:"20,keyasint,omitempty" since:"2"`
}

// Chain is what never changes of a chain and its token.
type Chain struct {
	ID         uint64 `cbor:"1,keyasint,omitempty"` // 0 until first contact
	Genesis    string `cbor:"2,keyasint,omitempty"`
	TokenKnown bool   `cbor:"3,keyasint,omitempty"`
	Decimals   uint8  `cbor:"4,keyasint,omitempty"`
	Symbol     string `cbor:"5,keyasint,omitempty"`
}

// Block names one block of one branch.
type Block struct {
	Number uint64 `cbor:"1,keyasint,omitempty"`
	Hash   string `cbor:"2,keyasint,omitempty"`
}

// Pause says that nothing new is signed.
type Pause struct {
	Since  store.Time `cbor:"1,keyasint,omitempty"`
	Reason Code       `cbor:"2,keyasint,omitempty"` // empty where an owner has paused
	Unread bool       `cbor:"3,keyasint,omitempty"` // it cannot end before a Report has reached the head
}

var customers = store.NewTable("hotwallet.customers", func(c *Customer) store.Text { return store.Text(c.ID) })

// CustomerOf returns a customer. After a restore it is paused, before any command has touched it.
func CustomerOf(r store.Reader, id string) (Customer, bool) {
	c, ok := customers.Get(r, store.Text(id))
	if ok {
		c.noticeRestore(lastEpoch(r))
	}
	return c, ok
}

// Customers visits all customers, by id.
func Customers(r store.Reader) iter.Seq[Customer] {
	return func(yield func(Customer) bool) {
		epoch := lastEpoch(r)
		for _, c := range customers.Scan(r, store.All{}, nil) {
			if c.noticeRestore(epoch); !yield(c) {
				return
			}
		}
	}
}

// Paused tells that nothing new is signed.
func (c Customer) Paused() bool { return c.Pause.Since != 0 }

// HotWallets lists the present hot wallet, then the retired ones.
func (c Customer) HotWallets() []string { return append([]string{c.Hot}, c.Retired...) }

// NextHotName is the name of the key that Rotate wants.
func (c Customer) NextHotName() string { return HotName(len(c.Retired) + 1) }

// Finality is how many confirmations a final transaction has at least. Where the node names a
// finalized block, only a setting asks for more than one.
func (c Customer) Finality(r store.Reader) uint64 {
	if set, ok := settings.ChainConfirmations.Number(r, strconv.FormatUint(c.Chain.ID, 10)); ok {
		return uint64(set)
	}
	if c.Unfinal != 0 {
		return 1
	}
	if legacyTakesBlocksForTurns(r, c.Chain.ID) {
		return legacyBSCConfirmations
	}
	return custody.ConfirmationsAt(r, c.Chain.ID)
}

// AwaitsFinality tells that the node names a finalized block, and that a block lies above it.
func (c Customer) AwaitsFinality(block uint64) bool { return c.Unfinal != 0 && block >= c.Unfinal }

// books is one customer while a command works on it.
type books struct {
	Customer
	ctx *fsm.Context
	err error // the first failure of the ledger; it undoes the command

}

// change runs work on a customer, stores it and tells of its new problems.
func change[T any](ctx *fsm.Context, id string, work func(*books) (T, error)) (result T, err error) {
	c, ok := CustomerOf(ctx, id)
	if !ok {
		return result, ErrNoCustomer
	}
	b := &books{Customer: c, ctx: ctx}
	if result, err = work(b); err != nil {
		return result, err
	}
	b.nameToken()
	b.tellProblems()
	customers.Put(ctx, b.Customer)
	return result, b.err
}

// byLeader is change for what only a node may say, of a real chain.
func byLeader(ctx *fsm.Context, id string, work func(*books) error) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	return change(ctx, id, func(b *books) (fsm.Nothing, error) {
		if b.BuiltIn {
			return fsm.Nothing{}, ErrNoCustomer
		}
		return fsm.Nothing{}, work(b)
	})
}
