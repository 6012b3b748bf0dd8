package console

import (
	"cmp"
	"iter"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/store"
)

// Wishes are the rows of a queue of what waits for a second person in a tenant.
func Wishes(tenant string) func(*Visit) iter.Seq2[store.Cursor, approval.Wish] {
	return func(v *Visit) iter.Seq2[store.Cursor, approval.Wish] {
		return approval.In(v.View, tenant, approval.Waiting, nil)
	}
}

// Concerned tells that the reader is a user, and so leaves decisions on them to another.
func (v *Visit) Concerned(user store.ID) bool {
	return v.owns(store.ID(v.who.ID), user)
}

// Is tells whether one of some users is the reader, under whatever account. It may only take an offer away.
func (v *Visit) Is(users ...store.ID) bool {
	return identity.AmongPeople(v.View, store.ID(v.who.ID), users...)
}

// WishAsked says who has asked and when, for the head of a card.
func (v *Visit) WishAsked(w approval.Wish) HTML {
	name := v.colleague(v.console.tenant, w.AskedBy)
	if string(w.AskedBy) == v.who.ID {
		name = "You"
	}
	if key, isKey := identity.FindKey(v.View, w.AskedBy); isKey {
		app, _ := identity.Partner(v.View, w.Tenant, store.ID(key.Tenant))
		name = "The credential “" + cmp.Or(key.Name, string(key.ID)) + "” of " + app.Name
	}
	return Text("%v asked %v. A second person must approve the request.", name, v.When(w.CreatedAt))
}

// WishEnds says what happens to a wish without a decision.
func (v *Visit) WishEnds(w approval.Wish) HTML {
	return Text("If nobody decides, the request expires %v. Nothing changes until it is approved.", v.When(w.ExpiresAt))
}
