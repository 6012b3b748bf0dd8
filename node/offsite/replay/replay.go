// Package replay rebuilds a state from an offsite store: it loads a base and applies the segments
// after it. A restore, a standby and the leader's proof all use it. It reaches its goal or says why
// not, and never stops short in silence. It writes nothing to the store.
package replay

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/snapshot"
	"coffer/store"
)

// A replay can repeat what a crash has lost, so it flushes less often than a node. Its generations
// are smaller, since it may run inside a node.
const (
	flushEvery = 5 * time.Second
	flushBytes = 32 << 20
)

// Options describe a replay.
type Options struct {
	Store   *offsite.Store
	Path    string // of the state file; a replay goes on with the one that an earlier replay has left there
	Scratch string // a directory on the same disk, in which a base is built
	Salt    keystore.Secret
	Sums    func(*store.View) ([]snapshot.Sum, error) // as in snapshot.Source
	// Check verifies the state of each base that is loaded. It may be nil.
	Check func(*store.DB) error
	// Strict makes every damaged object that is met an error, even where another base would lead round it.
	Strict bool
	// Below leaves out this base and all later ones. It may be nil.
	Below *offsite.Base
	// Progress is told how many bytes of a base are read, and which index is replayed. A total of 0 is not known. It may be nil.
	Progress func(step string, done, total uint64)
	// Warn is told of damage that the replay has found a way round. It may be nil.
	Warn func(error)
}

// Replay is a state that follows the log of a store. It belongs to one goroutine.
type Replay struct {
	options Options
	schema  *store.Schema

	db      *store.DB // nil before the first base
	machine *fsm.Machine
	epoch   uint32
	clock   store.Time
	next    uint64 // the number of the segment to read; 0 while that is not known
	failure atomic.Pointer[error]

	// Base is the last one that was loaded, and Summary what its stream held. They are zero if the
	// replay has only gone on with an earlier one's state.
	Base    offsite.Base
	Summary snapshot.Summary
}

// ErrUnusableState is the cause of the refusal to go on with a state file that is damaged or of another store.
var ErrUnusableState = errors.New("the state of the earlier replay cannot be used")

// Open opens the state that an earlier replay of the same store has left, if there is one.
func Open(o Options) (*Replay, error) {
	if o.Progress == nil {
		o.Progress = func(string, uint64, uint64) {}
	}
	if o.Warn == nil {
		o.Warn = func(error) {}
	}
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return nil, err
	}
	r := &Replay{options: o, schema: schema}
	_, err = os.Stat(o.Path)
	if errors.Is(err, os.ErrNotExist) {
		return r, nil
	}
	err = r.openState()
	if err != nil {
		return nil, err
	}
	return r, nil
}

// File returns how the state file is opened once the replay is closed. Its stamp names the store,
// so no node starts on it and no other store's log is applied to it.
func (r *Replay) File() store.Options {
	return store.Options{Path: r.options.Path, Schema: r.schema, Stamp: []byte("replay of " + r.options.Store.ID)}
}

func (r *Replay) openState() error {
	salt, salts, err := keystore.ParseSalts(r.options.Salt)
	if err != nil {
		return exit.Usage{Err: fmt.Errorf("COFFER_HMAC_KEY or --salt-file: %w", err)}
	}
	quiet := slog.New(slog.DiscardHandler)
	file := r.File()
	file.Logger = quiet
	file.FlushInterval = flushEvery
	file.FlushBytes = flushBytes
	file.Fatal = r.fail
	db, err := store.Open(file)
	if errors.Is(err, store.ErrStamp) {
		return &exit.RefusedError{Reason: r.options.Path + " was built from another offsite store than " + r.options.Store.Location, Cause: ErrUnusableState}
	}
	if err != nil {
		return &exit.RefusedError{Reason: err.Error() + "; remove that file, and the replay starts over from a base backup", Cause: ErrUnusableState}
	}
	err = keystore.CheckSalts(db, salts)
	if err == nil {
		r.machine, err = fsm.NewMachine(fsm.Options{
			DB:        db,
			Modules:   modules.All(),
			Salt:      salt,
			Salts:     salts,
			Retention: modules.Retention,
			Logger:    quiet,
			Halt:      func(err error) { r.fail(exit.Refused("the log cannot be replayed: %v", err)) },
			Observe:   fsm.Observer{Diverged: r.diverged},
		})
	}
	if err != nil {
		return errors.Join(err, db.Abandon())
	}
	r.db = db
	applied := r.Applied()
	r.epoch = max(applied.Epoch, snapshot.FirstEpoch)
	r.clock = applied.Clock
	r.next = 0
	return nil
}

// fail notes the first failure of the machine or of the file. Nothing is applied after it.
func (r *Replay) fail(err error) { r.failure.CompareAndSwap(nil, &err) }

func (r *Replay) err() error {
	failure := r.failure.Load()
	if failure == nil {
		return nil
	}
	return *failure
}

// HasFailed reports whether the machine or the file has failed, so that the state may be of no use to a later replay.
func (r *Replay) HasFailed() bool { return r.err() != nil }

// DB is the state, or nil before the first base. Reach may replace it.
func (r *Replay) DB() *store.DB { return r.db }

// At is the last entry that was replayed, and zero before the first base.
func (r *Replay) At() offsite.Position {
	if r.db == nil {
		return offsite.Position{}
	}
	return offsite.Position{Epoch: r.epoch, Index: r.db.Published()}
}

// Time is the leader's clock at that entry.
func (r *Replay) Time() time.Time { return r.clock.Std() }

// Applied is the record of the state, of which there must be one.
func (r *Replay) Applied() store.Applied {
	v := r.db.Latest()
	defer v.Close()
	return v.Applied()
}

// Close makes the state durable and closes it. After a failure it leaves the file as it was last flushed.
func (r *Replay) Close() error {
	db := r.db
	r.db = nil
	switch {
	case db == nil:
		return nil
	case r.err() != nil:
		return db.Abandon()
	}
	return db.Close()
}

// enter makes the state that of the epoch which a take-over has begun with it.
func (r *Replay) enter(epoch uint32) error {
	applied := r.Applied()
	applied.Epoch = epoch
	err := r.Close()
	if err != nil {
		return err
	}
	file := r.File()
	err = store.Relabel(file, file.Stamp, applied)
	if err != nil {
		return err
	}
	err = r.openState()
	r.next = 1
	return err
}
