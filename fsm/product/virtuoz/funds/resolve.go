package funds

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Outcome is what staff decide on a transaction.
type Outcome string

// The outcomes: two of a pending transaction, two of a flagged one.
const (
	Approve Outcome = "approved"
	Decline Outcome = "declined"
	Clear   Outcome = "cleared"
	Reverse Outcome = "reversed"
)

// Withdraw is the outcome with which its author ends a pending manual entry. It is declined then.
const Withdraw Outcome = "withdrawn"

// Decision is the input of Resolve.
type Decision struct {
	ID      store.ID `cbor:"1,keyasint"`
	Outcome Outcome  `cbor:"2,keyasint"`
	Note    string   `cbor:"3,keyasint"` // encrypted
}

// Resolve counts a decision, and carries it out once enough people have sent it. Who has
// entered or flagged the transaction never counts.
var Resolve = fsm.Command[Decision, Transaction]{
	Name: "funds.resolve/1", Rejects: rbac.Rejections.And(ErrNotFound, member.ErrState, identity.ErrSecondPerson, approval.ErrLapsed, ErrInsufficient),
	Words: fsm.Words{
		Title: "Decision on a transaction",
		Act:   "give the verdict “{words:Outcome}” on transaction {transaction:ID}",
		Group: "money",
	},
}

func resolve(ctx *fsm.Context, c Decision) (Transaction, error) {
	t, err := find(ctx, rbac.ResolveTransaction, c.ID)
	if err != nil {
		return t, err
	}
	if !t.Allows(ctx, c.Outcome, ctx.Now) {
		return t, t.wrongState()
	}
	if c.Outcome == Withdraw {
		err = t.withdraw(ctx, c.Note)
		return t, err
	}
	if c.Outcome == Approve && t.isStale(ctx) {
		return t, member.InState(t.Status).With(fsm.Text("cause", string(t.Staleness(ctx))))
	}
	if lapse := t.Lapse(ctx); lapse != "" && c.Outcome == Approve {
		return t, lapse.Err()
	}
	enough, err := t.agree(ctx, c.Outcome)
	if err != nil {
		return t, err
	}
	t.audit(ctx, string(c.Outcome), c.Note)
	if !enough {
		t.note(ctx, fsm.Text("proposed", string(c.Outcome)))
		return t, nil
	}
	if isFlagged(&t) {
		if err := t.endReview(ctx, c.Outcome, c.Note); err != nil {
			return t, err
		}
	}
	err = t.carryOut(ctx, c.Outcome)
	return t, err
}

// Allows tells that a transaction is in the state for an outcome. Money in suspense stays
// flagged; an approved payout can be declined while it is held up and no bank has it.
func (t *Transaction) Allows(r store.Reader, o Outcome, now store.Time) bool {
	switch {
	case !t.screeningAllows(r, o):
		return false
	case o == Withdraw:
		return t.Type.Manual() && isPending(t) && !isFlagged(t) && !legacyCannotWithdrawEntries(r)
	case o == Clear:
		return isFlagged(t) && t.InSuspense(r) == 0
	case o == Reverse:
		return isFlagged(t) && t.Reversible()
	case t.Type.onChain():
		return false
	case t.Submitted():
		return o == Decline && t.carrier(r).Status == payment.Approved && (isFlagged(t) || t.stopped(r, now))
	case o == Approve:
		return isPending(t) && !isFlagged(t) && (t.Type != BankPayout || !t.stopped(r, now))
	}
	return o == Decline && isPending(t)
}

// people is how many have to decide on a pending transaction.
func (t *Transaction) people(r store.Reader) int {
	if t.Type == BankPayout {
		return asset.People(r, t.Amount, t.Currency)
	}
	return 1
}

// Askers are those who may not decide on a transaction now.
func (t *Transaction) Askers() []store.ID {
	if isFlagged(t) {
		return []store.ID{t.User, t.CreatedBy, t.Review.By}
	}
	return []store.ID{t.User, t.CreatedBy}
}

// agree counts the actor. A review is not counted in the row, where a customer would see it.
func (t *Transaction) agree(ctx *fsm.Context, o Outcome) (enough bool, err error) {
	if o == Reverse && WriteOffTakesTwo(ctx) {
		return t.agreeOnWriteOff(ctx, string(Reverse), rbac.ResolveTransaction)
	}
	call := approval.Call{What: string(o), Required: 1, Askers: t.Askers(), Stands: func(user store.ID) bool {
		return rbac.ResolveTransaction.HeldBy(ctx, user)
	}}
	switch {
	case o == Reverse:
		call.Maker = t.Review.By
	case o == Approve && t.Type.Manual():
		call.Maker = t.CreatedBy
	}
	if o == Clear || o == Reverse || t.Submitted() {
		return new(approval.Count).Agree(ctx, call)
	}
	call.Required = t.people(ctx)
	return t.Approvals.Agree(ctx, call)
}

func (t *Transaction) carryOut(ctx *fsm.Context, o Outcome) error {
	switch {
	case o == Clear:
		return nil
	case t.Record != 0: // its payment ends with it
		return t.state(ctx, o == Reverse, string(ctx.NewID(string(o))))
	case o == Reverse:
		return t.reverse(ctx, t.Amount)
	case o == Decline:
		return t.decline(ctx)
	case t.Type == ManualCredit:
		return t.creditByHand(ctx)
	case t.Type.isOwn():
		return t.bookOwn(ctx)
	case t.Type == ManualDebit:
		return t.capture(ctx, "")
	}
	t.dispatch(ctx)
	return nil
}

// decline ends a pending transaction. Its customer hears only of what they have asked for.
func (t *Transaction) decline(ctx *fsm.Context) error {
	t.become(ctx, Declined, 0)
	if t.Type == ManualCredit || t.Type.isOwn() {
		return nil
	}
	err := t.release(ctx)
	if err == nil && t.PaidFrom != "" {
		return t.backInSuspense(ctx)
	}
	if t.Type == BankPayout {
		tellOwner(ctx, t.wallet(ctx), 0)
	}
	return err
}
