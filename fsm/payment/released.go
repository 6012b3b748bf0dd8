package payment

import (
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Released records a past period during which screening had blocked a credit. The money was in the books during that period,
// which can no longer be seen from the credit's line.
type Released struct {
	Tenant   string        `cbor:"1,keyasint"`
	Currency string        `cbor:"2,keyasint"`
	Amount   ledger.Amount `cbor:"3,keyasint"`
	From     store.Time    `cbor:"4,keyasint"`
	Until    store.Time    `cbor:"5,keyasint"`
	Height   uint64        `cbor:"6,keyasint"` // of the chain entry that ended the block
}

var releases = store.NewTable("payment.releases", func(r *Released) numbered { return lineAt(r.Tenant, r.Height) }).Since(screening.Since)

// Releases iterates over the Released periods of a bank account, in the order in which they ended. The safeguarding report
// needs them to explain past days.
func Releases(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, Released] {
	return releases.Scan(r, store.Text(tenant), after)
}
