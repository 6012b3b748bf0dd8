package approval

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Ending is the reason why a request has ended early without a decision. Its status is then Expired, because every API
// already knows that status.
type Ending string

// The endings.
const (
	Withdrawn Ending = "withdrawn" // its author has withdrawn it
	Stale     Ending = "stale"     // it became stale, and RenewWish has replaced it
	Overtaken Ending = "overtaken" // a later action that its author has not seen, such as a new freeze, made it obsolete
)

// WithdrawnRecord is the value of fsm.AuditRecord.Refused for an action whose request was withdrawn.
const WithdrawnRecord = "approval_withdrawn"

// Rejections of WithdrawWish and RenewWish.
var (
	ErrNotAuthor = fsm.Reject(fsm.Forbidden, "not_the_requester")
	ErrNotStale  = fsm.Reject(fsm.Conflict, "approval_not_stale")
)

// WithdrawWish lets the author of a pending request end it without a second person. It also works while writes are frozen.
var WithdrawWish = fsm.Command[Decide, Wish]{
	Name: "approval.withdraw/1", Since: cardVersion, System: true, Rejects: fsm.Rejections{ErrNotFound, ErrDecided, ErrNotAuthor},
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

// authorOf returns the value that Wish.AskedBy has in an actor's requests. An actor at the admin socket has no tenant, and
// is identified by their operating-system account, because the id that they send is not verified.
func authorOf(who fsm.Actor) store.ID {
	if who.Tenant == "" {
		return store.ID(who.Person())
	}
	return store.ID(who.ID)
}

// RenewWish replaces a stale request by a new one for the same action, with a new card. Anybody whose role allows the
// action may renew the request, and becomes its author, so two people still see the changed effects. The result is the new
// request.
var RenewWish = fsm.Command[Decide, Wish]{
	Name: "approval.renew/1", Since: cardVersion, System: true, Performs: true, Rejects: fsm.Rejections{ErrNotFound, ErrDecided, ErrNotStale},
	Words: fsm.Words{Title: "New request", Act: "ask anew for the stale request {ID}", Group: "other"},
}

// Renewed is fired with the new request that RenewWish has made.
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
	if old.KeyOf != "" { // The key renews its own request by repeating it.
		return Wish{}, ErrNotFound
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
