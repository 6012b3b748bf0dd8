package screening

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// The kinds of alarm. None of them stops payments.
const (
	ListStale = "list_stale"
	Behind    = "screening_behind"
	Waiting   = "screening_waiting"
)

const (
	importedWithin = 48 * store.Hour
	changedWithin  = 45 * store.Day
	roundWithin    = store.Hour
	checkedWithin  = 5 * store.Minute
	judgedWithin   = store.Hour
)

// Alarms returns what operators and officers have to look at. Their reasons name no subject.
func Alarms(r store.Reader) (alarms []fsm.Alarm) {
	v, isView := r.(*store.View)
	if !isView {
		return nil
	}
	now := v.Applied().Time
	raise := func(raised bool, kind, about, reason string) {
		if raised {
			alarms = append(alarms, fsm.Alarm{Kind: kind, Node: about, Reason: reason})
		}
	}
	for _, l := range lists.Scan(r, store.All{}, nil) {
		unimported := l.ImportedAt.Add(importedWithin) < now
		raise(l.Official && unimported, ListStale, l.Name, "it was not imported for 48 hours; run coffer screening import")
		raise(l.Official && !unimported && l.ChangedAt.Add(changedWithin) < now, ListStale, l.Name, "it has not changed for 45 days; check where it is downloaded from")
	}
	if s := StateOf(r); s.Set != 0 {
		since := cmp.Or(s.UnscreenedSince, s.nextDay(r))
		raise(since.Add(roundWithin) < now, Behind, "customers", "screening them again is more than an hour late; see the leader's log")
	}
	oldest, _ := store.Collect(Due(r), 1)
	raise(len(oldest) > 0 && oldest[0].DueAt.Add(checkedWithin) < now, Behind, "checks", "a customer or payment has waited for its check for five minutes; see the leader's log")
	raise(isUnjudgedSince(r, now.Add(-judgedWithin)), Behind, "monitoring", "an entry has waited for the rules of monitoring for an hour; see the leader's log, and whether it has the archive")
	open, _ := store.Collect(Cases(r, Open, nil), 1)
	raise(len(open) > 0, Waiting, "cases", "a case is open; see coffer screening case list --status open")
	drafts, _ := store.Collect(Unfiled(r, nil), 1)
	raise(len(drafts) > 0, Waiting, "reports", "a report is not filed; see coffer screening case list --unfiled")
	return alarms
}

// isUnjudgedSince reports whether an entry from before a time waits for monitoring. It does not read the archive.
func isUnjudgedSince(r store.Reader, at store.Time) bool {
	height := MonitorOf(r).Height
	rules, through := NextToJudge(r)
	if len(rules.Rules) == 0 || through <= height {
		return false
	}
	return ledger.ArchivedAt(r, height+1) || store.Time(ledger.FactAt(r, height).Entry.Time) < at
}
