package fsm

import (
	"fmt"
	"strings"

	"coffer/store"
)

// HistoryLost is the kind of the alarm about a member or an offsite store with committed entries that the cluster lacks.
// It stops writes and outgoing calls until a recovery begins a new epoch.
const HistoryLost = "history_lost"

const epochPrefix = "epoch-"

// HistoryAlarm returns the kind and the subject of the alarm about lost history in the epoch of a view. Until version 6
// is in force the kind is Diverged, which the release before knows, and which stops writes too.
func HistoryAlarm(v *store.View) (kind, about string) {
	about = fmt.Sprint(epochPrefix, max(v.Applied().Epoch, 1))
	if store.VersionOf(v) < AlarmVersion(HistoryLost) {
		return Diverged, about
	}
	return HistoryLost, about
}

// IsAboutLostHistory reports whether an alarm is one of HistoryAlarm.
func (a *Alarm) IsAboutLostHistory() bool {
	return a.Kind == HistoryLost || a.Kind == Diverged && strings.HasPrefix(a.Node, epochPrefix)
}

// LostHistory returns the alarm that says that this state lacks committed entries.
func LostHistory(r store.Reader) (Alarm, bool) {
	if !frozen(r) {
		return Alarm{}, false
	}
	for _, alarm := range Alarms(r) {
		if alarm.IsAboutLostHistory() {
			return alarm, true
		}
	}
	return Alarm{}, false
}

// Mark identifies the history that has led to a committed entry. It can be compared with a state whose log is gone.
type Mark struct {
	Index, Term uint64
	TermBegan   store.Time // zero if the entry comes before the record of its term
}

// MarkOf returns the mark of the newest entry of a view.
func MarkOf(v *store.View) Mark {
	applied := v.Applied()
	term, _ := TermOf(v, applied.Term)
	return Mark{Index: applied.Index, Term: applied.Term, TermBegan: term.Time}
}

// Contradicts reports whether the leaderships that a view has on record rule out that its history has a marked entry.
// The view must have reached the mark's index.
// Two histories that part within one leadership have the same record, so false proves nothing.
func Contradicts(v *store.View, m Mark) bool {
	later, hasLater := TermAfter(v, m.Term)
	if hasLater && later.Index <= m.Index+1 { // The entry before the record of a term is of that term too.
		return true
	}
	own, hasTerm := TermOf(v, m.Term)
	switch {
	case m.TermBegan == 0:
		return false
	case !hasTerm:
		return true
	}
	return own.Index <= m.Index && own.Time != m.TermBegan // A leader may record its term again after the mark.
}

// Forked reports whether two views are of different histories, as far as Contradicts can tell.
func Forked(a, b *store.View) bool {
	if a.Index() < b.Index() {
		return Contradicts(b, MarkOf(a))
	}
	return Contradicts(a, MarkOf(b))
}
