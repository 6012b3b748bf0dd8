package store

import (
	"errors"
	"math/rand/v2"
	"os"
	"time"

	"coffer/store/osfile"
)

const (
	// The first pass after a start pauses only as long as it works, because an outdated page can go unnoticed until it ends.
	firstPassRest = 1
	// Later passes pause 49 times as long as they compute. They use 2 % of a core, and at most half of the disk's time.
	laterPassRest = 49
	// minScrubWork is the minimum time that a pass works between pauses, since timers cannot wait for much less.
	minScrubWork = time.Millisecond
)

// scrubPass verifies the whole file once, while flushes go on.
type scrubPass struct {
	db          *DB
	disk        *osfile.Uncached // nil if the pass reads through the system's cache
	corrections corrections
	rested      time.Time
}

// Scrubbed returns when the whole file was last verified. It is zero until that has happened since the file was opened.
func (db *DB) Scrubbed() time.Time {
	b := db.hold()
	defer db.release(b)
	at := b.file.scrubbed.Load()
	if at == nil {
		return time.Time{}
	}
	return *at
}

// scrubRegularly scrubs the file once per Options.ScrubInterval, until a pass fails or the database closes (errStopped). The
// first wait is random, so that the nodes do not all scrub at the same time.
func (db *DB) scrubRegularly() error {
	interval := db.options.ScrubInterval
	timer := time.NewTimer(interval - rand.N(interval/2+1))
	defer timer.Stop()
	for {
		select {
		case <-db.stop:
			return errStopped
		case <-timer.C:
		}
		timer.Reset(interval)
		err := db.scrubDisk()
		if err != nil {
			return err
		}
	}
}

// scrubDisk runs one pass that bypasses the operating system's page cache, where an intact copy could hide damage on the
// disk.
func (db *DB) scrubDisk() (err error) {
	disk, err := osfile.OpenUncached(db.options.Path)
	if errors.Is(err, os.ErrNotExist) {
		return asDamage(err)
	}
	if err != nil {
		db.options.Logger.Warn("the state file cannot be checked for damage now", "err", err)
		return nil
	}
	defer func() { err = errors.Join(err, disk.Close()) }()
	return (&scrubPass{db: db, disk: disk}).run()
}

func (p *scrubPass) run() error {
	started := time.Now()
	p.rested = started
	p.corrections = corrections{}
	checks, names := p.begin()
	for _, name := range names {
		if name.bucket != runRows {
			checks.soundRuns.Store(true) // The runs are listed first, so they are verified by now.
		}
		err := p.tree(name)
		if err != nil {
			return err
		}
	}
	checks.notePass(p.corrections)
	p.db.options.Logger.Info("the state file is sound", "took", time.Since(started))
	return nil
}

// begin verifies the structures above the trees (see verifyTop), and returns the names of the trees to scrub.
func (p *scrubPass) begin() (checks *fileChecks, names []treeName) {
	b := p.db.hold()
	defer p.db.release(b)
	b.verifyTop(p.pagesOf(b))
	for _, stored := range b.trees() {
		names = append(names, stored.name())
	}
	return b.file.fileChecks, names
}

func (p *scrubPass) pagesOf(b *base) *pages {
	if p.disk == nil {
		return b.pages
	}
	fromDisk := &pages{File: b.pages.File, sums: b.pages.sums}
	fromDisk.Bytes = p.disk
	return fromDisk
}

func (p *scrubPass) rest() error {
	worked := time.Since(p.rested)
	if worked < minScrubWork {
		return nil
	}
	pause := firstPassRest * worked
	if p.disk != nil {
		pause = max(worked, laterPassRest*(worked-p.disk.TakeWaited()))
	}
	select {
	case <-p.db.stop:
		return errStopped
	case <-time.After(min(pause, maxScrubRest)):
	}
	p.rested = time.Now()
	return nil
}

// maxScrubRest caps a pause. Time spent waiting for a flush, or while the machine was suspended, is measured as work and
// would otherwise cause a very long pause.
const maxScrubRest = 2 * time.Second

// verifyTop rereads and verifies the trees of buckets, the meta rows and the free list.
func (b *base) verifyTop(p *pages) {
	p.verifyBuckets(b.schema, func(found Problem) { b.file.raise(Corruption(found)) })
	for _, stored := range b.rows {
		if stored.parent && stored.root != 0 {
			stored.newWalk(p, nil, allLeaves).run(stored.root)
		}
	}
	_, err := p.FreePages()
	if err != nil {
		b.top.damaged(nil, err)
	}
	b.checkTrees()
}

// verifyWhole verifies every page, row and sum in one go, and returns the first damage.
func (b *base) verifyWhole() (err error) {
	defer onCorruption(func(damage Corruption) { err = damage })
	b.verifyTop(b.pages)
	found := corrections{}
	for _, stored := range b.trees() {
		sum, _ := stored.addUp(b.pages, nil, allLeaves)
		found[stored.name()] = stored.checkSum(sum)
	}
	accountPages(b.pages, b.schema, func(err error) { b.top.damaged(nil, err) })
	b.file.notePass(found)
	return nil
}
