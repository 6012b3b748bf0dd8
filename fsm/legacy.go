package fsm

import "coffer/store"

// LegacyAuditsOnlyOperators reports whether the audit log leaves out what staff and the identity provider do, and has no
// index by person. That was so before version 3.
func LegacyAuditsOnlyOperators(r store.Reader) bool { return store.VersionOf(r) < StaffAuditVersion }

// LegacyTreatsKeysAsPrograms reports whether what people do by hand with an administrative API key counts as the work of a
// program, in the audit log and in the hash chain. That was so before version 6.
func LegacyTreatsKeysAsPrograms(ctx *Context) bool { return ctx.Version < 6 }

// LegacyLacksAlarm reports whether a kind of alarm is unknown. That was so before its AlarmVersion.
func LegacyLacksAlarm(r store.Reader, kind string) bool {
	return store.VersionOf(r) < AlarmVersion(kind)
}

// legacyKeepsRemovedNodesAlarm reports whether the alarm NoSpace outlasts the removal of its node. That was so before version 6.
func legacyKeepsRemovedNodesAlarm(ctx *Context) bool { return ctx.Version < 6 }

// legacyFinalizesWithoutListeners reports whether an upgrade does not fire Finalized. That was so for upgrades to versions
// before 4.
func legacyFinalizesWithoutListeners(c Upgrade) bool { return c.Version < 4 }

// legacyDeletesSpentTokens reports whether a join token is deleted at its first use, so that an interrupted join cannot be
// retried. That was so before version 5.
func legacyDeletesSpentTokens(ctx *Context) bool { return ctx.Version < 5 }

// legacyKeepsOutcomesWithIDs reports whether the outcome of a request is stored in the row of its id, and not in a journal.
// That was so before version 2.
func legacyKeepsOutcomesWithIDs(r store.Reader) bool { return store.VersionOf(r) < 2 }

// legacyLacksArchive reports whether a request cannot carry archived rows. That was so before version 2.
func legacyLacksArchive(m *Machine) bool { return m.Version() < 2 }
