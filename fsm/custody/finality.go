package custody

import (
	"cmp"

	"coffer/fsm/product/virtuoz/asset"
	"coffer/store"
)

// NetworkAt returns the network of a name, with the number of confirmations that is in force.
func NetworkAt(r store.Reader, name string) (asset.Network, bool) {
	n, known := asset.FindNetwork(name)
	if legacyCountsOneEpoch(r) {
		n.Confirmations = legacyConfirmations(n.Confirmations)
	}
	return n, known
}

// ConfirmationsAt is Confirmations by the rules that are in force.
func ConfirmationsAt(r store.Reader, chainID uint64) uint64 {
	if legacyCountsOneEpoch(r) {
		return legacyConfirmations(Confirmations(chainID))
	}
	return Confirmations(chainID)
}

// FinalAt is the number of confirmations at which the withdrawal is paid. It never changes, so that a paid one stays paid.
func (w *Withdrawal) FinalAt() int64 {
	n, _ := asset.FindNetwork(w.Terms.Network)
	return cmp.Or(w.Finality, legacyConfirmations(n.Confirmations))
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
