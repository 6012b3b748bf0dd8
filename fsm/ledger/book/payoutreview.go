package book

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// OfPayout is the input of the commands that decide on a payout.
type OfPayout struct {
	ID store.ID `cbor:"1,keyasint"`
}

var decisionRejections = fsm.Rejections{payment.ErrNoPayout, payment.ErrPayoutState, ledger.ErrFrozen}

// ApprovePayout lets a payout above the daily limit go to the bank. Only operators may, and under dual control it takes two.
var ApprovePayout = fsm.Command[OfPayout, Payout]{Name: "book.approve_payout/1", Since: BankVersion, Rejects: decisionRejections.And(fsm.ErrNotPermitted)}

func approvePayout(ctx *fsm.Context, c OfPayout) (Payout, error) {
	p, err := operatedPayout(ctx, c.ID)
	switch {
	case err != nil:
		return Payout{}, err
	case p.State.Status != payment.Requested:
		return Payout{}, p.inOtherState()
	case p.State.Waits(ctx):
		return Payout{}, p.frozen()
	}
	if err := ApprovePayout.Agreed(ctx, c); err != nil {
		return Payout{}, err
	}
	p.State.Approve(ctx)
	return p, nil
}

// RejectPayout is CancelPayout for one operator.
var RejectPayout = fsm.Command[OfPayout, Payout]{
	Name: "book.reject_payout/1", Since: BankVersion, Rejects: decisionRejections.And(fsm.ErrNotPermitted),
}

func rejectPayout(ctx *fsm.Context, c OfPayout) (Payout, error) {
	p, err := operatedPayout(ctx, c.ID)
	if err != nil {
		return Payout{}, err
	}
	return p.cancel(ctx)
}

// CancelPayout frees the money of a payout that the bank cannot have.
var CancelPayout = fsm.Command[OfPayout, Payout]{
	Name: "book.cancel_payout/1", Since: BankVersion, Rejects: decisionRejections.And(ErrReadOnly, ErrNoBank),
}

func cancelPayout(ctx *fsm.Context, c OfPayout) (Payout, error) {
	b, err := banking(ctx)
	if err != nil {
		return Payout{}, err
	}
	p, err := FindPayout(ctx, b.Ledger, c.ID)
	if err != nil {
		return Payout{}, err
	}
	return p.cancel(ctx)
}

func (p Payout) cancel(ctx *fsm.Context) (Payout, error) {
	switch {
	case !p.State.Undispatched():
		return Payout{}, p.inOtherState()
	case payment.RestoreOf(ctx, p.State.Tenant).Open():
		return Payout{}, p.inOtherState().With(fsm.Text("reason", "The bank may have had the payout before a restore. An operator has to run coffer payment resume first."))
	case p.State.Held(ctx):
		return Payout{}, p.frozen()
	}
	err := p.State.Cancel(ctx)
	return p, err
}

func operatedPayout(ctx *fsm.Context, id store.ID) (Payout, error) {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return Payout{}, fsm.ErrNotPermitted
	}
	p, found := payment.LedgerPayout(ctx, id)
	if !found {
		return Payout{}, payment.ErrNoPayout
	}
	return DescribePayout(ctx, p), nil
}

func (p *Payout) inOtherState() *fsm.Rejection {
	return payment.ErrPayoutState.With(fsm.Text("currentStatus", p.Status()))
}

// frozen is also the answer for a payout that screening holds, so that it tells of no case.
func (p *Payout) frozen() *fsm.Rejection { return ledger.ErrFrozen.With(fsm.Text("account", p.Debit)) }
