package payment

import (
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Released is a time for which a credit was blocked. The books had its money then, which its line no longer shows.
type Released struct {
	Tenant   string        `cbor:"1,keyasint"`
	Currency string        `cbor:"2,keyasint"`
	Amount   ledger.Amount `cbor:"3,keyasint"`
	From     store.Time    `cbor:"4,keyasint"`
	Until    store.Time    `cbor:"5,keyasint"`
	Height   uint64        `cbor:"6,keyasint"` // of the entry that has ended it
}

var releases = store.NewTable("payment.releases", func(r *Released) numbered { return lineAt(r.Tenant, r.Height) }).Since(screening.Since)

// Releases iterates over those of a bank account, the oldest first. Safeguarding needs them to explain past days.
func Releases(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, Released] {
	return releases.Scan(r, store.Text(tenant), after)
}
