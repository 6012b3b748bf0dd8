package approval

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Ending says why a wish has ended early without a decision. Its status is then Expired, which every API knows.
type Ending string

// The endings.
const (
	Withdrawn Ending = "withdrawn" // by its author
	Stale     Ending = "stale"     // and somebody has asked anew
	Overtaken Ending = "overtaken" // by an act that its author has not seen
)

// WithdrawnRecord is fsm.AuditRecord.Refused of an act whose request was withdrawn.
const WithdrawnRecord = "approval_withdrawn"

// Rejections of WithdrawWish and RenewWish.
var (
	ErrNotAuthor = fsm.Reject(fsm.Forbidden, "not_the_requester")
	ErrNotStale  = fsm.Reject(fsm.Conflict, "approval_not_stale")
)

// WithdrawWish lets its author end a wish alone, also while writes are frozen.
var WithdrawWish = fsm.Command[Decide, Wish]{
	Name: "approval.withdraw/1", Since: CardVersion, System: true, Rejects: fsm.Rejections{ErrNotFound, ErrDecided, ErrNotAuthor},
	Words: fsm.Words{Title: "Withdrawal of a request", Act: "withdraw request {ID}", Group: "other"},
}

func withdraw(ctx *fsm.Context, c Decide) (Wish, error) {
	w, err := open(ctx, c.ID)
	if err != nil {
		return Wish{}, err
	}
	if w.AskedBy != authorOf(ctx.Actor) {
		return Wish{}, ErrNotAuthor
	}
	w.Ending = Withdrawn
	w.Expire(ctx)
	if w.Operator {
		fsm.Record(ctx, fsm.AuditRecord{Actor: w.asker(), Reason: w.Act.Request, Command: w.Act.Command, Input: w.Act.Payload, Refused: WithdrawnRecord})
	}
	return w, nil
}

// authorOf is Wish.AskedBy of an actor's wishes. At the admin socket the id is only a claim.
func authorOf(who fsm.Actor) store.ID {
	if who.Tenant == "" {
		return store.ID(who.Person())
	}
	return store.ID(who.ID)
}

// RenewWish replaces a stale wish by one for the same act, with a new card. Anybody who has a role for it may, and becomes
// its author, so two people see the new facts. The result is the new wish.
var RenewWish = fsm.Command[Decide, Wish]{
	Name: "approval.renew/1", Since: CardVersion, System: true, Performs: true, Rejects: fsm.Rejections{ErrNotFound, ErrDecided, ErrNotStale},
	Words: fsm.Words{Title: "New request", Act: "ask anew for the stale request {ID}", Group: "other"},
}

// Renewed is fired with the wish that RenewWish has made.
var Renewed = fsm.NewHook[*Wish]("approval.renewed")

func renew(ctx *fsm.Context, c Decide) (Wish, error) {
	old, err := open(ctx, c.ID)
	if err != nil {
		return Wish{}, err
	}
	w := newWish(ctx, old.Act)
	if w.AskedBy == "" {
		return Wish{}, fsm.ErrUnknownOperator
	}
	w.FirstAskedBy = cmp.Or(old.FirstAskedBy, old.AskedBy)
	effects, err := w.try(ctx)
	if err != nil {
		return Wish{}, err
	}
	if !old.isStale(ctx, effects) {
		return Wish{}, ErrNotStale
	}
	review, _ := old.beginReview(ctx)
	old.Ending = Stale
	old.Expire(ctx)
	w.begin(ctx, effects, slices.Concat(review.Known, review.Twins)...)
	return w, Renewed.Fire(ctx, &w)
}
