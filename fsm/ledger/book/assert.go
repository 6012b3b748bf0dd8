package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
)

// Bound asserts that the balance of an account lies in a range, both ends included.
type Bound struct {
	Account string        `cbor:"1,keyasint"`
	AtLeast ledger.Amount `cbor:"2,keyasint,omitempty"`
	AtMost  ledger.Amount `cbor:"3,keyasint,omitempty"`
}

// checkAssertions checks the draft's assertions against the balances that the prepared transaction will leave.
func (c *postingContext) checkAssertions(d *Draft) error {
	for _, want := range d.Asserts {
		if err := c.checkBound(Bound{Account: want.Account, AtLeast: want.Amount, AtMost: want.Amount}); err != nil {
			return err
		}
	}
	for _, want := range d.Bounds {
		if err := c.checkBound(want); err != nil {
			return err
		}
	}
	return nil
}

func (c *postingContext) checkBound(want Bound) error {
	a, err := c.account(want.Account, "assert")
	if err != nil {
		return err
	}
	if after := c.poster.Account(a.ID); after != nil {
		a = *after
	}
	balance := a.Signed(a.Balance())
	if balance < want.AtLeast || balance > want.AtMost {
		return ErrAssertion.With(field("assert"), fsm.Text("account", want.Account), fsm.Number("balance", int64(balance)))
	}
	return nil
}
