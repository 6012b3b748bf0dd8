package custody

import (
	"coffer/fsm"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/store"
)

// abandon ends a withdrawal that the books know as unsigned. One from before a restore may
// have been signed and sent since, so the signer is asked and the money stays held.
func (w *Withdrawal) abandon(ctx *fsm.Context, epoch uint32) error {
	recorded := fsm.EpochBegun{Epoch: firstEpoch}
	if all := fsm.Restores(ctx); len(all) > 0 {
		recorded = all[len(all)-1]
	}
	if epoch <= recorded.Epoch && recorded.Time < w.CreatedAt {
		return w.free(ctx)
	}
	if w.onSandbox(ctx) {
		w.PlayAt = ctx.Now.Add(sandboxDelay)
	}
	w.become(ctx, Cancelling)
	return nil
}

// observeForgotten records a report on a withdrawal that a restore has lost. Only the signer
// knows its owner and amount, so staff get a flag for each transaction on the chain.
func observeForgotten(ctx *fsm.Context, n asset.Network, o *Observation) (applied bool, err error) {
	a := attempt{Withdrawal: o.Withdrawal, TxID: o.TxID}
	before, known := attempts.Get(ctx, a.key())
	if known {
		a = before
	}
	if o.Type == TransferOut {
		if !a.Seen {
			funds.Outflow{Withdrawal: a.Withdrawal, Currency: n.Coin, TxID: a.TxID}.FlagForgotten(ctx)
		}
		a.Seen, a.Confirmations = true, max(a.Confirmations, o.Confirmations)
	}
	err = a.charge(ctx, n, o)
	attempts.Put(ctx, a)
	return a != before, err
}

// Forgotten tells that a transaction belongs to a withdrawal which a restore has lost.
func Forgotten(r store.Reader, t *funds.Transaction) bool {
	return t.Reference.Type == funds.OfWithdrawal && !withdrawals.Has(r, t.Reference.ID)
}
