package fsm

import (
	"strings"

	"coffer/store"
)

// The kinds of alarm about the offsite store, since version 3. Each names the id of the cluster
// that raised it. That lets a restored cluster tell the alarms of its predecessor from its own.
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

// IsSuperseded reports whether another site has taken over from the cluster of this state.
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

// RunsTheCluster reports whether a request is about terms, members, alarms or the record of
// operators. Only those are applied after a take-over, and they never wait for the offsite store.
func (r *Request) RunsTheCluster() bool { return strings.HasPrefix(r.Command, "system.") }

// stopped reports whether an alarm keeps a request from running. A superseded cluster also refuses
// settings and checkpoints, which the new site would never hear of.
func stopped(ctx *Context, h Handler, r *Request) bool {
	if !h.system {
		return frozen(ctx)
	}
	return !r.RunsTheCluster() && IsSuperseded(ctx)
}

// Restores lists the epochs that may have forgotten something, oldest first. It leaves out planned
// moves, which need none of the precautions that follow a restore or a recovery.
func Restores(r store.Reader) []EpochBegun {
	var list []EpochBegun
	for _, e := range Epochs(r) {
		if !e.Complete {
			list = append(list, e)
		}
	}
	return list
}

// RestoredEpoch is the epoch of a view, unless a planned move began it. Then it is that of the last
// restore or recovery, or 0 without any. An epoch that is not on record yet counts as a restore.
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

// TermAfter returns the first leadership on record that is later than a term.
func TermAfter(r store.Reader, term uint64) (Term, bool) {
	for _, next := range terms.Scan(r, store.All{}, store.CursorBefore(store.Uint64(term))) {
		if next.Term > term {
			return next, true
		}
	}
	return Term{}, false
}
