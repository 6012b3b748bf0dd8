package custody

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/store"
)

// attempt is one transaction on a chain for a withdrawal. A signer who raises the fee makes another.
type attempt struct {
	Withdrawal    store.ID      `cbor:"1,keyasint"`
	TxID          string        `cbor:"2,keyasint,omitempty"` // none for a failure that names none
	Seen          bool          `cbor:"3,keyasint,omitempty"`
	Confirmations int64         `cbor:"4,keyasint,omitempty"`
	NetworkFee    ledger.Amount `cbor:"5,keyasint,omitempty"`
	FeePosted     bool          `cbor:"6,keyasint,omitempty"`
}

func (a *attempt) key() store.Pair[store.ID, store.Text] {
	return store.PairOf(a.Withdrawal, hashOf(a.TxID))
}

var attempts = store.NewTable("custody.attempts", (*attempt).key)

func observeWithdrawal(ctx *fsm.Context, o *Observation) (w Withdrawal, applied bool, err error) {
	w, known := withdrawals.Get(ctx, o.Withdrawal)
	switch {
	case !known:
		return w, false, ErrNotFound
	case w.Terms.Network != o.Network:
		return w, false, ErrOtherFacts
	}
	applied, err = w.observe(ctx, o)
	return w, applied, err
}

// observe books what the signer reports of a withdrawal, and stores it.
func (w *Withdrawal) observe(ctx *fsm.Context, o *Observation) (applied bool, err error) {
	if err := screening.Overtake(ctx, w.ID); err != nil {
		return false, err
	}
	a := attempt{Withdrawal: w.ID, TxID: o.TxID}
	if known, ok := attempts.Get(ctx, a.key()); ok {
		a = known
	}
	before := a
	if o.Type == TransferOut {
		applied, err = w.sent(ctx, &a, o)
	} else {
		applied, err = w.failed(ctx, o)
	}
	if err != nil {
		return false, err
	}
	err = a.charge(ctx, w.network(), o)
	if applied = applied || a != before; applied {
		w.UpdatedAt = ctx.Now
		attempts.Put(ctx, a)
	}
	withdrawals.Put(ctx, *w)
	return applied, err
}

// charge posts the network's fee once, when it is certain: a replaced transaction costs nothing.
func (a *attempt) charge(ctx *fsm.Context, n asset.Network, o *Observation) error {
	fee, err := minor(o.NetworkFee, "network_fee_native", n.Coin, ledger.Up)
	if err != nil || a.FeePosted {
		return err
	}
	a.NetworkFee = cmp.Or(fee, a.NetworkFee)
	a.FeePosted = a.NetworkFee > 0 && a.Confirmations >= n.Confirmations || fee > 0 && o.Type == TransferOutFailed
	if !a.FeePosted {
		return nil
	}
	return funds.PayNetwork(ctx, a.Withdrawal, asset.Money{Amount: a.NetworkFee, Currency: n.Coin}, a.TxID)
}

// paid tells that one of its transactions is final.
func (w *Withdrawal) paid() bool { return w.Confirmations >= w.network().Confirmations }

// sent books a transfer out. What is final counts whenever it was seen, the rest only as the
// signer's latest word.
func (w *Withdrawal) sent(ctx *fsm.Context, a *attempt, o *Observation) (changed bool, err error) {
	depth, other := w.network().Confirmations, w.TxID != "" && w.TxID != a.TxID
	news, settles := !a.Seen || o.Confirmations > a.Confirmations, a.Confirmations < depth && o.Confirmations >= depth
	if other && !a.Seen {
		funds.FlagMismatch(ctx, w.Transaction)
	}
	a.Seen, a.Confirmations = true, max(a.Confirmations, o.Confirmations)
	outdated := o.At < w.FailedAt || o.At == w.FailedAt && !news || other && o.At < w.SeenAt
	switch {
	case w.paid() && !other:
		w.Confirmations = a.Confirmations
	case w.paid() && settles: // a second time
		again := w.outflow()
		again.Fee, again.TxID = 0, a.TxID
		_, err = again.Claim(ctx)
	case !w.paid() && (settles || !outdated):
		w.TxID, w.Confirmations, w.SeenAt = a.TxID, a.Confirmations, max(w.SeenAt, o.At)
		return w.follow(ctx)
	}
	return false, err
}

// follow lets status and money follow a transaction that is on the chain.
func (w *Withdrawal) follow(ctx *fsm.Context) (changed bool, err error) {
	if w.Status == RolledBack {
		if changed = w.Claim == ""; changed {
			w.Claim, err = w.outflow().Claim(ctx)
		}
		return changed, err
	}
	if w.Status.State() == Requested {
		funds.FlagMismatch(ctx, w.Transaction)
	}
	if changed = w.Status != Broadcast; changed {
		w.become(ctx, Broadcast)
	}
	if !w.paid() {
		return changed, nil
	}
	defer screening.Cite(ctx, w.ID)()
	err = w.outflow().Capture(ctx, w.Transaction)
	w.become(ctx, Confirmed)
	return true, err
}

// failed books the signer's word that the money stays. Against a final or a later sighting it frees nothing.
func (w *Withdrawal) failed(ctx *fsm.Context, o *Observation) (changed bool, err error) {
	if o.At <= w.FailedAt {
		return false, nil
	}
	first := w.FailedAt == 0
	switch w.FailedAt = o.At; {
	case w.paid() || o.At < w.SeenAt:
		if first {
			funds.FlagMismatch(ctx, w.Transaction)
		}
		return first, nil
	case w.Claim != "":
		err = w.outflow().Waive(ctx, w.Claim)
		w.Claim = ""
		return true, err
	case w.Status == RolledBack:
		return false, nil
	case !w.Status.State().InFlight():
		funds.FlagMismatch(ctx, w.Transaction)
	}
	w.Reason = o.Reason
	return true, w.free(ctx)
}
