package fsm

import (
	"fmt"
	"strings"

	"coffer/store"
)

// HistoryLost is the kind of the alarm that is raised when a node or the offsite store has committed entries that the
// cluster lacks. The alarm stops writes and outgoing calls until a recovery begins a new epoch.
const HistoryLost = "history_lost"

const epochPrefix = "epoch-"

// HistoryAlarm returns the kind and the subject with which to raise an alarm about lost history. The subject names the
// view's epoch. While the version in force lacks HistoryLost the kind is Diverged, which also stops writes.
func HistoryAlarm(v *store.View) (kind, about string) {
	about = fmt.Sprint(epochPrefix, max(v.Applied().Epoch, 1))
	if LegacyLacksAlarm(v, HistoryLost) {
		return Diverged, about
	}
	return HistoryLost, about
}

// IsAboutLostHistory reports whether the alarm has one of the two forms that HistoryAlarm returns.
func (a *Alarm) IsAboutLostHistory() bool {
	return a.Kind == HistoryLost || a.Kind == Diverged && strings.HasPrefix(a.Node, epochPrefix)
}

// LostHistory returns the raised alarm, if there is one, which says that this state lacks committed entries.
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

// Mark identifies a committed entry and the history that led to it. Contradicts compares a mark with the Raft terms that a
// state has recorded, so the comparison works even if that state's log is gone.
type Mark struct {
	Index, Term uint64
	TermBegan   store.Time // the time of the term's Term row; zero if the entry precedes that row
}

// MarkOf returns the mark of the newest entry of a view.
func MarkOf(v *store.View) Mark {
	applied := v.Applied()
	term, _ := TermOf(v, applied.Term)
	return Mark{Index: applied.Index, Term: applied.Term, TermBegan: term.Time}
}

// Contradicts reports whether the Raft terms recorded in the view prove that the marked entry is not part of the view's
// history. The view must have reached the mark's index. A result of false proves nothing, because two histories that
// diverge within one term have recorded the same terms.
func Contradicts(v *store.View, m Mark) bool {
	later, hasLater := TermAfter(v, m.Term)
	if hasLater && later.Index <= m.Index+1 { // The entry just before a term's row already belongs to that term.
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

// Forked reports whether two views belong to different histories. It checks the newest entry of the view that is behind
// against the other view. As with Contradicts, a result of false proves nothing.
func Forked(a, b *store.View) bool {
	if a.Index() < b.Index() {
		return Contradicts(b, MarkOf(a))
	}
	return Contradicts(a, MarkOf(b))
}
