package store

import (
	"errors"
	"fmt"
	"runtime/debug"
	"time"
)

// scrubStep is how many leaves are verified before the scrub rests.
// Each step reads the file as it is by then, so no page has to be
// kept for it.
const scrubStep = 512

// errStopped ends work in the background when the database closes.
var errStopped = errors.New("stopped")

// runScrub does in the background what would make opening a large file slow:
// it verifies the pages that Open has not and builds the partition filters.
// Afterwards it verifies the file again at each Options.ScrubInterval.
func (db *DB) runScrub(filters []filterWork) {
	if db.runToEnd(func() error { return db.scrub(filters) }) {
		db.rescrubber.Go(func() { db.runToEnd(db.scrubRegularly) })
	}
}

// runToEnd reports whether some work of the scrub has succeeded. Its failure is that of the database.
func (db *DB) runToEnd(work func() error) bool {
	err := withoutPanic(work)
	if err != nil && !errors.Is(err, errStopped) {
		db.fail(fmt.Errorf("check %s for damage: %w", db.options.Path, err))
	}
	return err == nil
}

func withoutPanic(work func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if fault := recover(); fault != nil {
			err = faultError(fault)
		}
	}()
	return work()
}

func (db *DB) scrub(filters []filterWork) error {
	sound := db.account()
	close(db.accounted)
	db.AwaitReplay(db.stop)
	for _, w := range filters {
		db.buildFilter(w)
		if db.stopping() {
			return errStopped
		}
	}
	if sound {
		return nil
	}
	return (&scrubPass{db: db}).run()
}

// maxReplayWait keeps a node that finds no leader from never verifying its file.
const maxReplayWait = 10 * time.Second

// AwaitReplay holds work that reads much of a large file back until Options.Replayed or stop is
// closed, for ten seconds at most. It returns at once for a file that has been verified whole.
func (db *DB) AwaitReplay(stop <-chan struct{}) {
	b := db.hold()
	isSound := b.file.sound.Load()
	db.release(b)
	if isSound || db.options.Replayed == nil {
		return
	}
	select {
	case <-db.options.Replayed:
	case <-stop:
	case <-time.After(maxReplayWait):
	}
}

// account makes sure that a flush finds only pages free that are, unless the
// whole file is known to be sound.
func (db *DB) account() (sound bool) {
	b := db.hold()
	defer db.release(b)
	if b.file.sound.Load() {
		return true
	}
	accountPages(b.pages, db.schema, func(err error) { b.top.damaged(nil, err) })
	return false
}
