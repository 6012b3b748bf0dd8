package approval

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Count is the people who have sent the same call about one object. It stands in the
// object's row, and is zero while nobody is awaited.
type Count struct {
	Call     string      `cbor:"1,keyasint,omitempty"`
	Required int64       `cbor:"2,keyasint,omitempty"`
	By       []Agreement `cbor:"3,keyasint,omitempty"` // oldest first
}

// Agreement is one person's call.
type Agreement struct {
	User store.ID   `cbor:"1,keyasint"`
	At   store.Time `cbor:"2,keyasint"`
}

// Call is a decision that several people have to send alike.
type Call struct {
	What     string     // equal for calls that ask for the same, whatever their notes say
	Required int        // people, besides those who have asked
	Askers   []store.ID // they never decide
	// Maker is who of the staff has asked, for the chain. Without one it is the first who has agreed.
	Maker store.ID
	// Stands tells that somebody who has agreed may still decide. Nil takes everybody.
	Stands func(user store.ID) bool
}

// Agree counts the actor, and tells whether that makes enough. A call for something else
// starts the count again. Who has asked, or counts already, gets identity.ErrSecondPerson.
func (c *Count) Agree(ctx *fsm.Context, call Call) (enough bool, err error) {
	actor := store.ID(ctx.Actor.ID)
	var by []Agreement
	for _, a := range c.By {
		if c.Call == call.What && (call.Stands == nil || call.Stands(a.User)) {
			by = append(by, a)
		}
	}
	counted := slices.ContainsFunc(by, func(a Agreement) bool { return identity.SamePerson(ctx, a.User, actor) })
	// Where settings ask for fewer people by now, one of those counted may conclude.
	if identity.AmongPeople(ctx, actor, call.Askers...) || counted && len(by) < call.Required {
		return false, identity.ErrSecondPerson
	}
	if !counted {
		by = append(by, Agreement{User: actor, At: ctx.Now})
	}
	*c = Count{Call: call.What, Required: int64(call.Required), By: by}
	if maker := cmp.Or(call.Maker, by[0].User); !c.Waits() && maker != actor {
		ctx.Approves(fsm.Actor{Kind: fsm.User, ID: string(maker)}, false)
	}
	return !c.Waits(), nil
}

// Waits tells that somebody else has to agree.
func (c Count) Waits() bool { return int64(len(c.By)) < c.Required }
