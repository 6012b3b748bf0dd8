package wallet

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Operation is one way in which money moves: who may stand on its two sides,
// what it costs and what limits it. The domain that does it declares it once.
type Operation struct {
	Kind   string // of the chain entry, such as "transfer"
	Action string // of the audit row
	Event  string // for the outside; empty where another movement of the command tells
	Payer  Side
	Payee  Side
	Fee    bool                     // the payer bears one on top of the amount
	Cap    *fsm.Rejection           // answers more than one movement may carry; nil is ErrAboveCap
	Daily  *fsm.Rejection           // answers more than a payee may get from outside in a day; nil without a cap
	Allow  func(*fsm.Context) error // comes ahead of all checks but that of a used reference and the cap; may be nil
	// FeeTo is the tenant's account that takes the fee, ledger.Fees when empty. Back is
	// a fee that comes from there and goes to the payee with the amount.
	FeeTo string
	Back  ledger.Amount
	// Uncounted movements take back what rails have taken back: no limit counts them.
	Uncounted bool
	Overdraft bool // the payer's wallet may fall below zero
	// Agree comes once the payer's wallet is known to take part; may be nil. Only then
	// does Cap apply: it tells what the payer is.
	Agree  func(*fsm.Context, *Transfer) error
	Public []ledger.Member // of meta of the chain entry

	// What a command says in its own copy.
	By      store.ID        // for whom it is done where no user asks, such as the owner of an API key
	Tenant  string          // whose books it is in, where they need not be the actor's
	Private []ledger.Member // of the chain entry, never published
	Facts   []fsm.Detail    // of the event
	// From and To name the two sides of the chain entry where its wallets do not.
	From, To string
	// Beside are further postings of the same entry, such as the other shares of a split.
	Beside []ledger.Posting
}

// Side says who may stand on one side of an operation: a customer's wallet, or
// one of the tenant's own accounts.
type Side struct {
	System   string         // code of the tenant's account in the currency of the other side
	Rail     string         // which part of that account; empty for the account itself
	Own      bool           // only wallets of the acting user
	Missing  *fsm.Rejection // answers a wallet that is not there, or not the user's
	Inactive *fsm.Rejection // answers a wallet that takes no part at present; nil is ErrInactive for a payer, and lets a payee take part
	Notice   string         // what its owner finds among the notifications; empty for nothing
	// Fact lets the wallet take part in any state, because the movement books what has happened
	// (a clearing, a return, a refund) or what staff have ordered. Inactive then refuses only in version 1.
	Fact bool
	// Unstoppable lets a payer pay whom screening stops. It is for what has happened outside, and for money
	// that stays with its owner. What staff order is not.
	Unstoppable bool
}

// open puts a tenant's own account on its side, opposite a wallet.
func (s *Side) open(a, opposite *ledger.Account) {
	if s.System != "" && opposite.ID != "" {
		a.ID, a.Tenant, a.Currency = ledger.Clearing(opposite.Tenant, s.System, opposite.Currency, s.Rail), opposite.Tenant, opposite.Currency
	}
}

// Booking names movements in the records of the product that asks for them. A
// surface declares it once.
type Booking struct {
	Module string `cbor:"1,keyasint,omitempty"` // of chain entries and scores
	Score  string `cbor:"2,keyasint,omitempty"` // kind of event that both customers earn; empty for none
	Weight int64  `cbor:"3,keyasint,omitempty"` // of the score
	// Exempt movements cost no fee and meet no cap: a partner answers for its users.
	Exempt   bool `cbor:"4,keyasint,omitempty"`
	Numbered bool `cbor:"5,keyasint,omitempty"` // they become lines of their wallets and owners, see Lines
}

// Transfer is one movement of money, as it is asked for.
type Transfer struct {
	From      store.ID      `cbor:"1,keyasint"`           // empty for the acting user's primary wallet
	To        store.ID      `cbor:"2,keyasint,omitempty"` // or
	ToEmail   string        `cbor:"3,keyasint,omitempty"` // keyed hash of the address; means the primary wallet
	Amount    ledger.Amount `cbor:"4,keyasint"`
	Currency  string        `cbor:"5,keyasint,omitempty"` // as the caller named it; empty for the wallet's
	Memo      string        `cbor:"6,keyasint,omitempty"`
	Reference string        `cbor:"7,keyasint,omitempty"` // the caller's own key of it, for good
	Booking   Booking       `cbor:"8,keyasint,omitempty"` // not in rows of TransferMany, which have one for all
}

// Moved is a movement that has happened. Of a tenant's own accounts it
// shows nothing.
type Moved struct {
	Out         string        `cbor:"1,keyasint,omitempty"` // transaction id as the payer sees it
	In          string        `cbor:"2,keyasint,omitempty"` // and as the payee does
	Currency    string        `cbor:"3,keyasint"`
	Amount      ledger.Amount `cbor:"4,keyasint"`
	Fee         ledger.Amount `cbor:"5,keyasint,omitempty"`
	FromBalance ledger.Amount `cbor:"6,keyasint,omitempty"`
	ToBalance   ledger.Amount `cbor:"7,keyasint,omitempty"`
	HideTo      bool          `cbor:"8,keyasint,omitempty"` // the payee's balance is not shown
	Entry       string        `cbor:"9,keyasint"`
	At          store.Time    `cbor:"10,keyasint"`
	Repeated    bool          `cbor:"11,keyasint,omitempty"` // answered from the payment reference
	Frontend    string        `cbor:"12,keyasint"`           // where receipts are shown
	Payee       store.ID      `cbor:"13,keyasint,omitempty"` // whom the money goes to, where the payer may not know it
	PayeeName   string        `cbor:"14,keyasint,omitempty"` // as state has it
}
