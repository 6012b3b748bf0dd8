package account

import "coffer/fsm/ledger"

// CardPayment is what only a transaction of a card has.
type CardPayment struct {
	Number        uint64 `cbor:"1,keyasint,omitempty"` // of the card
	Merchant      string `cbor:"2,keyasint,omitempty"` // a Merchant as encrypted JSON
	Original      Money  `cbor:"3,keyasint,omitempty"` // as the merchant has asked for it
	Rate          string `cbor:"4,keyasint,omitempty"` // from that currency to the account's, a decimal; empty for 1
	ResponseCode  string `cbor:"5,keyasint,omitempty"`
	DeclineReason string `cbor:"6,keyasint,omitempty"`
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
