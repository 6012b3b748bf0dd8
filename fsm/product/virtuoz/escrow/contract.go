// Package escrow keeps a buyer's money until the seller has delivered, or a dispute is
// decided. The life of a contract is the table in life.go.
//
// Money in escrow can always be unwound: staff resolve every contract that holds some,
// and paying out asks nothing of the parties.
package escrow

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Terms are what a contract is about. They never change; their texts are encrypted.
type Terms struct {
	Title       string        `cbor:"1,keyasint"`
	Description string        `cbor:"2,keyasint,omitempty"`
	Reference   string        `cbor:"3,keyasint,omitempty"`
	Amount      ledger.Amount `cbor:"4,keyasint"`
	Currency    string        `cbor:"5,keyasint"`
}

// Contract is one trade.
type Contract struct {
	ID         store.ID       `cbor:"1,keyasint"`
	Status     Status         `cbor:"2,keyasint"`
	Buyer      store.ID       `cbor:"3,keyasint"`
	Seller     store.ID       `cbor:"4,keyasint,omitempty"` // without one it is self-held
	Terms      Terms          `cbor:"5,keyasint"`
	FeeBPS     int64          `cbor:"6,keyasint,omitempty"` // as it was at creation
	Fee        ledger.Amount  `cbor:"7,keyasint,omitempty"` // that the seller has paid
	CreatedAt  store.Time     `cbor:"8,keyasint"`
	UpdatedAt  store.Time     `cbor:"9,keyasint"`
	Dispute    Dispute        `cbor:"10,keyasint,omitempty"` // the latest; zero for none
	Resolution Resolution     `cbor:"11,keyasint,omitempty"` // zero unless resolved
	Approvals  approval.Count `cbor:"12,keyasint,omitempty"` // of a resolution that waits
	Trail      history.Trail  `cbor:"13,keyasint"`
}

// FundingTerm is how long a contract waits for its money.
const FundingTerm = 30 * store.Day

// FundBy is when the contract is cancelled unless it is funded.
func (c *Contract) FundBy() store.Time { return c.CreatedAt.Add(FundingTerm) }

// Side is what somebody is to a contract.
type Side string

// The sides.
const (
	Buyer  Side = "buyer"
	Seller Side = "seller"
	Staff  Side = "staff"
	System Side = "system"
)

// SideOf names the side of somebody who was let act on the contract.
func (c *Contract) SideOf(kind fsm.ActorKind, actor store.ID) Side {
	switch {
	case kind != fsm.User:
		return System
	case actor == c.Buyer:
		return Buyer
	case actor == c.Seller:
		return Seller
	}
	return Staff
}

// ErrNotFound answers for an unknown contract or file, and for those of other customers.
var ErrNotFound = fsm.Reject(fsm.NotFound, "escrow_not_found")

var contracts = store.NewTable("escrow.contracts", func(c *Contract) store.ID { return c.ID })

// Get returns a contract, whoever asks.
func Get(r store.Reader, id store.ID) (Contract, bool) { return contracts.Get(r, id) }

// Find returns a contract to its parties and to staff who read contracts, with their side.
func Find(r store.Reader, who fsm.Actor, id store.ID) (Contract, Side, error) {
	c, ok := contracts.Get(r, id)
	side := c.SideOf(who.Kind, store.ID(who.ID))
	if ok && (side == Buyer || side == Seller || rbac.ListEscrows.Grants(rbac.Role(r, who))) {
		return c, side, nil
	}
	return Contract{}, "", ErrNotFound
}

// Party is what each side knows of the other.
type Party struct {
	Name     string `cbor:"1,keyasint,omitempty"` // encrypted
	Verified bool   `cbor:"2,keyasint,omitempty"`
}

// Shown is a contract with its parties, and the result of its commands.
type Shown struct {
	Contract Contract `cbor:"1,keyasint"`
	Buyer    Party    `cbor:"2,keyasint"`
	Seller   Party    `cbor:"3,keyasint"`
}

// Show adds the parties as they stand at a time.
func Show(r store.Reader, c Contract, now store.Time) Shown {
	return Shown{c, partyOf(r, c.Buyer, now), partyOf(r, c.Seller, now)}
}

func partyOf(r store.Reader, user store.ID, now store.Time) Party {
	if user == "" {
		return Party{}
	}
	u, _ := identity.Get(r, identity.VirtuOZ, user)
	return Party{Name: u.Name, Verified: kyc.Approved(r, identity.VirtuOZ, user, now)}
}
