package console

import (
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// Clearing customizes, for one API, how staff clear the unmatched lines of its bank statements. With the zero value, staff name
// the payee of a line by a partner's id, or by a user's e-mail address or id.
type Clearing struct {
	// PayeeField returns the form field, with the given name, in which staff enter the payee. The result noun is what texts
	// call such a payee, for example "a partner".
	PayeeField func(v *Visit, line payment.Unmatched, name string) (f Field, noun string)
	// FindPayee resolves what staff have typed to the id for payment.Clear.To. If the text is an e-mail address, email is its
	// keyed hash. FindPayee must return only ids that exist, because the typed text may be personal data and must not enter the
	// log.
	FindPayee func(r store.Reader, line *payment.Unmatched, typed, email string) store.ID
	// Named returns the payee to whom a payment reference belongs, or an account number on a platform that has such numbers. It
	// is for an API that stores these in its own tables. Expect many calls with references that belong to nobody.
	Named func(r store.Reader, reference string) store.ID
	// Unclaimed returns the routes behind the API's own forms for unclaimed money. It may be nil.
	Unclaimed func(*Console) api.Area
	// Dismisses is true if the API offers its own action for closing a line without a posting.
	Dismisses bool
	// Guard adds checks to the spec of the routes that clear lines. All platforms of one console share these routes, so the
	// checks apply to all of them.
	Guard func(*api.Spec)
}
