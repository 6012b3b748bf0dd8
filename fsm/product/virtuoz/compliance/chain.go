package compliance

import (
	"cmp"

	"coffer/fsm/custody"
	"coffer/store"
)

// OnChain is what custody knows of the coins of a transfer. No exchange can change it.
type OnChain struct {
	Address string // that its withdrawal pays; empty for other transfers
	TxID    string // empty until the signer reports one; encrypted for a deposit
}

// OnChain reads a withdrawal's facts from the withdrawal itself. So they hold for records of every
// release, and follow a transaction that the signer replaces.
func (t *Transfer) OnChain(r store.Reader) OnChain {
	w, _ := custody.GetWithdrawal(r, t.Withdrawal)
	return OnChain{Address: w.Terms.To, TxID: cmp.Or(w.TxID, t.DepositTxID)}
}

// HasLeft reports whether the transfer has a withdrawal whose money has left.
func (t *Transfer) HasLeft(r store.Reader) bool {
	w, _ := custody.GetWithdrawal(r, t.Withdrawal)
	return w.Left()
}
