package account

import (
	"coffer/fsm/ledger"
	"coffer/store"
)

// CardPayment is what only a transaction of a card has.
type CardPayment struct {
	Number        uint64 `cbor:"1,keyasint,omitempty"` // of the card
	Merchant      string `cbor:"2,keyasint,omitempty"` // a Merchant as encrypted JSON
	Original      Money  `cbor:"3,keyasint,omitempty"` // as the merchant has asked for it
	Rate          string `cbor:"4,keyasint,omitempty"` // from that currency to the account's, a decimal; empty for 1
	ResponseCode  string `cbor:"5,keyasint,omitempty"`
	DeclineReason string `cbor:"6,keyasint,omitempty"`

	// What fsm/product/vaultspay/clearing keeps here, so that an authorization is one row.
	Stage            uint8         `cbor:"7,keyasint,omitempty"`
	DecidedBy        uint8         `cbor:"8,keyasint,omitempty"`
	ApproveOnTimeout bool          `cbor:"9,keyasint,omitempty"`
	Foreign          bool          `cbor:"10,keyasint,omitempty"`
	NetworkRate      bool          `cbor:"11,keyasint,omitempty"` // Rate follows from Asked, not from settings
	ExpiresAt        store.Time    `cbor:"12,keyasint,omitempty"`
	Asked            Part          `cbor:"13,keyasint,omitempty"`
	Open             Part          `cbor:"14,keyasint,omitempty"` // of Asked, what the merchant has neither claimed nor given up
	Captured         Part          `cbor:"15,keyasint,omitempty"`
	Refunded         Part          `cbor:"16,keyasint,omitempty"`
	Reversed         ledger.Amount `cbor:"17,keyasint,omitempty"`
	Charged          Charges       `cbor:"18,keyasint,omitempty"` // posted so far
	Available        ledger.Amount `cbor:"19,keyasint,omitempty"` // as an inquiry was told
	Totals           Totals        `cbor:"20,keyasint,omitempty" since:"2"`
	Forced           uint64        `cbor:"21,keyasint,omitempty" since:"2"` // record of what was cleared although this one was not approved
}

// Totals are the sums of the network's messages about a payment, which are the same in any
// order. Amounts are in the merchant's currency.
type Totals struct {
	Kept           bool          `cbor:"1,keyasint,omitempty"` // the other members are filled in
	Reversed       ledger.Amount `cbor:"2,keyasint,omitempty"` // by partial reversals
	Cancelled      bool          `cbor:"3,keyasint,omitempty"` // a reversal of the whole has come
	AtRate         ledger.Amount `cbor:"4,keyasint,omitempty"` // cleared at the rate of the authorization
	Billed         Part          `cbor:"5,keyasint,omitempty"` // cleared at other rates
	Partial        ledger.Amount `cbor:"6,keyasint,omitempty"` // of both, by clearings that were not the last
	Final          bool          `cbor:"7,keyasint,omitempty"` // the last clearing has come
	Rest           bool          `cbor:"8,keyasint,omitempty"` // and it had no amount
	RestBilled     ledger.Amount `cbor:"9,keyasint,omitempty"` // by the network for that one, in the currency of the account
	RefundedAtRate Part          `cbor:"10,keyasint,omitempty"`
}

// Part is some of a card payment without charges, in both of its currencies.
type Part struct {
	Original ledger.Amount `cbor:"1,keyasint,omitempty"`
	Billed   ledger.Amount `cbor:"2,keyasint,omitempty"`
}

// Plus adds two parts.
func (p Part) Plus(q Part) Part { return Part{p.Original + q.Original, p.Billed + q.Billed} }

// Less is what is left in each currency, at least zero.
func (p Part) Less(q Part) Part {
	return Part{max(0, p.Original-q.Original), max(0, p.Billed-q.Billed)}
}

// Merchant is where a card has paid.
type Merchant struct {
	Name    string `json:"name"`
	MCC     string `json:"mcc"`
	City    string `json:"city"`
	Country string `json:"countryCode"`
}

// Money is an amount in any currency.
type Money struct {
	Amount   ledger.Amount `cbor:"1,keyasint,omitempty"`
	Currency string        `cbor:"2,keyasint,omitempty"`
}
