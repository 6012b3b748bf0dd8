package console

import (
	"iter"
	"strings"
	"sync"
	"sync/atomic"

	"coffer/fsm"
	"coffer/fsm/identity"
)

// latest keeps the last values that were added.
type latest[T any] struct {
	mu     sync.Mutex
	values []T
	added  int
}

func (l *latest[T]) add(value T) {
	l.mu.Lock()
	l.values[l.added%len(l.values)] = value
	l.added++
	l.mu.Unlock()
}

// all visits them newest first. It holds no lock meanwhile, so nobody who adds waits for a page.
func (l *latest[T]) all(yield func(T) bool) {
	l.mu.Lock()
	for n := l.added - 1; n >= max(0, l.added-len(l.values)); n-- {
		value := l.values[n%len(l.values)]
		l.mu.Unlock()
		if !yield(value) {
			return
		}
		l.mu.Lock()
	}
	l.mu.Unlock()
}

// Recent is what a node has applied last, in memory only. Housekeeping and sign-ins are kept apart: neither a
// quiet night nor a busy morning pushes out the payments.
type Recent struct {
	business, housekeeping latest[fsm.Answered]
	calls                  latest[keptCall]
	entry, ofEntry         atomic.Uint64 // log index of the last call, and how many have had it
}

const keptCommands, keptHousekeeping, keptCalls = 4096, 256, 512

// NewRecent returns an empty memory of about a megabyte.
func NewRecent() *Recent {
	r := new(Recent)
	r.business.values, r.housekeeping.values = make([]fsm.Answered, keptCommands), make([]fsm.Answered, keptHousekeeping)
	r.calls.values = make([]keptCall, keptCalls)
	return r
}

// Answered notes a command. It is for fsm.Observer, and allocates nothing.
func (r *Recent) Answered(a fsm.Answered) {
	a.Actor.Session, a.Actor.From = "", ""
	if a.Actor.Kind == fsm.Node && !strings.HasPrefix(a.Command, "payment.") || a.Command == fsm.RecordAction.Name || a.Actor.ID == Inviter || aboutSession(a.Command) {
		r.housekeeping.add(a)
		return
	}
	r.business.add(a)
}

// aboutSession tells the commands with which somebody signs in, fails to, stays signed in or signs out, on any API.
func aboutSession(command string) bool {
	name, _, _ := strings.Cut(command, "/")
	switch name {
	case "identity.start_session", "identity.start_verified", "identity.record_failure", "identity.revoke_session",
		"client.log_in", "client.refresh", "client.claim_nonce",
		"member.log_in", "member.finish_login", "member.refresh", "member.end_session",
		"sso.sign_in", "sso.sign_out":
		return true
	}
	return false
}

// commands visits those that the reader may see, and whose effects the view shows.
func (v *Visit) commands(kept ...*latest[fsm.Answered]) iter.Seq[fsm.Answered] {
	return func(yield func(fsm.Answered) bool) {
		for _, l := range kept {
			for a := range l.all {
				if a.Index <= v.View.Index() && v.seesActor(a.Actor) && !v.hidesCaseWork(&a) && !yield(a) {
					return
				}
			}
		}
	}
}

// seesActor leaves what is done at the admin socket to auditors, and what is done in
// a tenant with an office to nobody.
func (v *Visit) seesActor(who fsm.Actor) bool {
	return !v.console.apart(identity.PlatformOf(v.View, who.Tenant)) && (v.Reads() || who.Kind == fsm.Node || v.Sees(who.Tenant))
}

// findCommand returns the newest command that fits.
func (v *Visit) findCommand(fits func(fsm.Answered) bool) (fsm.Answered, bool) {
	for a := range v.commands(&v.console.Recent.business, &v.console.Recent.housekeeping) {
		if fits(a) {
			return a, true
		}
	}
	return fsm.Answered{}, false
}
