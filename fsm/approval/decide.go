package approval

import (
	"cmp"
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/store"
)

// Rejections of decisions.
var (
	ErrNotFound = fsm.Reject(fsm.NotFound, "approval_not_found")
	ErrDecided  = fsm.Reject(fsm.Conflict, "invalid_state_transition")
)

// Decide is the input of ApproveWish and RejectWish.
type Decide struct {
	ID     store.ID `cbor:"1,keyasint"`
	Reason string   `cbor:"2,keyasint,omitempty"` // of a rejection, encrypted
}

// ApproveWish does what was asked for, as the person who has asked. A refusal of the
// act is the answer, and the wish goes on waiting. The result is that of the act.
var ApproveWish = fsm.Command[Decide, Wish]{
	Name: "approval.approve/1", Rejects: fsm.Rejections{ErrNotFound, ErrDecided, identity.ErrSecondPerson, ErrLapsed, ErrStale},
	Performs: true, Configures: true,
	Words: fsm.Words{Title: "Approval", Act: "approve request {ID}", Group: "other"},
}

func approve(ctx *fsm.Context, c Decide) (Wish, error) {
	w, err := waiting(ctx, c.ID)
	if err != nil {
		return Wish{}, err
	}
	if err := w.Lapse(ctx).Err(); err != nil {
		return Wish{}, err
	}
	w.attribute(ctx)
	err = w.CarryOut(ctx, func() (err error) {
		w.Result, err = ctx.Perform(w.asker(), w.Act.Command, w.Act.Payload)
		return err
	})
	if err != nil {
		return Wish{}, err
	}
	return decided(ctx, w, Approved, "approval_given"), nil
}

// RejectWish ends a wish without its act.
var RejectWish = fsm.Command[Decide, Wish]{
	Name: "approval.reject/1", Rejects: fsm.Rejections{ErrNotFound, ErrDecided, identity.ErrSecondPerson},
	Words: fsm.Words{Title: "Rejection", Act: "reject request {ID}", Group: "other"},
}

func reject(ctx *fsm.Context, c Decide) (Wish, error) {
	w, err := waiting(ctx, c.ID)
	if err != nil {
		return Wish{}, err
	}
	w.Reason = c.Reason
	return decided(ctx, w, Rejected, "approval_refused"), nil
}

// attribute lets the chain name who has asked, and who approves now.
func (w *Wish) attribute(ctx *fsm.Context) {
	decider := cmp.Or(ctx.Actor.Person(), ctx.Actor.ID)
	ctx.Approves(w.asker(), identity.SamePerson(ctx, w.AskedBy, store.ID(decider)))
}

// asker is who has asked, as they did.
func (w *Wish) asker() fsm.Actor {
	who := fsm.Actor{Kind: fsm.User, Tenant: w.Tenant, ID: string(w.AskedBy), Session: w.Session, From: w.From}
	if w.Operator {
		who.Kind = fsm.Operator
	}
	if w.KeyOf != "" {
		who.Kind = fsm.Key
		who.Tenant = w.KeyOf
	}
	return who
}

// waiting returns a wish to somebody who may decide it now.
func waiting(ctx *fsm.Context, id store.ID) (Wish, error) {
	w, err := open(ctx, id)
	switch {
	case err != nil:
		return Wish{}, err
	case ctx.Actor.Kind == fsm.Operator:
		return w, w.apart(ctx)
	case w.Act.TakesTwo(ctx) && identity.SamePerson(ctx, w.AskedBy, store.ID(ctx.Actor.ID)):
		return Wish{}, identity.ErrSecondPerson
	}
	return w, kyc.Unconcerned(ctx, w.AskedBy)
}

// Opening is fired before somebody approves or rejects a wish. A listener hides it from them with ErrNotFound.
var Opening = fsm.NewHook[*Wish]("approval.opening")

// open returns a wish that nobody has decided. It does not exist for whoever lacks the
// role.
func open(ctx *fsm.Context, id store.ID) (Wish, error) {
	w, ok := Get(ctx, ctx.Actor.Tenant, id)
	if !ok || ctx.Actor.Kind != fsm.Operator && !identity.Holds(ctx, ctx.Actor, w.Act.Roles...) {
		return Wish{}, ErrNotFound
	}
	if err := Opening.Fire(ctx, &w); err != nil {
		return Wish{}, err
	}
	ctx.Announce(w.Act.Carried())
	if w.Status == Waiting && w.ExpiresAt <= ctx.Now {
		w.Status = Expired
	}
	if w.Status != Waiting {
		return Wish{}, ErrDecided.With(fsm.Text("currentStatus", string(w.Status)))
	}
	return w, nil
}

func decided(ctx *fsm.Context, w Wish, s Status, action string) Wish {
	w.Status, w.DecidedBy, w.DecidedAt = s, store.ID(ctx.Actor.ID), ctx.Now
	if ctx.Actor.Kind == fsm.Operator {
		return decidedByOperator(ctx, w)
	}
	w.end(ctx)
	identity.Audit(ctx, identity.MoneyTrail, w.AskedBy, action, fsm.Text("approvalId", string(w.ID)), fsm.Text("kind", w.Act.Kind))
	return w
}

// expiredAtOnce bounds one ExpireWishes.
const expiredAtOnce = 256

// ExpireWishes ends wishes that nobody has decided in time. The leader submits it.
var ExpireWishes = fsm.Command[fsm.Nothing, fsm.Nothing]{
	Name: "approval.expire/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Expiry of requests"},
}

func expire(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	var due []Wish
	for _, w := range Due(ctx) {
		if w.ExpiresAt > ctx.Now || len(due) == expiredAtOnce {
			break
		}
		due = append(due, w)
	}
	for _, w := range due {
		w.Expire(ctx)
	}
	return fsm.Nothing{}, nil
}

// askerDeleted ends what somebody who leaves has asked for: nobody could read it.
func askerDeleted(ctx *fsm.Context, user store.ID) error {
	Void(ctx, ctx.Actor.Tenant, func(w *Wish) bool { return w.AskedBy == user || w.FirstAskedBy == user })
	return nil
}

// decisionsWhole is an invariant: whatever was decided names who has, and when.
func decisionsWhole(v *store.View) error {
	for _, w := range wishes.Scan(v, store.All{}, nil) {
		if (w.Status == Approved || w.Status == Rejected) != (w.DecidedBy != "") || (w.Status == Waiting) != (w.DecidedAt == 0) {
			return fmt.Errorf("approval request %s is %s, decided by %q at %d", w.ID, w.Status, w.DecidedBy, w.DecidedAt)
		}
	}
	return nil
}
