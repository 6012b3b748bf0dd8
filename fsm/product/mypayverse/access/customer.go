package access

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// NewID draws an id as MyPayVerse shows them: 24 hexadecimal digits.
func NewID(ctx *fsm.Context) store.ID { return ctx.NewID("")[1 : 1+identity.ShortDigits] }

// Open opens the tenant of a new customer. Only administrators may. Its id is drawn
// before the log, since its keys are derived from it.
func Open(ctx *fsm.Context, id store.ID, name string) error {
	if err := admit(ctx, ctx.Actor, IsAdmin(ctx, ctx.Actor) && IsID(string(id)) && !identity.HasTenant(ctx, string(id))); err != nil {
		return err
	}
	t := identity.Tenant{ID: id, Name: name, CreatedAt: ctx.Now, Platform: identity.MyPayVerse}
	for !identity.NumberFree(ctx, t.Number) {
		t.Number = ctx.Draw(1_000_000_000)
	}
	identity.SavePartner(ctx, t)
	return nil
}

// Rename gives a customer another name. Who calls it has checked the right to that.
func Rename(ctx *fsm.Context, customer store.ID, name string) {
	if t, ok := identity.Partner(ctx, identity.MyPayVerse, customer); ok {
		t.Name = name
		identity.SavePartner(ctx, t)
	}
}

// IsAccount tells that an id, as answers show it, is that of a person's account.
func IsAccount(r store.Reader, id string) bool {
	if !IsID(id) {
		return false
	}
	_, ok := identity.Active(r, identity.MyPayVerse, store.ID("usr_"+id))
	return ok
}

// IsID tells that a text has the form of NewID.
func IsID(text string) bool {
	for _, digit := range text {
		if (digit < '0' || digit > '9') && (digit < 'a' || digit > 'f') {
			return false
		}
	}
	return len(text) == identity.ShortDigits
}

// Customers visits those in which somebody has a role, in no particular order.
func Customers(r store.Reader, who fsm.Actor) iter.Seq[identity.Tenant] {
	return func(yield func(identity.Tenant) bool) {
		if IsAdmin(r, who) {
			identity.Partners(r, identity.MyPayVerse, nil)(func(_ store.Cursor, t identity.Tenant) bool { return yield(t) })
			return
		}
		for _, g := range grants.Scan(r, store.ID(who.ID), nil) {
			if t, _ := identity.Partner(r, identity.MyPayVerse, g.Customer); !yield(t) {
				return
			}
		}
	}
}
