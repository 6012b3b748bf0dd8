package upgrade

import "coffer/store"

// table is one bucket of 8e3049b and what becomes of it: it is converted or dropped.
type table struct {
	name    string
	shape   func(name string) store.Shape
	convert func(c *converter, name string) error
	dropped string // why nothing is lost without it
}

const rebuilt = "an index, which its table builds anew"

// tables are all buckets of 8e3049b in the order of their conversion. Settings come
// first and users next, because the other tables ask for their values and keys.
var tables = []table{
	{name: "settings.values", shape: plain, convert: each((*converter).setting)},
	{name: "settings.history", shape: journal, convert: each((*converter).settingChange)},

	{name: "identity.users", shape: plain, convert: (*converter).users},
	{name: "identity.users/email", shape: plain, dropped: rebuilt},
	{name: "identity.census", shape: plain, dropped: "users are counted anew"},
	{name: "identity.kyc", shape: plain, convert: each((*converter).submission)},
	{name: "identity.kyc/status", shape: plain, dropped: rebuilt},
	{name: "identity.credentials", shape: plain, convert: each((*converter).credential)},
	{name: "identity.sessions", shape: plain, convert: each((*converter).session)},
	{name: "identity.sessions/user", shape: plain, dropped: rebuilt},
	{name: "identity.audit", shape: journal, convert: each((*converter).auditRow)},
	{name: "identity.trails", shape: plain, convert: each((*converter).trailEnd)},

	{name: "wallet.wallets", shape: plain, convert: each((*converter).wallet)},
	{name: "wallet.wallets/created", shape: plain, dropped: rebuilt},
	{name: "wallet.wallets/owner", shape: plain, dropped: rebuilt},
	{name: "wallet.wallets/primary", shape: plain, dropped: rebuilt},
	{name: "wallet.stats", shape: plain, convert: each((*converter).walletStats)},
	{name: "wallet.payment_refs", shape: plain, convert: each((*converter).paymentRef)},

	{name: "ledgerchain.entries", shape: journal, convert: (*converter).chain},
	{name: "ledgerchain.tiles", shape: plain, convert: (*converter).copy},
	{name: "ledgerchain.end", shape: plain, convert: (*converter).copy},
	{name: "ledger.accounts", shape: plain, convert: (*converter).accounts},
	{name: "ledger.owners", shape: plain, convert: (*converter).copy},
	{name: "ledger.holds", shape: plain, convert: (*converter).copy},
	{name: "ledger.holds/due", shape: plain, dropped: rebuilt},
	{name: "ledger.scans", shape: plain, convert: (*converter).copy},
	{name: "ledger.counts", shape: plain, convert: (*converter).copy},
	{name: "ledger.modules", shape: plain, dropped: "the chain is summed up anew, by module and kind"},

	{name: "limits.volumes", shape: plain, convert: (*converter).copy},
	{name: "limits.deposits", shape: plain, convert: (*converter).copy},
	{name: "limits.windows", shape: plain, convert: (*converter).copy},

	{name: "reputation.events", shape: journal, convert: each((*converter).reputationEvent)},
	{name: "reputation.scores", shape: plain, convert: each((*converter).score)},
	{name: "reputation.scores/standing", shape: plain, dropped: rebuilt},
	{name: "reputation.totals", shape: plain, convert: each((*converter).scoreTotals)},

	{name: "outbox.events", shape: journal, convert: (*converter).events},

	{name: "system.requests", shape: partitioned, convert: (*converter).requests},
	{name: "system.audit", shape: journal, convert: (*converter).copy},
	{name: "system.audit_end", shape: plain, convert: (*converter).copy},
	{name: "system.cluster", shape: plain, convert: (*converter).copy},
	{name: "system.terms", shape: plain, convert: (*converter).copy},
	{name: "system.epochs", shape: plain, convert: (*converter).copy},
	{name: "system.members", shape: plain, convert: (*converter).copy},
	{name: "system.tokens", shape: plain, convert: (*converter).copy},
	{name: "system.alarms", shape: plain, convert: (*converter).copy},
	{name: "system.freeze", shape: plain, convert: (*converter).copy},
}

// Old buckets are only read in order and as bytes, so their shapes need no types.

func noKey(*struct{}) store.ID            { return "" }
func plain(name string) store.Shape       { return store.NewTable(name, noKey) }
func journal(name string) store.Shape     { return store.NewRawJournal(name) }
func partitioned(name string) store.Shape { return store.NewPartitioned(name, noKey) }

// Schema is that of 8e3049b. A file of any later release does not open with it.
func Schema() *store.Schema {
	shapes := make([]store.Shape, len(tables))
	for i, t := range tables {
		shapes[i] = t.shape(t.name)
	}
	schema, err := store.NewSchema(shapes...)
	if err != nil {
		panic(err) // a name stands twice in tables
	}
	return schema
}
