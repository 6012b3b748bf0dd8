package approval

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Await keeps the wish of an API key, whose act stands in a row of the caller's domain. It never expires.
// It tries the act for the card, so the caller must not have written anything.
func Await(ctx *fsm.Context, kind string, act func() error) (w Wish, err error) {
	w = Wish{ID: ctx.NewID("apr"), Tenant: ctx.Actor.Tenant, Status: Waiting, Act: Act{Kind: kind}, AskedBy: store.ID(ctx.Actor.ID), CreatedAt: ctx.Now}
	if !w.Binds(ctx) {
		wishes.Put(ctx, w)
		return w, nil
	}
	effects, err := ctx.Trial(act)
	if err != nil {
		return Wish{}, err
	}
	w.begin(ctx, effects)
	return w, nil
}

// Conclude decides what Await has kept, once, and never for who has asked. The caller has
// checked that the actor may. The act is nil unless the decision carries it out.
func Conclude(ctx *fsm.Context, id store.ID, s Status, act func() error) error {
	w, _ := wishes.Get(ctx, id)
	switch {
	case w.Status != Waiting:
		return ErrDecided.With(fsm.Text("currentStatus", string(w.Status)))
	case ctx.Actor.Kind == fsm.Key && w.AskedBy == store.ID(ctx.Actor.ID) && ctx.Approver == "":
		return identity.ErrSecondPerson
	case ctx.Actor.Kind == fsm.Key && s == Approved:
		ctx.Approves(fsm.Actor{Kind: fsm.Key, ID: string(w.AskedBy)}, false)
	}
	if act != nil {
		if err := w.carryOutAwaited(ctx, act); err != nil {
			return err
		}
	}
	w.Status, w.DecidedBy, w.DecidedAt = s, store.ID(cmp.Or(ctx.Actor.Person(), ctx.Actor.ID, "operator")), ctx.Now
	w.end(ctx)
	return nil
}

// carryOutAwaited is like CarryOut. If staff approve the decision, their own request compares its effects with a card, and
// would not see them inside a second comparison. Then only the transactions that have duplicated the act are left to check.
func (w *Wish) carryOutAwaited(ctx *fsm.Context, act func() error) error {
	if ctx.Approver == "" {
		return w.CarryOut(ctx, act)
	}
	if review, _ := w.beginReview(ctx); len(review.Twins) > 0 {
		return ErrStale
	}
	return act()
}
