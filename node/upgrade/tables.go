package upgrade

import (
	"coffer/node/upgrade/legacy"
	"coffer/store"
)

// table is one bucket of 8e3049b and what becomes of it: it is converted or dropped.
type table struct {
	name    string
	convert func(c *converter, name string) error
	dropped string // why nothing is lost without it
}

const rebuilt = "an index, which its table builds anew"

// tables are all buckets of 8e3049b in the order of their conversion. Settings come
// first and users next, because the other tables ask for their values and keys.
var tables = []table{
	{name: "settings.values", convert: each((*converter).setting)},
	{name: "settings.history", convert: each((*converter).settingChange)},

	{name: "identity.users", convert: (*converter).users},
	{name: "identity.users/email", dropped: rebuilt},
	{name: "identity.census", dropped: "users are counted anew"},
	{name: "identity.kyc", convert: each((*converter).submission)},
	{name: "identity.kyc/status", dropped: rebuilt},
	{name: "identity.credentials", convert: each((*converter).credential)},
	{name: "identity.sessions", convert: each((*converter).session)},
	{name: "identity.sessions/user", dropped: rebuilt},
	{name: "identity.audit", convert: each((*converter).auditRow)},
	{name: "identity.trails", convert: each((*converter).trailEnd)},

	{name: "wallet.wallets", convert: each((*converter).wallet)},
	{name: "wallet.wallets/created", dropped: rebuilt},
	{name: "wallet.wallets/owner", dropped: rebuilt},
	{name: "wallet.wallets/primary", dropped: rebuilt},
	{name: "wallet.stats", convert: each((*converter).walletStats)},
	{name: "wallet.payment_refs", convert: each((*converter).paymentRef)},

	{name: "ledgerchain.entries", convert: (*converter).chain},
	{name: "ledgerchain.tiles", convert: (*converter).copy},
	{name: "ledgerchain.end", convert: (*converter).copy},
	{name: "ledger.accounts", convert: (*converter).accounts},
	{name: "ledger.owners", convert: (*converter).copy},
	{name: "ledger.holds", convert: (*converter).copy},
	{name: "ledger.holds/due", dropped: rebuilt},
	{name: "ledger.scans", convert: (*converter).copy},
	{name: "ledger.counts", convert: (*converter).copy},
	{name: "ledger.modules", dropped: "the chain is summed up anew, by module and kind"},

	{name: "limits.volumes", convert: (*converter).copy},
	{name: "limits.deposits", convert: (*converter).copy},
	{name: "limits.windows", convert: (*converter).copy},

	{name: "reputation.events", convert: each((*converter).reputationEvent)},
	{name: "reputation.scores", convert: each((*converter).score)},
	{name: "reputation.scores/standing", dropped: rebuilt},
	{name: "reputation.totals", convert: each((*converter).scoreTotals)},

	{name: "outbox.events", convert: (*converter).events},

	{name: "system.requests", convert: (*converter).requests},
	{name: "system.audit", convert: (*converter).copy},
	{name: "system.audit_end", convert: (*converter).copy},
	{name: "system.cluster", convert: (*converter).copy},
	{name: "system.terms", convert: (*converter).copy},
	{name: "system.epochs", convert: (*converter).copy},
	{name: "system.members", convert: (*converter).copy},
	{name: "system.tokens", convert: (*converter).copy},
	{name: "system.alarms", convert: (*converter).copy},
	{name: "system.freeze", convert: (*converter).copy},
}

// Schema is that of 8e3049b. A file of any later release does not open with it.
func Schema() *store.Schema { return legacy.Schema() }
