package fsm

import (
	"strings"

	"coffer/store"
)

// These are the kinds of alarm about the offsite store. They exist since version 3. The subject of each is the id of the
// cluster that raised it, so a restored cluster can distinguish its own alarms from those of its predecessor.
const (
	OffsiteBehind  = "offsite_behind"  // the store lacks acknowledged writes, or cannot be used
	OffsiteDamaged = "offsite_damaged" // an object of the store is missing or damaged
	Superseded     = "superseded"      // another site has taken over
)

// OffsiteVersion is the state-machine version that a cluster needs to use an offsite store.
const OffsiteVersion = 3

// IsSiteAlarm reports whether a kind of alarm concerns the offsite store.
func IsSiteAlarm(kind string) bool {
	return kind == OffsiteBehind || kind == OffsiteDamaged || kind == Superseded
}

// IsSuperseded reports whether the alarm Superseded is raised, which means that another site has taken over from this
// cluster.
func IsSuperseded(r store.Reader) bool {
	if !frozen(r) {
		return false
	}
	for _, alarm := range Alarms(r) {
		if alarm.Kind == Superseded {
			return true
		}
	}
	return false
}

// RunsTheCluster reports whether the request is a "system." command. These manage Raft terms, members, alarms and the audit
// log of operators. They are the only commands that a cluster still applies after another site has taken over, and they
// never wait for the offsite store.
func (r *Request) RunsTheCluster() bool { return strings.HasPrefix(r.Command, "system.") }

// stopped reports whether an alarm prevents a request from running. Ordinary commands are stopped while writes are frozen.
// Commands declared as System still run then, but a superseded cluster refuses those that change settings or write
// checkpoints, because the new site would never learn of them.
func stopped(ctx *Context, h Handler, r *Request) bool {
	if !h.system {
		return frozen(ctx)
	}
	return !r.RunsTheCluster() && IsSuperseded(ctx)
}

// Restores returns the epochs that began with a restore or a recovery, oldest first. Committed entries may have been lost
// at the start of each. It leaves out planned moves, which lose nothing and so need none of the precautions that follow a
// restore.
func Restores(r store.Reader) []EpochBegun {
	var list []EpochBegun
	for _, e := range Epochs(r) {
		if !e.Complete {
			list = append(list, e)
		}
	}
	return list
}

// RestoredEpoch returns the view's current epoch, unless that began with a planned move. In that case it returns the epoch
// of the last restore or recovery, or 0 if there was none. An epoch that has no EpochBegun row yet counts as a restore.
func RestoredEpoch(v *store.View) uint32 {
	epoch := v.Applied().Epoch
	begun, _ := epochs.Get(v, store.Uint64(epoch))
	if !begun.Complete {
		return epoch
	}
	restores := Restores(v)
	if len(restores) == 0 {
		return 0
	}
	return restores[len(restores)-1].Epoch
}

// TermAfter returns the first recorded Raft term that is later than the given term.
func TermAfter(r store.Reader, term uint64) (Term, bool) {
	for _, next := range terms.Scan(r, store.All{}, store.CursorBefore(store.Uint64(term))) {
		if next.Term > term {
			return next, true
		}
	}
	return Term{}, false
}
