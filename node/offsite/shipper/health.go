package shipper

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"coffer/fsm"
)

// activity is one kind of work that can keep the store from being current.
type activity int

const (
	looking  activity = iota // opening the store, and looking for claims
	shipping                 // writing segments
	basing                   // making the base without which the segments restore nothing
	activities
)

// health keeps the troubles that last.
type health struct {
	mu       sync.Mutex
	began    time.Time
	contact  time.Time // when a look last succeeded, or the leadership began
	troubles [activities]trouble
}

type trouble struct {
	cause error // the latest; nil for none
	since time.Time
}

func newHealth() *health {
	now := time.Now()
	return &health{began: now, contact: now}
}

// note records how an activity has ended, and reports whether a trouble begins with that.
func (h *health) note(a activity, err error) (begins bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	begins = err != nil && h.troubles[a].cause == nil
	if begins {
		h.troubles[a].since = time.Now()
	}
	h.troubles[a].cause = err
	if a == looking && err == nil {
		h.contact = time.Now()
	}
	return begins
}

func (h *health) sinceContact() time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()
	return time.Since(h.contact)
}

func (h *health) isTroubled(a activity) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.troubles[a].cause != nil
}

// worst returns for how long this leader has not been current, and the first trouble that explains it.
func (h *health) worst(lag time.Duration) (time.Duration, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	longest := max(min(lag, time.Since(h.began)), time.Since(h.contact))
	var cause error
	for _, t := range h.troubles {
		if t.cause == nil {
			continue
		}
		longest = max(longest, time.Since(t.since))
		if cause == nil {
			cause = t.cause
		}
	}
	return longest, cause
}

// note records how an activity has ended, unless the end of the leadership has cut it short.
func (s *Shipper) note(ctx context.Context, a activity, err error) {
	if ctx.Err() != nil {
		return
	}
	begins := s.health.note(a, err)
	if begins && err != errNoBaseYet {
		s.config.Logger.Warn("the offsite store is not current", "store", s.config.Address.Location, "err", err)
	}
}

// report keeps the alarm offsite_behind true to the store. What fails is tried again at the next step.
// Each new reason is an entry of the log, so the reason changes once in Timing.Behind at most.
func (s *Shipper) report(ctx context.Context) {
	timing := s.config.Timing
	var stated time.Time // when the alarm last got its reason
	for ; ctx.Err() == nil; pause(ctx, timing.Segment) {
		troubled, cause := s.health.worst(s.Lag())
		isCurrent := cause == nil && troubled < 2*timing.Look && s.isRestorable()
		if isCurrent || s.isSuperseded() {
			_ = s.config.End(ctx, fsm.OffsiteBehind)
			continue
		}
		if troubled < timing.Behind || time.Since(stated) < timing.Behind {
			continue
		}
		reason := "the offsite store " + s.config.Address.Location + " is slow or does not respond"
		if cause != nil {
			reason = cause.Error()
		}
		if s.config.Raise(ctx, fsm.OffsiteBehind, reason) == nil {
			stated = time.Now()
		}
	}
}

func (s *Shipper) isRestorable() bool {
	current := s.session.Load()
	return current != nil && current.progress().isRestorable()
}

// HasVerdict reports whether this leader has read how far the store is, or has failed to.
func (s *Shipper) HasVerdict() bool {
	_, cause := s.health.worst(0)
	current := s.session.Load()
	return cause != nil || current != nil && current.progress().next > 0
}

// maxCheckedSegments is how many segments Check lists. The shipper looks for holes among more in its own time.
const maxCheckedSegments = 5000

// Check says why the store could not restore what has been shipped. It raises the alarm for an object that it finds missing or damaged.
func (s *Shipper) Check(ctx context.Context) error {
	_, cause := s.health.worst(0)
	current := s.session.Load()
	if cause != nil || current == nil || current.progress().next == 0 {
		return cmp.Or(cause, errors.New("the leader has not connected to the offsite store yet"))
	}
	now := current.progress()
	if now.next <= now.base.Segment+maxCheckedSegments {
		cause = current.findHoles(ctx)
	}
	if cause == nil {
		cause = current.readNewest(ctx)
	}
	if cause == nil && !s.isRestorable() {
		return errNoBaseYet
	}
	return cause
}
