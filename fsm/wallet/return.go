package wallet

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Return is money of a deposit on its way back over the rail that has brought it.
type Return struct {
	Deposit string        // transaction that is given back
	Rail    string        // empty for money without a rail
	Left    ledger.Amount // that can still go back; the rail may know of less
	Refund  store.ID      // transaction that gives it back, once it has left the wallet
	Amount  ledger.Amount // of that
}

// Returning asks the domain of rails before anything moves: it lowers what is left,
// or refuses with ErrNotRefundable. Returned tells it what has left the wallet.
var (
	Returning = fsm.NewHook[*Return]("wallet.returning")
	Returned  = fsm.NewHook[Return]("wallet.returned")
)

// NotReturned forgets a refund that its rail has refused. The caller brings the money
// back into the wallet, and an administrator may try again. It reads
// no entry, so that a rail's answer about an old deposit needs no archive.
func NotReturned(ctx *fsm.Context, r Return, currency string) {
	f, ok := refunds.Get(ctx, r.Refund)
	if !ok {
		return
	}
	height := ledger.HeightOf(r.Deposit)
	if legacyReadsRefundFromChain(ctx) {
		height, r.Amount, currency = legacyRefundInChain(ctx, r.Refund)
	}
	sum, _ := givenBacks.Get(ctx, store.Uint64(height))
	sum.Amount -= r.Amount
	sum.Final = false
	if sum.Amount > 0 {
		givenBacks.Put(ctx, sum)
	} else {
		givenBacks.Delete(ctx, store.Uint64(height))
	}
	refunds.Delete(ctx, r.Refund)
	countRefund(ctx, &f, -1, -r.Amount, currency)
}
