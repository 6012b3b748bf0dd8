package bankfile

import (
	"coffer/fsm/money"
)

const (
	unitedStates = "US"
	// nonUrgent is the service level by which banks in the US tell ACH from a wire.
	nonUrgent = "NURG"
)

func (p *Payout) isACH(r route) bool {
	return r.from == unitedStates && r.to == unitedStates && p.Currency == "USD" && p.isToAccount()
}

// WrongRoutingNumber is the cause for which such a payout is left out.
const WrongRoutingNumber = "has a bank code that is not a US routing number of nine digits with a valid check digit"

// HasWrongRoutingNumber reports whether a payout goes to a bank in the US under a code that no such bank can have.
func (b *Batch) HasWrongRoutingNumber(p *Payout) bool {
	code := codeSeparators.Replace(p.To.Electronic().BankCode)
	return code != "" && p.isToAccount() && p.routeFrom(b.Debtor).to == unitedStates && !money.IsRoutingNumber(code)
}
