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
	for _, l := range lists.Scan(r, store.All{}, nil) {
		if reason := l.staleness(now); reason != "" {
			alarms = append(alarms, fsm.Alarm{Kind: ListStale, Node: l.Name, Reason: reason})
		}
	}
	if s := StateOf(r); s.Set != 0 && cmp.Or(s.UnscreenedSince, s.nextDay(r)).Add(roundWithin) < now {
		alarms = append(alarms, fsm.Alarm{Kind: Behind, Node: "customers", Reason: "screening them again is more than an hour late; see the leader's log"})
	}
	if oldest, _ := store.Collect(Due(r), 1); len(oldest) > 0 && oldest[0].DueAt.Add(checkedWithin) < now {
		alarms = append(alarms, fsm.Alarm{Kind: Behind, Node: "checks", Reason: "a customer or payment has waited for its check for five minutes; see the leader's log"})
	}
	if isUnjudgedSince(r, now.Add(-judgedWithin)) {
		alarms = append(alarms, fsm.Alarm{Kind: Behind, Node: "monitoring",
			Reason: "an entry has waited for the rules of monitoring for an hour; see the leader's log, and whether it has the archive"})
	}
	if open, _ := store.Collect(Cases(r, Open, nil), 1); len(open) > 0 {
		alarms = append(alarms, fsm.Alarm{Kind: Waiting, Node: "cases", Reason: "a case is open; see coffer screening case list --status open"})
	}
	if drafts, _ := store.Collect(Unfiled(r, nil), 1); len(drafts) > 0 {
		alarms = append(alarms, fsm.Alarm{Kind: Waiting, Node: "reports", Reason: "a report is not filed; see coffer screening case list --unfiled"})
	}
	return alarms
}

// staleness says why an authority's list is stale, or nothing.
func (l *List) staleness(now store.Time) string {
	switch {
	case !l.Official:
		return ""
	case l.ImportedAt.Add(importedWithin) < now:
		return "it was not imported for 48 hours; run coffer screening import"
	case l.ChangedAt.Add(changedWithin) < now:
		return "it has not changed for 45 days; check where it is downloaded from"
	}
	return ""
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
