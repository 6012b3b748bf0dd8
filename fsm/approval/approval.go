// Package approval lets nobody do alone what two people have to do. What somebody
// asks for is kept as a wish, with its command, and done when another one approves.
package approval

import (
	"iter"

	"coffer/fsm/settings"
	"coffer/store"
)

// Status is the state of a wish. All but Waiting are final.
type Status string

// The states of a wish.
const (
	Waiting  Status = "waiting"
	Approved Status = "approved"
	Rejected Status = "rejected"
	Expired  Status = "expired"
)

// Lifetime is how long a wish waits.
const Lifetime = 7 * store.Day

// Wish is a command that somebody has asked for, and what became of it. One from the
// admin socket belongs to no tenant, and names people by their accounts at the machine.
type Wish struct {
	ID     store.ID `cbor:"1,keyasint"`
	Tenant string   `cbor:"2,keyasint"`
	Status Status   `cbor:"3,keyasint"`
	Act    Act      `cbor:"4,keyasint"`

	AskedBy   store.ID   `cbor:"5,keyasint"`
	From      string     `cbor:"6,keyasint,omitempty"` // see fsm.Actor
	CreatedAt store.Time `cbor:"7,keyasint"`
	ExpiresAt store.Time `cbor:"8,keyasint"`
	DecidedBy store.ID   `cbor:"9,keyasint,omitempty"`
	DecidedAt store.Time `cbor:"10,keyasint,omitempty"`
	Reason    string     `cbor:"11,keyasint,omitempty"` // of a rejection, encrypted
	Result    []byte     `cbor:"12,keyasint,omitempty"` // of the command, once it has run
	Session   string     `cbor:"13,keyasint,omitempty"` // in which it was asked: an act needs its second factor
	AloneFrom store.Time `cbor:"14,keyasint,omitempty"` // when who has asked may decide as well, see PrepareAlone
	Operator  bool       `cbor:"15,keyasint,omitempty"` // one has asked, and another one decides

	Ending Ending `cbor:"16,keyasint,omitempty" since:"5"`
	// FirstAskedBy has written the notes of an act that was asked for anew.
	FirstAskedBy store.ID `cbor:"17,keyasint,omitempty" since:"5"`
	// KeyOf is the tenant of the API key that has asked, if staff of that tenant's platform decide. Session then proves the key.
	KeyOf string `cbor:"18,keyasint,omitempty" since:"6"`
}

// Act is what is to be done, as its surface asks for it.
type Act struct {
	Kind    string   `cbor:"1,keyasint"` // in the surface's words, such as "payout_paid"
	Roles   []string `cbor:"2,keyasint"` // one of them decides
	Request string   `cbor:"3,keyasint"` // as the client sent it, encrypted under the key of who asks; of an operator the reason
	Command string   `cbor:"4,keyasint"`
	Payload []byte   `cbor:"5,keyasint"`
	// Strict wants a second person in production even where settings.FourEyes is off.
	Strict bool `cbor:"6,keyasint,omitempty" since:"2"`
}

// TakesTwo tells that a user who asks for the act cannot do it alone.
func (a *Act) TakesTwo(r store.Reader) bool {
	return settings.FourEyes.Of(r) || a.Strict && settings.Mode.Of(r) != settings.Development
}

type standing = store.Pair[store.Pair[store.Text, store.Text], store.Newest]

var (
	wishes   = store.NewTable("approval.wishes", func(w *Wish) store.ID { return w.ID })
	byStatus = store.AddIndex(wishes, "status", func(w *Wish) (standing, bool) {
		return store.PairOf(store.PairOf(store.Text(w.Tenant), store.Text(w.Status)), store.Newest(w.CreatedAt)), true
	})
	byCreated = store.AddIndex(wishes, "created", func(w *Wish) (store.Pair[store.Text, store.Newest], bool) {
		return store.PairOf(store.Text(w.Tenant), store.Newest(w.CreatedAt)), true
	})
	byDue = store.AddIndex(wishes, "due", func(w *Wish) (store.Time, bool) { return w.ExpiresAt, w.Status == Waiting && w.ExpiresAt != 0 })
)

// Get returns a wish of a tenant.
func Get(r store.Reader, tenant string, id store.ID) (Wish, bool) {
	w, ok := wishes.Get(r, id)
	if !ok || w.Tenant != tenant {
		return Wish{}, false
	}
	return w, true
}

// In visits the wishes of a tenant in a state, newest first.
func In(r store.Reader, tenant string, s Status, after store.Cursor) iter.Seq2[store.Cursor, Wish] {
	return byStatus.Scan(r, store.PairOf(store.Text(tenant), store.Text(s)), after)
}

// All visits the wishes of a tenant, newest first.
func All(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, Wish] {
	return byCreated.Scan(r, store.Text(tenant), after)
}

// Due visits the wishes that wait, the first to expire first.
func Due(r store.Reader) iter.Seq2[store.Cursor, Wish] { return byDue.Scan(r, store.All{}, nil) }
