// Package shipper is the leader's work for an offsite store. It ships the log, makes bases, proves
// them, deletes what has expired, and notices a take-over. A store that fails stops no payment here:
// the shipper reads from the Raft log, spools nothing, and holds one segment in memory.
//
// Its only memory is the store. So each leadership, and each failed write, begins by reading where
// the log of the store ends, and goes on only if that is this cluster's own history.
package shipper

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/http/api/secret"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/snapshot"
	"coffer/store"
)

// Config is what a shipper needs of its node.
type Config struct {
	Address   offsite.Address
	Keys      *secret.DataKeys
	ClusterID string
	// AtOnce lets a segment leave as soon as there is an entry, and not every 500 ms.
	AtOnce bool

	DB      *store.DB
	Machine *fsm.Machine
	// Entry returns an applied entry of the Raft log, or cluster.ErrTruncated.
	Entry   func(index uint64) (*raft.Log, error)
	Copy    func(context.Context) (*snapshot.Copy, error)
	Archive *store.ArchiveDisk

	// Every is the period in which one base is made, and Retention what is kept after a proof.
	Every     time.Duration
	Retention offsite.Retention
	// Prove is replay.Prove in a scratch directory of the node.
	Prove func(context.Context, *offsite.Store, offsite.Base) error
	// Proven is told of each base whose proof is complete. It may be nil.
	Proven func()
	// CheckRoom refuses to copy or to restore the state when that would endanger the node's disk.
	CheckRoom func() error

	// Restorable is told up to which entry the store can restore.
	Restorable func(index uint64)
	// Raise and End change an alarm of the cluster. Both may be repeated.
	Raise func(ctx context.Context, kind, reason string) error
	End   func(ctx context.Context, kind string) error
	// CatchUp waits until the node has applied all that is committed.
	CatchUp func(context.Context) error
	// StopFor stops the cluster, because the holder has committed entries up to an index which the cluster lacks.
	StopFor func(ctx context.Context, holder string, last uint64) error
	// Alert tells the operator of a failure that is no alarm.
	Alert  func(text string, about ...any)
	Logger *slog.Logger
	// Clock is the time by which bases are scheduled.
	Clock  func() time.Time
	Timing Timing
}

// Timing holds the intervals of a shipper. Tests shorten them.
type Timing struct {
	Segment time.Duration // between two segments
	Look    time.Duration // between two looks for claims
	Holes   time.Duration // between two checks of the keys, the newest base and the segments after it
	Behind  time.Duration // of trouble, after which offsite_behind is raised
}

// StandardTiming is what the manual promises.
func StandardTiming() Timing {
	return Timing{Segment: 500 * time.Millisecond, Look: time.Second, Holes: 10 * time.Minute, Behind: 10 * time.Second}
}

// Shipper works for one leadership.
type Shipper struct {
	config Config
	epoch  uint32
	health *health

	session atomic.Pointer[session] // nil while the store is not joined
	proven  atomic.Int64            // when a base was last proven, in Unix seconds
	looked  chan struct{}
	once    sync.Once
}

// New returns a shipper that has not touched the store yet.
func New(c Config) *Shipper {
	return &Shipper{config: c, epoch: max(c.DB.Epoch(), snapshot.FirstEpoch), health: newHealth(), looked: make(chan struct{})}
}

// Looked is closed after the first attempt to find a take-over or another history in the store. If that found one, the
// alarm is raised by then.
func (s *Shipper) Looked() <-chan struct{} { return s.looked }

// Run works until the leadership ends.
func (s *Shipper) Run(ctx context.Context) {
	var reporting sync.WaitGroup
	defer reporting.Wait()
	reporting.Go(func() { s.report(ctx) })
	for ctx.Err() == nil {
		joined, err := s.join(ctx)
		if err != nil {
			s.note(ctx, looking, err)
			s.once.Do(func() { close(s.looked) })
			pause(ctx, s.pauseAfter(err))
			continue
		}
		current := newSession(s, joined)
		s.session.Store(current)
		current.run(ctx)
		if ctx.Err() == nil {
			s.session.Store(nil)
		}
	}
}

// pauseAfter returns the pause before the next attempt to join. A store that has refused this cluster gets a
// long one, since each attempt lists it.
func (s *Shipper) pauseAfter(err error) time.Duration {
	if errors.Is(err, place.ErrUnusable) || errors.Is(err, offsite.ErrNoMark) {
		return s.config.Timing.Segment
	}
	return s.config.Timing.Behind
}

func (s *Shipper) join(ctx context.Context) (*offsite.Store, error) {
	own := offsite.Claim{ClusterID: s.config.ClusterID, Time: store.TimeOf(s.config.Clock())}
	joined, err := offsite.Join(ctx, s.config.Address, s.config.Keys, s.epoch, own)
	if later, superseded := errors.AsType[*offsite.SupersededError](err); superseded {
		return nil, errors.Join(err, s.supersede(ctx, later.Error()))
	}
	return joined, err
}

// supersede freezes the cluster permanently. When it returns nil, this node has applied the alarm.
func (s *Shipper) supersede(ctx context.Context, reason string) error {
	if s.isSuperseded() {
		return nil
	}
	return s.config.Raise(ctx, fsm.Superseded, reason+"; this site has permanently stopped accepting writes and making outgoing calls")
}

func (s *Shipper) isSuperseded() bool {
	v := s.config.DB.Latest()
	defer v.Close()
	return fsm.IsSuperseded(v)
}

// Finish ships what was committed since Run returned. A leader that stops calls it when it commits
// nothing more. It fails if the store lacks entries afterwards.
func (s *Shipper) Finish(ctx context.Context) error {
	current := s.session.Load()
	if current == nil {
		return errors.New("the offsite store has not been reached")
	}
	return current.shipAll(ctx, false)
}

// Lag is the age of the oldest entry that is not shipped, and 0 if there is none. While the store has
// not said how far it is, it is the time since this node leads.
func (s *Shipper) Lag() time.Duration {
	current := s.session.Load()
	if current == nil {
		return s.health.sinceContact()
	}
	return current.lag()
}

// Proven is when a base was last restored and verified. It is zero while none is known.
func (s *Shipper) Proven() time.Time {
	seconds := s.proven.Load()
	if seconds == 0 {
		return time.Time{}
	}
	return time.Unix(seconds, 0)
}

func pause(ctx context.Context, d time.Duration) { await(ctx, d, nil) }

// await pauses until the time is over, the context ends, or a signal comes.
func await(ctx context.Context, d time.Duration, signal <-chan struct{}) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	case <-signal:
	}
}

// wake signals a goroutine that awaits a channel with room for one.
func wake(signal chan<- struct{}) {
	select {
	case signal <- struct{}{}:
	default:
	}
}
