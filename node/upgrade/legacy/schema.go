// Package legacy names the buckets of release 8e3049b. It stands apart from package upgrade, so
// that code which only has to recognize such a file does not depend on every domain.
package legacy

import (
	"maps"
	"slices"

	"coffer/store"
)

// shapes are all buckets of 8e3049b, by name.
var shapes = map[string]func(name string) store.Shape{
	"settings.values":            plain,
	"settings.history":           journal,
	"identity.users":             plain,
	"identity.users/email":       plain,
	"identity.census":            plain,
	"identity.kyc":               plain,
	"identity.kyc/status":        plain,
	"identity.credentials":       plain,
	"identity.sessions":          plain,
	"identity.sessions/user":     plain,
	"identity.audit":             journal,
	"identity.trails":            plain,
	"wallet.wallets":             plain,
	"wallet.wallets/created":     plain,
	"wallet.wallets/owner":       plain,
	"wallet.wallets/primary":     plain,
	"wallet.stats":               plain,
	"wallet.payment_refs":        plain,
	"ledgerchain.entries":        journal,
	"ledgerchain.tiles":          plain,
	"ledgerchain.end":            plain,
	"ledger.accounts":            plain,
	"ledger.owners":              plain,
	"ledger.holds":               plain,
	"ledger.holds/due":           plain,
	"ledger.scans":               plain,
	"ledger.counts":              plain,
	"ledger.modules":             plain,
	"limits.volumes":             plain,
	"limits.deposits":            plain,
	"limits.windows":             plain,
	"reputation.events":          journal,
	"reputation.scores":          plain,
	"reputation.scores/standing": plain,
	"reputation.totals":          plain,
	"outbox.events":              journal,
	"system.requests":            partitioned,
	"system.audit":               journal,
	"system.audit_end":           plain,
	"system.cluster":             plain,
	"system.terms":               plain,
	"system.epochs":              plain,
	"system.members":             plain,
	"system.tokens":              plain,
	"system.alarms":              plain,
	"system.freeze":              plain,
}

// Shape returns how one of those buckets is read.
func Shape(name string) store.Shape { return shapes[name](name) }

// Schema is that of 8e3049b. A file of any later release does not open with it.
func Schema() *store.Schema {
	var all []store.Shape
	for _, name := range slices.Sorted(maps.Keys(shapes)) {
		all = append(all, Shape(name))
	}
	schema, err := store.NewSchema(all...)
	if err != nil {
		panic(err) // The names are the keys of a map, so none stands twice.
	}
	return schema
}

// Old buckets are only read in order and as bytes, so their shapes need no types.

func noKey(*struct{}) store.ID            { return "" }
func plain(name string) store.Shape       { return store.NewTable(name, noKey) }
func journal(name string) store.Shape     { return store.NewRawJournal(name) }
func partitioned(name string) store.Shape { return store.NewPartitioned(name, noKey) }
