package screening

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyLosesExcessHits reports whether the stopping hits beyond maxKept are dropped for good, so that a decision releases
// the subject although nobody has seen them. That was so before version 6.
func legacyLosesExcessHits(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyKeepsChunksBriefly reports whether an uploaded chunk outlasts only a request by an operator, and not one by staff.
// That was so before version 5.
func legacyKeepsChunksBriefly(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyJudgesEachImportAlone reports whether the losses of successive imports are not added up, so that one operator can
// empty a list in small steps. Before version 7, that was so with COFFER_DUAL_CONTROL_STRICT off.
func legacyJudgesEachImportAlone(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyStrictDualControl)
}

// legacyRepeatsNotices reports whether a notice is an alert like any other, and is never suppressed. That was so before
// version 6.
func legacyRepeatsNotices(ctx *fsm.Context) bool { return ctx.Version < noticesSince }

// legacyOmitsWhoFiled reports whether a filed report does not name who has filed it. That was so before version 4.
func legacyOmitsWhoFiled(ctx *fsm.Context) bool { return ctx.Version < 4 }

// narrowVersion is the version from which only the clearance of a false alarm applies to other subjects too. Before that
// version, every clearance does.
const narrowVersion = 4

// legacyClearsEverySubject reports whether every clearance applies to all subjects. That was so before version 4.
func legacyClearsEverySubject(ctx *fsm.Context) bool { return ctx.Version < narrowVersion }

// narrowClearances runs when an upgrade to narrowVersion or later is finalized. Before that version, the verdicts Release
// and Report left clearances that apply to every subject. It restricts each of them to the subject of its case.
func narrowClearances(ctx *fsm.Context, before uint32) error {
	if before >= narrowVersion {
		return nil
	}
	var ended []Case
	for _, status := range [...]Status{WasReleased, WasReported} {
		for _, c := range Cases(ctx, status, nil) {
			ended = append(ended, c)
		}
	}
	for _, c := range ended {
		until := c.Decisions[len(c.Decisions)-1].At.Add(clearedFor)
		for _, f := range c.Findings {
			wide, _ := clearances.Get(ctx, store.Text(f.Pair))
			if wide.Until == until { // Otherwise a later decision has cleared the pair, and that clearance stays.
				clearances.Delete(ctx, store.Text(f.Pair))
			}
			clearances.Put(ctx, clearance{Pair: f.pairOf(c.Subject.ID), Until: until, Set: c.Set})
		}
	}
	return nil
}
