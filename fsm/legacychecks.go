package fsm

import "coffer/store"

// allChecksVersion is the version from which every safety check applies.
const allChecksVersion = 7

// ChecksSwitchedOn is fired once in a ledger that is upgraded to version 7 or beyond, after Finalized. Its listeners apply
// the safety checks to the open items that an older version has passed over. They refuse nothing.
//
// If a restore finalizes, the hook waits for BeginEpoch. The listeners record events, and clients would take an event before
// HistoryCut for the last one that has survived.
var ChecksSwitchedOn = NewHook[Nothing]("system.checks_switched_on")

// dueChecks has a row from the finalizing of a restore until its epoch begins.
var dueChecks = store.NewTable("system.due_checks", func(*Upgrade) store.ID { return "due" }).Since(allChecksVersion)

// legacyOnlyOperatorsFinalize reports whether a node may not finalize after a restore. That was so for upgrades to versions
// before 7.
func legacyOnlyOperatorsFinalize(c Upgrade) bool { return c.Version < allChecksVersion }

// switchChecksOn fires ChecksSwitchedOn if the upgrade from the version before has switched the checks on, or leaves that to
// fireDueChecks.
func switchChecksOn(ctx *Context, before uint32, isRestore bool) error {
	if before >= allChecksVersion || ctx.Version < allChecksVersion {
		return nil
	}
	if isRestore {
		dueChecks.Put(ctx, Upgrade{Version: ctx.Version})
		return nil
	}
	return ChecksSwitchedOn.Fire(ctx, Nothing{})
}

// fireDueChecks fires ChecksSwitchedOn if the restore whose epoch begins has finalized an upgrade.
func fireDueChecks(ctx *Context) error {
	if !dueChecks.Has(ctx, "due") {
		return nil
	}
	dueChecks.Delete(ctx, "due")
	return ChecksSwitchedOn.Fire(ctx, Nothing{})
}
