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

// Alarms returns the screening alarms that operators and officers have to look at. Their texts never name a screened
// subject.
func Alarms(r store.Reader) (alarms []fsm.Alarm) {
	v, isView := r.(*store.View)
	if !isView {
		return nil
	}
	now := v.Applied().Time
	for _, l := range lists.Scan(r, store.All{}, nil) {
		reason, since := l.staleness(now)
		if reason != "" {
			alarms = append(alarms, fsm.Alarm{Kind: ListStale, Node: l.Name, Reason: reason, Raised: since})
		}
	}
	alarms = append(alarms, lateWork(r, now)...)
	return append(alarms, waitingWork(r)...)
}

// lateWork returns alarms for the leader's overdue work: rounds, single checks and transaction monitoring.
func lateWork(r store.Reader, now store.Time) (alarms []fsm.Alarm) {
	warnAfter := func(deadline store.Time, about, reason string) {
		if deadline < now {
			alarms = append(alarms, fsm.Alarm{Kind: Behind, Node: about, Reason: reason, Raised: deadline})
		}
	}
	if s := StateOf(r); s.Set != 0 {
		due := cmp.Or(s.UnscreenedSince, s.nextDay(r))
		warnAfter(due.Add(roundWithin), "customers", "the re-screening of customers against the sanctions lists is more than an hour late; see the log of the leader node")
	}
	if oldest, _ := store.Collect(Due(r), 1); len(oldest) > 0 {
		warnAfter(oldest[0].DueAt.Add(checkedWithin), "checks", "a customer or payment has waited more than five minutes for its sanctions check; see the log of the leader node")
	}
	const unjudged = "transaction monitoring is more than an hour behind; see the log of the leader node, and check that this node can read the archive"
	height, waits := nextUnjudged(r)
	switch {
	case !waits:
	case ledger.ArchivedAt(r, height): // The entry is old, and its time would have to be read from the archive.
		alarms = append(alarms, fsm.Alarm{Kind: Behind, Node: "monitoring", Reason: unjudged})
	default:
		warnAfter(store.Time(ledger.FactAt(r, height-1).Entry.Time).Add(judgedWithin), "monitoring", unjudged)
	}
	return alarms
}

// waitingWork returns alarms for the work that waits for officers: open cases, and reports that are not filed.
func waitingWork(r store.Reader) (alarms []fsm.Alarm) {
	open, _ := store.Collect(byStatus.ScanIn(store.Descending, r, store.Text(Open), nil), 1)
	if len(open) > 0 {
		alarm := fsm.Alarm{Kind: Waiting, Node: "cases", Reason: "a screening case is open and needs a decision; see coffer screening case list --status open"}
		if len(open[0].Decisions) == 0 { // A reopened case does not record the time of its reopening.
			alarm.Raised = open[0].OpenedAt
		}
		alarms = append(alarms, alarm)
	}
	drafts, _ := store.Collect(Unfiled(r, nil), 1)
	if len(drafts) > 0 {
		alarms = append(alarms, fsm.Alarm{Kind: Waiting, Node: "reports", Raised: drafts[0].ReportOf(r).CreatedAt,
			Reason: "the report of a screening case is not filed with the authority yet; see coffer screening case list --unfiled"})
	}
	return alarms
}

// staleness returns why and since when a list is out of date. The reason is empty if the list is current, or if no
// authority publishes it.
func (l *List) staleness(now store.Time) (reason string, since store.Time) {
	importDue := l.ImportedAt.Add(importedWithin)
	changeDue := l.ChangedAt.Add(changedWithin)
	switch {
	case !l.Official:
		return "", 0
	case importDue < now:
		return "the sanctions list " + l.Name + " was not imported for 48 hours; download it, and run coffer screening import --list " + l.Name + " FILE", min(importDue, changeDue)
	case changeDue < now:
		return "the sanctions list " + l.Name + " has not changed for 45 days; check that you download it from the authority's current address", changeDue
	}
	return "", 0
}

// nextUnjudged returns the height of the oldest chain entry that monitoring has not evaluated. The result waits is false if
// there is no such entry, or if no rules apply to it.
func nextUnjudged(r store.Reader) (height uint64, waits bool) {
	judged := MonitorOf(r).Height
	rules, through := NextToJudge(r)
	return judged + 1, len(rules.Rules) > 0 && through > judged
}
