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

// ApprovePayout lets a payout go to the bank that was not approved automatically, because it exceeds the daily limit or
// is Uncovered. Only operators may call it. Under dual control it needs a second operator.
var ApprovePayout = fsm.Command[OfPayout, Payout]{
	Name: "book.approve_payout/1", Since: bankVersion, Rejects: decisionRejections.And(fsm.ErrNotPermitted),
	Words: fsm.Words{
		RequestTitle: "Approval of a payout",
		Act:          "approve {ledgerPayout:ID}",
		Button:       "Pay {sum}",
		Done:         "Approved {sum}",
		Warning:      "The payout is sent to the bank with the next batch, and is then debited from its account.",
		Group:        "money",
	},
	Guard: fsm.Guard[OfPayout]{
		Operators: fsm.Always[OfPayout],
		Roles:     []string{identity.Treasurer},
		Staff:     approvalRule,
	},
}

// approvalRule is the rule by which staff approve a payout. The client program that ordered the payout counts as the
// first person, so one approver is normally enough. Under dual control, two people are needed in addition to the program.
func approvalRule(r store.Reader, name string, c OfPayout) (fsm.Rule, error) {
	isRequested := func(p *payment.Payment) bool { return p.Status == payment.Requested }
	rule, err := payment.PayoutRule(r, name, c.ID, isRequested)
	rule.People = fsm.TwoUnderDualControl
	return rule, err
}

func approvePayout(ctx *fsm.Context, c OfPayout) (Payout, error) {
	p, err := findPayoutAsOperator(ctx, c.ID)
	switch {
	case err != nil:
		return Payout{}, err
	case p.State.Status != payment.Requested:
		return Payout{}, p.stateError()
	case p.State.Waits(ctx):
		return Payout{}, p.frozenError()
	}
	p.State.Approve(ctx)
	return p, nil
}

// RejectPayout is like CancelPayout, but an operator calls it. It needs no second operator.
var RejectPayout = fsm.Command[OfPayout, Payout]{
	Name: "book.reject_payout/1", Since: bankVersion, Rejects: decisionRejections.And(fsm.ErrNotPermitted),
	Words: fsm.Words{
		RequestTitle: "Rejection of a payout",
		Act:          "reject {ledgerPayout:ID}",
		Button:       "Reject {sum}",
		Warning:      "The payout is cancelled, and its amount becomes available in the account again.",
		Group:        "money",
	},
	Guard: fsm.Guard[OfPayout]{
		Roles: []string{identity.Treasurer},
		Staff: rejectionRule,
	},
}

func rejectionRule(_ store.Reader, _ string, c OfPayout) (fsm.Rule, error) {
	return fsm.Rule{Subject: string(c.ID), People: fsm.One, KeepsNote: true}, nil
}

func rejectPayout(ctx *fsm.Context, c OfPayout) (Payout, error) {
	p, err := findPayoutAsOperator(ctx, c.ID)
	if err != nil {
		return Payout{}, err
	}
	return p.cancel(ctx)
}

// CancelPayout cancels a payout and releases its money. It refuses if the bank may already have received the payout.
var CancelPayout = fsm.Command[OfPayout, Payout]{
	Name: "book.cancel_payout/1", Since: bankVersion, Rejects: decisionRejections.And(ErrReadOnly, ErrNoBank),
}

func cancelPayout(ctx *fsm.Context, c OfPayout) (Payout, error) {
	name, err := writableBankLedger(ctx)
	if err != nil {
		return Payout{}, err
	}
	p, err := FindPayout(ctx, name, c.ID)
	if err != nil {
		return Payout{}, err
	}
	return p.cancel(ctx)
}

func (p Payout) cancel(ctx *fsm.Context) (Payout, error) {
	switch {
	case !p.State.Undispatched():
		return Payout{}, p.stateError()
	case payment.RestoreOf(ctx, p.State.Tenant).Open():
		return Payout{}, p.stateError().With(fsm.Text("reason", "The bank may have had the payout before a restore. An operator has to run coffer payment resume first."))
	case p.State.Held(ctx):
		return Payout{}, p.frozenError()
	}
	err := p.State.Cancel(ctx)
	return p, err
}

func findPayoutAsOperator(ctx *fsm.Context, id store.ID) (Payout, error) {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return Payout{}, fsm.ErrNotPermitted
	}
	p, found := payment.LedgerPayout(ctx, id)
	if !found {
		return Payout{}, payment.ErrNoPayout
	}
	return DescribePayout(ctx, p), nil
}

func (p *Payout) stateError() *fsm.Rejection {
	return payment.ErrPayoutState.With(fsm.Text("currentStatus", p.Status()))
}

// frozenError returns the rejection for a frozen account. A payout that screening holds gets the same rejection, so
// that the response does not reveal a screening case.
func (p *Payout) frozenError() *fsm.Rejection {
	return ledger.ErrFrozen.With(fsm.Text("account", p.Debit))
}
