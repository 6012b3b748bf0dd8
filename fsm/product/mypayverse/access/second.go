package access

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// TwoPeople tells that nobody does alone what makes theft easier. A developer may ask for that, too.
func TwoPeople(r store.Reader) bool {
	return settings.Mode.Of(r) != settings.Development || settings.FourEyes.Of(r)
}

// Person is who answers for an actor: the user, or who was shown the key.
func Person(r store.Reader, who fsm.Actor) store.ID {
	if who.Kind != fsm.Key {
		return store.ID(who.ID)
	}
	g, _ := grants.Get(r, store.PairOf(store.ID(who.ID), store.ID(who.Tenant)))
	return g.By
}

// ErrRelated refuses a decision on the payout of an account that may be the decider's own.
var ErrRelated = fsm.Reject(fsm.Forbidden, "independent_person_required")

// Apart refuses to let the person who has asked decide, by a key neither. While settings ask for
// independence, it also refuses one who has let the asker in alone, or was let in by the asker.
func Apart(r store.Reader, who fsm.Actor, customer, asker store.ID) error {
	switch decider := Person(r, who); {
	case !TwoPeople(r):
	case identity.SamePerson(r, decider, asker):
		return identity.ErrSecondPerson
	case !independent(r, customer, decider, asker):
		return ErrRelated
	}
	return nil
}

// proposals are the changes of a customer that wait for a second person, oldest first.
type proposals struct {
	Customer store.ID         `cbor:"1,keyasint"`
	Open     []approval.Count `cbor:"2,keyasint,omitempty"`
}

var proposed = store.NewTable("access.proposals", func(p *proposals) store.ID { return p.Customer })

// maxProposals is how many wait at once. A further one ends the oldest.
const maxProposals = 32

// Agree counts the acting owner for a change, and tells whether it may happen now: another
// one, who still is an owner and is independent as in Apart, has asked for the same within a day.
// An agreement serves once.
func Agree(ctx *fsm.Context, customer store.ID, what string) (enough bool) {
	return !TwoPeople(ctx) || agree(ctx, customer, what, independent)
}

func agree(ctx *fsm.Context, customer store.ID, what string, two func(r store.Reader, customer, one, other store.ID) bool) (enough bool) {
	actor := store.ID(ctx.Actor.ID)
	row, _ := proposed.Get(ctx, customer)
	var count approval.Count
	open := slices.DeleteFunc(slices.Clone(row.Open), func(c approval.Count) bool { return c.By[0].At.Add(store.Day) <= ctx.Now })
	if i := slices.IndexFunc(open, func(c approval.Count) bool { return c.Call == what }); i >= 0 {
		count = open[i]
		open = slices.Delete(open, i, i+1)
	}
	enough, err := count.Agree(ctx, approval.Call{What: what, Required: 2, Stands: func(user store.ID) bool {
		return RoleOf(ctx, fsm.Actor{Kind: fsm.User, ID: string(user)}, customer) == Owner && (user == actor || two(ctx, customer, user, actor))
	}})
	if err != nil {
		return false // the same person again
	}
	if !enough {
		open = append(open, count)
	}
	proposed.Put(ctx, proposals{customer, open[max(0, len(open)-maxProposals):]})
	return enough
}
