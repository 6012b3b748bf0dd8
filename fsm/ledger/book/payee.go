package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// payee records that an open hold will pay to an account. A hold from before version 3 has no such row.
type payee struct {
	Account store.ID `cbor:"1,keyasint"`
	Hold    store.ID `cbor:"2,keyasint"`
}

func (p *payee) key() store.Pair[store.ID, store.ID] { return store.PairOf(p.Account, p.Hold) }

var payees = store.NewTable("book.payees", (*payee).key).Since(3)

// trackPayee stores the payee row of an open hold, and deletes the row once the hold has ended.
func trackPayee(ctx *fsm.Context, h *ledger.Hold) {
	p := payee{Account: h.Credit, Hold: h.ID}
	if h.Status == ledger.Held {
		payees.Put(ctx, p)
	} else {
		payees.Delete(ctx, p.key())
	}
}

// checkNoHoldPays refuses to close an account that an open hold will pay to, because the capture
// would fail and the payer's money would stay held. The detail "holdId" names one such hold.
func checkNoHoldPays(r store.Reader, id store.ID, name string) error {
	for _, p := range payees.Scan(r, id, nil) {
		return ledger.ErrNotEmpty.With(fsm.Text("account", name), fsm.Text("holdId", string(p.Hold)), field("status"))
	}
	return nil
}
