package account

import (
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/settings"
	"coffer/store"
)

// Charge is one cost of a payment, with the terms of its time.
type Charge struct {
	Amount  ledger.Amount `cbor:"1,keyasint"`
	Fixed   ledger.Amount `cbor:"2,keyasint,omitempty"`
	Percent string        `cbor:"3,keyasint,omitempty"`
	Foreign bool          `cbor:"4,keyasint,omitempty"` // only foreign payments cost it
}

// Charges are all costs of a payment.
type Charges []Charge

// ChargesOf is what settings ask on top of an amount, each share rounded half up. Zero costs nothing.
func ChargesOf(r store.Reader, of Type, foreign bool, amount ledger.Amount) (list Charges) {
	for _, c := range settings.Charges.Of(r) {
		if amount <= 0 || Type(c.Type) != of || c.Foreign != nil && *c.Foreign != foreign {
			continue
		}
		rate, _ := money.ParseDecimal(c.Percent, 4)           // zero for none
		twice, _ := ledger.Share(2*amount, rate, ledger.Down) // a rate below one cannot overflow
		fixed := ledger.Amount(c.Fixed)
		list = append(list, Charge{fixed + (twice+1)/2, fixed, c.Percent, c.Foreign != nil && foreign})
	}
	return list
}

// Total is their sum.
func (list Charges) Total() (sum ledger.Amount) {
	for _, c := range list {
		sum += c.Amount
	}
	return sum
}
