package payment

import (
	"fmt"

	"coffer/fsm/ledger"
	"coffer/store"
)

// Day is a day of the bank's calendar, written as the number YYYYMMDD. Zero is no day.
type Day int32

func (d Day) String() string { return fmt.Sprintf("%04d-%02d-%02d", d/10000, d/100%100, d%100) }

// Line is a booking as the bank has stated it.
type Line struct {
	Tenant string `cbor:"1,keyasint"`
	// External is unique for the bank account. Payments and what waits are known by it.
	External string        `cbor:"3,keyasint"`
	Day      Day           `cbor:"5,keyasint"`           // of the booking
	ValueDay Day           `cbor:"6,keyasint,omitempty"` // from which it bears interest
	Amount   ledger.Amount `cbor:"7,keyasint"`           // below zero for a debit
	Currency string        `cbor:"8,keyasint"`
	Batch    bool          `cbor:"9,keyasint,omitempty"`  // it is the sum of several payments
	Details  string        `cbor:"10,keyasint,omitempty"` // encrypted JSON of Details
}

// Details are what a bank says of a booking that may be personal.
type Details struct {
	Name     string `json:"name,omitempty"`    // of the other party: the payer of a credit, the payee of a debit
	Account  string `json:"account,omitempty"` // likewise
	Text     string `json:"text,omitempty"`
	EndToEnd string `json:"endToEnd,omitempty"`
	Code     string `json:"code,omitempty"` // the bank's kind of transaction
}

var lines = store.NewTable("payment.lines", func(l *Line) externalID { return externalOf(l.Tenant, Bank, l.External) }).Since(2)

// LineOf returns the line of a statement that has an id. There is none for what came by another
// rail, by hand, or before version 2.
func LineOf(r store.Reader, tenant, external string) (Line, bool) {
	return lines.Get(r, externalOf(tenant, Bank, external))
}
