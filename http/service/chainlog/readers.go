// Package chainlog serves the hash chain as a transparency log in the formats of C2SP: the signed checkpoint,
// tiles, proofs of consistency, and receipts. The ledger API and AEVION each offer these routes below their own prefix.
package chainlog

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

// Rejections that an API also uses on routes of its own.
var (
	ErrNoEntry = fsm.Reject(fsm.NotFound, "entry_not_found")
	ErrPrivate = fsm.Reject(fsm.Forbidden, "ledger_private")
)

// Readers says who may see more than hashes.
type Readers struct {
	// Credential is the policy of the routes that show only hashes. It admits everybody, and heeds what opens a private chain.
	Credential api.Auth
	// SeesAll admits a caller to the kind and time of every entry.
	SeesAll func(*api.Call, *store.View) bool
	// Concerns admits a caller to the kind and time of one entry. Whoever knows the id of its transaction needs neither.
	Concerns func(*store.View, fsm.Actor, *ledger.Fact) bool
	// MayOpen admits a caller to the accounts and amounts of an entry.
	MayOpen func(*store.View, fsm.Actor, *ledger.Fact) bool
	// Declare gives a route that may answer ErrPrivate its credential. The route of receipts has content.
	Declare func(spec api.Spec, hasContent bool) api.Spec
}

// Strangers are readers of whom nothing is known but that they have a credential, if the chain needs one. They get hashes,
// announcements, and the receipt of a transaction whose id they have, without its content.
func Strangers(credential api.Auth) Readers {
	return Readers{
		Credential: credential,
		SeesAll:    func(*api.Call, *store.View) bool { return false },
		Concerns:   func(_ *store.View, _ fsm.Actor, f *ledger.Fact) bool { return IsAnnouncement(f.Kind) },
		MayOpen:    func(*store.View, fsm.Actor, *ledger.Fact) bool { return false },
		Declare: func(spec api.Spec, _ bool) api.Spec {
			spec.Auth = credential
			spec.Rejections = spec.Rejections.And(ErrPrivate)
			return spec
		},
	}
}

type log struct {
	api.Services
	Readers
	tiles ledgerchain.TileCache
}

// Routes returns the routes of the log. Their area needs words for their rejections.
func Routes(s api.Services, readers Readers) []api.Route {
	a := &log{Services: s, Readers: readers}
	return a.logRoutes()
}
