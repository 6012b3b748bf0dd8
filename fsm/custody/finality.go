package custody

import "coffer/store"

// ConfirmationsAt is Confirmations by the rules that are in force.
func ConfirmationsAt(r store.Reader, chainID uint64) uint64 {
	if legacyCountsOneEpoch(r) {
		return legacyConfirmations(Confirmations(chainID))
	}
	return Confirmations(chainID)
}

// Finalize lets the word of a chain count in place of the confirmations: what it has finalized has
// enough of them, and anything else has at most one too few.
func (o *Observation) Finalize(r store.Reader, finalized bool) {
	n, _ := NetworkAt(r, o.Network)
	if w, found := withdrawals.Get(r, o.Withdrawal); found && o.Type == TransferOut {
		n = w.network()
	}
	if finalized {
		o.Confirmations = max(o.Confirmations, n.Confirmations)
	} else {
		o.Confirmations = min(o.Confirmations, n.Confirmations-1)
	}
}
