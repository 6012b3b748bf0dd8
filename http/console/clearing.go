package console

import (
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// Clearing is where a surface departs from the usual way in which staff clear the lines of its bank.
// With the zero value a line goes to a partner by its id, or to a user by their address or id.
type Clearing struct {
	// PayeeField is the field of a name that asks for the payee. Its noun is such as "a partner".
	PayeeField func(v *Visit, line payment.Unmatched, name string) (f Field, noun string)
	// FindPayee turns what was typed into payment.Clear.To. Email is its keyed hash if it is an address.
	// It must return only ids that exist, because what was typed may be personal and must not be logged.
	FindPayee func(r store.Reader, line *payment.Unmatched, typed, email string) store.ID
	// Named returns the payee who has a reference, or on a platform with account numbers such a number,
	// where the surface keeps these in rows of its own. It is asked for many that nobody has.
	Named func(r store.Reader, reference string) store.ID
	// Unclaimed makes the routes of the surface's own forms for unclaimed money. It may be nil.
	Unclaimed func(*Console) api.Area
	// Dismisses says that the surface offers its own act to close a line without a posting.
	Dismisses bool
	// Guard adds to the checks of the routes that clear lines. All platforms of one console share these routes.
	Guard func(*api.Spec)
}
