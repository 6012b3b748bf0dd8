package compliance

import (
	"iter"

	"coffer/fsm/custody"
	"coffer/fsm/product/compliance"
	"coffer/fsm/wallet/funds"
	"coffer/store"
)

// PaidAddress returns the address that the withdrawal or the deposit of a transfer pays, whatever its beneficiary's
// account says. It is empty for a transfer that an officer has made.
func PaidAddress(v *store.View, t *compliance.Transfer) string {
	if t.Facts.Direction == outgoing {
		return t.OnChain(v).Address
	}
	for _, d := range depositsUntil(v, t.CreatedAt) {
		if d.Transfer == t.ID {
			return d.Address
		}
		// Older deposits are searched only if there is one to find.
		if d.CreatedAt < t.CreatedAt && t.DepositTxID == "" {
			break
		}
	}
	return ""
}

// depositOf returns the deposit of a transaction. A deposit that comes again after a reorganisation names only its
// latest transaction, so an undone one is recognised by its facts.
func depositOf(v *store.View, t *funds.Transaction) custody.Deposit {
	isUndone := t.Status == funds.Declined || t.Status == funds.Reversed
	for _, d := range depositsUntil(v, t.CreatedAt) {
		isAlike := d.TxID == t.External && d.Asset == t.Currency && d.Amount == t.Amount && (t.User == "" || d.User == t.User)
		if d.Transaction == t.ID || isUndone && isAlike {
			return d
		}
	}
	return custody.Deposit{}
}

// depositsUntil visits deposits from a time backwards. A deposit is made at the same time as its transfer and its
// transaction unless its chain was reorganised, so a search from that time is short.
func depositsUntil(v *store.View, at store.Time) iter.Seq2[store.Cursor, custody.Deposit] {
	return custody.Deposits(v, store.CursorBefore(store.Newest(at)))
}
