package approval

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Await keeps the wish of an API key, whose act stands in a row of the caller's domain.
// It never expires.
func Await(ctx *fsm.Context, kind string) Wish {
	w := Wish{ID: ctx.NewID("apr"), Tenant: ctx.Actor.Tenant, Status: Waiting, Act: Act{Kind: kind}, AskedBy: store.ID(ctx.Actor.ID), CreatedAt: ctx.Now}
	wishes.Put(ctx, w)
	return w
}

// Conclude decides what Await has kept, once, and never for who has asked. The caller has
// checked that the actor may, and does the act.
func Conclude(ctx *fsm.Context, id store.ID, s Status) error {
	w, _ := wishes.Get(ctx, id)
	switch {
	case w.Status != Waiting:
		return ErrDecided.With(fsm.Text("currentStatus", string(w.Status)))
	case ctx.Actor.Kind == fsm.Key && w.AskedBy == store.ID(ctx.Actor.ID):
		return identity.ErrSecondPerson
	case ctx.Actor.Kind == fsm.Key && s == Approved:
		ctx.Approves(fsm.Actor{Kind: fsm.Key, ID: string(w.AskedBy)}, false)
	}
	w.Status, w.DecidedBy, w.DecidedAt = s, store.ID(cmp.Or(ctx.Actor.Person(), ctx.Actor.ID, "operator")), ctx.Now
	wishes.Put(ctx, w)
	return nil
}
