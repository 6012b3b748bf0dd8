package shipper

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"coffer/fsm"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
)

// longWorkRetry repeats the requests of a base or a proof. A denial is repeated only for as long as an agent may need to replace credentials.
var longWorkRetry = place.RetryFor(5*time.Minute, 10*time.Second)

// session is the work with one store, from joining it until the leadership ends or another store takes its place.
type session struct {
	*Shipper
	store *offsite.Store
	// retrying is the same store for work that takes long, and that one failed request must not undo.
	retrying *offsite.Store

	// superseded is set once the alarm is applied, so that everything applied by then is all that was acknowledged.
	superseded atomic.Bool
	shipNow    chan struct{}
	baseNow    chan struct{}
	proveNow   chan struct{}
	pruneNow   chan struct{}
	prunable   atomic.Pointer[offsite.Base] // the newest proven base, until pruning has begun for it

	writing sync.Mutex // lets one caller of shipAll in at a time, and guards the next four
	tail    *offsite.Tail
	forked  error // says that the store holds another history
	term    fsm.Term
	size    segmentSize

	replacedAt time.Time // when proveBases last had an unsound base replaced
	looks      int       // how often run has looked for claims with success

	mu    sync.Mutex
	state progress
}

// progress is how far the store has come, as far as this leader knows.
type progress struct {
	next    uint64       // the number of the next segment; 0 until the store has been read
	shipped uint64       // the last entry in a segment
	base    offsite.Base // the newest of this epoch; zero for none
	// barrier is the highest segment that no replay can pass: a start that continues nothing, or one that is lost.
	barrier uint64
	ended   bool // the log has its end mark
}

// isRestorable reports whether a restore reaches the last segment.
func (p progress) isRestorable() bool {
	return p.next > 1 && (p.barrier == 0 || p.base.Segment > p.barrier)
}

func newSession(s *Shipper, joined *offsite.Store) *session {
	return &session{
		Shipper:  s,
		store:    joined,
		retrying: joined.WithRetry(longWorkRetry),
		size:     firstSegmentSize,
		pruneNow: make(chan struct{}, 1),
		shipNow:  make(chan struct{}, 1),
		baseNow:  make(chan struct{}, 1),
		proveNow: make(chan struct{}, 1),
	}
}

func (s *session) progress() progress {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state
}

// advance changes the progress, and tells the node what the store can restore now.
func (s *session) advance(change func(*progress)) {
	s.mu.Lock()
	change(&s.state)
	now := s.state
	s.mu.Unlock()
	if now.isRestorable() {
		s.config.Restorable(now.shipped)
		return
	}
	wake(s.baseNow)
}

// run looks for a take-over before anything is written. It returns when the store is no longer this one.
func (s *session) run(ctx context.Context) {
	var working sync.WaitGroup
	defer working.Wait()
	work, cancel := context.WithCancel(ctx)
	defer cancel()
	s.note(ctx, shipping, nil) // What went wrong with a store before this one is over.
	s.note(ctx, basing, nil)
	for first := true; ctx.Err() == nil; first = false {
		err := s.look(ctx)
		s.note(ctx, looking, err)
		if first && err == nil && !s.superseded.Load() {
			s.readTail(ctx)
		}
		s.once.Do(func() { close(s.looked) })
		if errors.Is(err, offsite.ErrReplaced) {
			return
		}
		if first {
			working.Go(func() { s.ship(work) })
			working.Go(func() { s.makeBases(work) })
			working.Go(func() { s.proveBases(work) })
			working.Go(func() { s.prune(work) })
		}
		pause(ctx, s.config.Timing.Look)
		if err == nil && s.hasBacklog() { // On a slow line the looks would take a tenth of it.
			pause(ctx, 2*s.config.Timing.Look)
		}
	}
}

// readTail finds a rollback before the leader's tasks begin. Shipping meets any error again, and reports it.
func (s *session) readTail(ctx context.Context) {
	s.writing.Lock()
	defer s.writing.Unlock()
	_ = s.findTail(ctx)
}

// look makes sure that the store is still there, and that nobody has claimed a later epoch.
func (s *session) look(ctx context.Context) error {
	err := s.store.CheckMark(ctx)
	if err != nil || s.superseded.Load() {
		return err
	}
	later, err := s.laterClaim(ctx)
	if err != nil || later == 0 {
		return err
	}
	err = s.supersede(ctx, fmt.Sprintf("another site has taken over the offsite store in a site failover (as epoch %d)", later))
	if err != nil {
		return err
	}
	s.superseded.Store(true)
	wake(s.shipNow)
	return nil
}

// looksPerListing is how many looks share one listing of the claims, which costs twelve times as much as a read.
const looksPerListing = 30

// laterClaim asks for the next claim by its name. It lists all claims at first and now and then, since a recovery may skip numbers.
func (s *session) laterClaim(ctx context.Context) (later uint32, err error) {
	if s.looks%looksPerListing == 0 {
		later, err = s.store.LaterClaim(ctx, s.epoch)
	} else {
		later, err = s.store.NextClaim(ctx, s.epoch)
	}
	if err == nil {
		s.looks++
	}
	return later, err
}

// hasBacklog reports whether the log needs the line, so that all work which can wait should do so.
func (s *session) hasBacklog() bool { return s.lag() >= s.config.Timing.Behind }

func (s *session) lag() time.Duration {
	now := s.progress()
	switch {
	case now.next == 0:
		return time.Since(s.health.began)
	case now.ended || now.shipped >= s.config.Machine.Applied():
		return 0
	}
	oldest, err := s.config.Entry(now.shipped + 1)
	if err != nil || oldest.AppendedAt.IsZero() {
		return time.Since(s.health.began)
	}
	return max(0, time.Since(oldest.AppendedAt))
}

// raiseDamage tells the operator of an object that is lost. The alarm stays until an operator disarms it.
func (s *session) raiseDamage(ctx context.Context, damage error) error {
	s.config.Logger.Error("the offsite store is damaged", "err", damage)
	return s.config.Raise(ctx, fsm.OffsiteDamaged, damage.Error())
}
