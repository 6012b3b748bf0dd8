package offline

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/node/offsite/replay"
	"coffer/store"
)

const (
	// firstContactTimeout is how long a command waits for a store that has not answered yet, since the URL may be wrong.
	firstContactTimeout = 3 * time.Second
	// deniedTimeout is how long a denial is repeated, in which an agent or a person may replace the credentials.
	deniedTimeout = time.Minute
	// commandNoteInterval is how often a command that somebody watches says that it still waits.
	commandNoteInterval = 5 * time.Second
)

// source is the offsite store of a command that replays from it. It reads hidden objects, waits
// while the store fails, and says so.
type source struct {
	flags   OffsiteFlags
	address offsite.Address
	store   *offsite.Store
	retry   place.Retry
	lines   *display.ProgressLines
	wasBusy bool // see firstTimeout

	noteInterval time.Duration
	mu           sync.Mutex
	noted        time.Time // when it last said that it waits
}

// connect opens a store. It refuses a command without the salt before it calls anybody.
func connect(ctx context.Context, f OffsiteFlags, noteInterval time.Duration) (*source, error) {
	if f.Salt == "" {
		return nil, exit.Usage{Err: errors.New("replaying the log of the offsite store needs the HMAC key of the hash chain: set COFFER_HMAC_KEY, or give --salt-file")}
	}
	s := newSource(f, noteInterval)
	return s, s.open(ctx)
}

// OpenOffsite opens a store as a restore would, for a command that only looks at it. It needs no salt.
func OpenOffsite(ctx context.Context, f OffsiteFlags) (*offsite.Store, error) {
	s := newSource(f, commandNoteInterval)
	err := s.open(ctx)
	return s.store, err
}

func newSource(f OffsiteFlags, noteInterval time.Duration) *source {
	s := &source{flags: f, noteInterval: noteInterval, retry: place.RetryFor(f.RetryTimeout, deniedTimeout)}
	s.retry.Waiting = s.noteWaiting
	if f.Messages != nil {
		s.flags.Messages = &lockedWriter{to: f.Messages}
	}
	s.lines = display.NewProgressLines(s.flags.Messages)
	return s
}

func (s *source) open(ctx context.Context) error {
	first := place.Retry{Timeout: s.firstTimeout, Waiting: s.noteWaiting}
	return first.Do(ctx, func() error {
		address, err := s.flags.Address.WithHidden(ctx, s.warn)
		if err != nil {
			return err
		}
		opened, err := offsite.Open(ctx, address, s.flags.Keys)
		if err != nil {
			return err
		}
		s.address = address.WithRetry(s.retry)
		s.store = opened.WithRetry(s.retry)
		return nil
	})
}

// firstTimeout lets a command with a wrong URL or wrong credentials end soon. A server that has once asked for
// another attempt is the right one, so the command also outlasts a connection that breaks after that.
func (s *source) firstTimeout(err error) time.Duration {
	s.wasBusy = s.wasBusy || errors.Is(err, place.ErrBusy)
	switch {
	case errors.Is(err, place.ErrDenied), errors.Is(err, place.ErrAbsent):
		return 0
	case s.wasBusy:
		return s.flags.RetryTimeout
	}
	return min(firstContactTimeout, s.flags.RetryTimeout)
}

func (s *source) warn(err error) { s.lines.Say("warning: %v", err) }

// noteWaiting is called by all requests that are under way, so it speaks for only one of them.
func (s *source) noteWaiting(err error, waited time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.noted) < s.noteInterval {
		return
	}
	s.noted = time.Now()
	if waited < time.Second {
		s.lines.Say("waiting: %v", err)
		return
	}
	s.lines.Say("waiting for %v so far: %v", waited.Round(time.Second), err)
}

// endWaiting lets the next failure be told at once.
func (s *source) endWaiting() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noted = time.Time{}
}

// retried repeats a step while the store fails. A bucket has repeated each request by then, so this is for a directory.
func retried[T any](ctx context.Context, s *source, step func() (T, error)) (result T, err error) {
	err = s.retry.Do(ctx, func() (err error) {
		result, err = step()
		return err
	})
	return result, err
}

// resolve also says if the end of the store is not in its newest epoch.
func (s *source) resolve(ctx context.Context, p offsite.Point) (offsite.Goal, error) {
	goal, err := retried(ctx, s, func() (offsite.Goal, error) { return s.store.Resolve(ctx, p) })
	if err != nil || p != (offsite.Point{}) {
		return goal, err
	}
	epochs, err := retried(ctx, s, func() ([]uint32, error) { return s.store.Epochs(ctx) })
	newest := slices.Max(append(epochs, 0))
	if newest > goal.Epoch {
		s.lines.Say("an earlier site failover seems to have been interrupted: its part of the log in the offsite store (epoch %d) is empty, so the log is replayed to the end of the part before it (epoch %d)", newest, goal.Epoch)
	}
	return goal, err
}

// reach goes on after each failure of the store from the entry that it has reached.
func (s *source) reach(ctx context.Context, r *replay.Replay, goal offsite.Goal) error {
	return s.retry.Do(ctx, func() error { return r.Reach(ctx, goal) })
}

// replayOptions describe a replay in a directory, which tells of its progress once a second.
func (s *source) replayOptions(ctx context.Context, dir string) replay.Options {
	check := CheckWithoutArchive(ctx, s.flags.Salt)
	return replay.Options{
		Store:    s.store,
		Path:     filepath.Join(dir, datadir.ReplayFile),
		Scratch:  filepath.Join(dir, datadir.SnapshotDir),
		Salt:     s.flags.Salt,
		Sums:     Sums,
		Progress: s.lines.Show,
		Warn:     s.warn,
		Check: func(db *store.DB) error {
			s.lines.Show("verify the base backup", 0, 0)
			return check(db)
		},
	}
}

// checkDataKeys refuses a replayed state on which no node would start with the given data keys.
// A retired key still opens the store, so only the state can tell.
func (s *source) checkDataKeys(r *replay.Replay) error {
	v := r.DB().Latest()
	defer v.Close()
	missing := keystore.MissingDataKey(v, s.flags.Keys)
	if missing == "" {
		return nil
	}
	return &exit.RefusedError{Reason: "at entry " + r.At().String() + " " + missing + ": no node could start on this data, so add that key to COFFER_DATA_KEY", Cause: errNotReady}
}

// errNotReady is the cause of a refusal that is about this machine or its secrets. The replayed state is sound.
var errNotReady = errors.New("the new site is not ready")

// lockedWriter lets requests that run side by side write messages.
type lockedWriter struct {
	mu sync.Mutex
	to io.Writer
}

func (w *lockedWriter) Write(text []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.to.Write(text)
}
