package access

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// sponsor says who alone has let a person into a customer, and so may be the same person.
// The row outlives the grant, since a payout may still wait when its asker's role is revoked.
type sponsor struct {
	Holder   store.ID `cbor:"1,keyasint"`
	Customer store.ID `cbor:"2,keyasint"`
	By       store.ID `cbor:"3,keyasint,omitempty"` // empty once two people have vouched for the holder
}

var sponsors = store.NewTable("access.sponsors", func(s *sponsor) store.Pair[store.ID, store.ID] {
	return store.PairOf(s.Holder, s.Customer)
}).Since(2)

// sponsorOf reads the grant itself where it is older than version 2. One owner was enough for a
// viewer or a payer. The other roles took two people, unless an administrator named the first owner.
func sponsorOf(r store.Reader, customer, holder store.ID) store.ID {
	if s, known := sponsors.Get(r, store.PairOf(holder, customer)); known {
		return s.By
	}
	if g, _ := grants.Get(r, store.PairOf(holder, customer)); !g.Role.May(Decide) || administers(r, g.By) {
		return g.By
	}
	return ""
}

// noteSponsor is called before a person's grant changes to a role, which is empty for a revocation.
// A role that moves no money keeps the sponsor, so that taking rights away frees nobody.
func noteSponsor(ctx *fsm.Context, customer, holder store.ID, role Role, byTwo bool) {
	by := sponsorOf(ctx, customer, holder)
	switch actor := store.ID(ctx.Actor.ID); {
	case byTwo:
		by = ""
	case role.May(Pay|Decide) && actor != holder:
		by = actor
	}
	sponsors.Put(ctx, sponsor{holder, customer, by})
}

// confirm frees a person of their sponsor when a second owner grants the role that they have.
// Nobody confirms themselves, or somebody through whom they were let in.
func confirm(ctx *fsm.Context, g Grant) {
	actor, by := store.ID(ctx.Actor.ID), sponsorOf(ctx, g.Customer, g.Holder)
	if legacyConfirmsNobody(ctx) || by == "" || identity.AmongPeople(ctx, g.Holder, lineOf(ctx, g.Customer, actor)...) {
		return
	}
	if mayAdmitTogether(ctx, g.Customer, actor, by) {
		noteSponsor(ctx, g.Customer, g.Holder, g.Role, true)
		g.audit(ctx, "access.confirm")
	}
}

// lineOf lists a person, their sponsor, that one's sponsor, and so on. It ends at an
// administrator, whom an operator has let in.
func lineOf(r store.Reader, customer, user store.ID) (line []store.ID) {
	for ; user != "" && !slices.Contains(line, user); user = sponsorOf(r, customer, user) {
		if line = append(line, user); administers(r, user) {
			break
		}
	}
	return line
}

// related reports whether two accounts may be one person: one has let the other in, directly or through
// others, or one owner has let both in. Two whom an administrator has let in are not related.
func related(r store.Reader, customer, one, other store.ID) bool {
	theirs := lineOf(r, customer, other)
	return slices.ContainsFunc(lineOf(r, customer, one), func(user store.ID) bool {
		return slices.Contains(theirs, user) && (user == one || user == other || !administers(r, user))
	})
}

// independent is the rule for approving a payout or a change.
func independent(r store.Reader, customer, one, other store.ID) bool {
	if shareAdministrator(r, customer, one, other) {
		return false
	}
	return !settings.MyPayVerseIndependent.Of(r) || !related(r, customer, one, other)
}

// mayAdmitTogether is the rule for letting somebody in. An administrator counts as a second person
// even for those they have let in, or a customer with one owner could never get another. That holds only in
// development mode. Otherwise two administrators let the first owner in.
func mayAdmitTogether(r store.Reader, customer, one, other store.ID) bool {
	if shareAdministrator(r, customer, one, other) {
		return false
	}
	return !identity.SamePerson(r, one, other) && (administers(r, one) || administers(r, other) || independent(r, customer, one, other))
}
