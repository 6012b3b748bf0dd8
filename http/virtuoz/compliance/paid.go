package compliance

import (
	"coffer/fsm/custody"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/store"
)

// PaidAddress returns the address that the withdrawal or the deposit of a transfer pays, whatever its beneficiary's
// account says. It is empty for a transfer that an officer has made.
func PaidAddress(v *store.View, t *compliance.Transfer) string {
	if t.Facts.Direction == outgoing {
		return t.OnChain(v).Address
	}
	return custody.DepositOfTransfer(v, t.ID).Address
}
