// Package archiver moves history from the state of a running node into the files of an archive.
// The state knows how far that has come, so a run that was cut off at any point goes on with the next.
package archiver

import (
	"context"
	"errors"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/ledgerchain"
	"coffer/store"
	"coffer/store/archivefile"
)

// Step is one thing that a run has done, or is doing.
type Step struct {
	What  string // one of the constants below
	File  string // its name; while it is being written, that of its journal
	Rows  uint64
	Bytes int64
}

// What a step may be.
const (
	Working    = "working" // repeated while a file is written, read back or released
	Written    = "written" // and read back
	Superseded = "superseded"
	Released   = "released"
	Unknown    = "unknown" // a file in the directory that this state has never had on record
)

// Run is one pass over all journals, up to the permit in force.
type Run struct {
	Dir      string
	Keep     bool // write the files, and leave their rows in the state
	Salts    *ledgerchain.KeyRing
	Reader   fsm.Reader
	Proposer fsm.Proposer
	Caller   func(context.Context) fsm.Caller // an operator, with a new request id each time
	Tell     func(Step) error                 // an error ends the run
	FileRows uint64                           // a multiple of store.DropRows; archivefile.MaxRows when zero
}

// Do writes all files first, so that a full disk leaves no journal half archived, and then releases their rows.
func (r *Run) Do(ctx context.Context) error {
	if err := r.clean(); err != nil {
		return err
	}
	for _, h := range archive.Histories() {
		if err := r.replaceErased(ctx, h); err != nil {
			return err
		}
		if err := r.addFiles(ctx, h); err != nil {
			return err
		}
	}
	if r.Keep {
		return nil
	}
	for _, h := range archive.Histories() {
		if err := r.releaseAll(ctx, h); err != nil {
			return err
		}
	}
	return r.tidy(ctx)
}

func (r *Run) read(ctx context.Context, read func(*store.View)) error {
	return r.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		read(v)
		return nil
	})
}

// files lists those of a journal that end behind a row.
func (r *Run) files(ctx context.Context, h store.History, behind func(store.Reader) uint64) (all []store.ArchiveFile, err error) {
	err = r.read(ctx, func(v *store.View) {
		for f := range h.Journal.ArchiveFiles(v, behind(v)) {
			all = append(all, f)
		}
	})
	return all, err
}

func fromTheStart(store.Reader) uint64 { return 0 }

func (r *Run) replaceErased(ctx context.Context, h store.History) error {
	all, err := r.files(ctx, h, fromTheStart)
	for i := 0; err == nil && i < len(all); i++ {
		if f := all[i]; f.Erased > 0 {
			_, err = r.add(ctx, h, f.First, f.End, f)
		}
	}
	return err
}

func (r *Run) addFiles(ctx context.Context, h store.History) error {
	var first, limit uint64
	err := r.read(ctx, func(v *store.View) { first, limit = archive.End(v, h.Journal), archive.Limit(v, h) })
	for most := min(r.FileRows-1, archivefile.MaxRows-1) + 1; err == nil && first < limit; first += most {
		_, err = r.add(ctx, h, first, min(first+most, limit), store.ArchiveFile{})
	}
	return err
}

// add writes a file, reads it back and puts it on record. A replacement waits for a run without
// Keep, since every node needs it from then on.
func (r *Run) add(ctx context.Context, h store.History, first, end uint64, replaces store.ArchiveFile) (store.ArchiveFile, error) {
	f, err := r.write(ctx, h, first, end)
	if err == nil {
		_, err = r.readBack(&f)
	}
	if err == nil && (!r.Keep || replaces.End == 0) {
		_, err = archive.AddFile.Submit(r.Caller(ctx), r.Proposer, archive.Addition{File: f, Replaces: replaces})
	}
	if err != nil {
		return f, err
	}
	return f, r.Tell(Step{Written, f.Name(), end - first, f.Bytes})
}

// releaseAll writes a file again that is lost, damaged or out of date, while the state still has its rows.
func (r *Run) releaseAll(ctx context.Context, h store.History) error {
	all, err := r.files(ctx, h, h.Journal.First)
	for i := 0; err == nil && i < len(all); i++ {
		f := &all[i]
		if err = r.release(ctx, h, f); errors.Is(err, archive.ErrChanged) || errors.As(err, new(*store.ArchiveError)) {
			err = r.releaseAnew(ctx, h, f.First)
		}
	}
	return err
}

func (r *Run) releaseAnew(ctx context.Context, h store.History, first uint64) error {
	var before store.ArchiveFile
	if err := r.read(ctx, func(v *store.View) { before, _ = h.Journal.ArchiveFileOf(v, first) }); err != nil {
		return err
	}
	f, err := r.add(ctx, h, before.First, before.End, before)
	if err != nil {
		return err
	}
	return r.release(ctx, h, &f)
}

// release takes the rows of a file out of the state, and rests as long as each step has taken.
func (r *Run) release(ctx context.Context, h store.History, f *store.ArchiveFile) error {
	var first uint64
	if err := r.read(ctx, func(v *store.View) { first = h.Journal.First(v) }); err != nil {
		return err
	}
	steps, err := r.readSteps(f, max(first, f.First))
	if err != nil {
		return err
	}
	for _, step := range steps {
		began := time.Now()
		if _, err := archive.Release.Submit(r.Caller(ctx), r.Proposer, step); err != nil {
			return err
		}
		if err := r.Tell(Step{What: Working, File: f.Name(), Rows: step.Below - f.First}); err != nil {
			return err
		}
		time.Sleep(min(time.Since(began), time.Second))
	}
	return r.Tell(Step{Released, f.Name(), f.End - f.First, f.Bytes})
}
