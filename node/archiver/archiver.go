// Package archiver moves history from the state of a running node into the files of an archive.
// The state knows how far that has come, so a run that was cut off at any point goes on with the next.
// Scan watches the files afterwards, and Service joins both for a node.
//
// The hash chain is archived up to the border, which is the first entry that no seal covers or whose value date is not
// closed. The details of transactions, audit trails, reputation events, notifications and webhook events of the same age
// move too. Rows move in units of 256, so a few old ones stay. Accounts, daily sums, holds, references, search tags and
// records such as payouts and cards always stay.
//
// A node checks every read from the archive against the hashes in the state, and caches about 100 MiB of checked rows.
// It looks for missing or changed files continually, and reads every file after each start and once a day, which takes
// longer than a day above about 1 TB. A disk that hangs counts as not mounted after at most 10 seconds.
//
// A node starts without the archive, and needs it for no new payment, sign-in, hold, pending decision or bank file.
// A list that pages into archived history fails while the file is missing, and a download that has begun is cut off.
// Package archivefile has the format of the files.
package archiver

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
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
	Left       = "left"     // rows of a journal that stay in the state, because no copy of their file can exist
	Outdated   = "outdated" // a file that stays on record, because no copy of its replacement can exist
	Unknown    = "unknown"  // a file in the directory that this state has never had on record
)

// Run is one pass over all journals, up to the permit in force. After a run with Keep, a run without
// it writes no file, and so releases only rows whose files could have been copied in between.
type Run struct {
	Disk     *store.ArchiveDisk
	Owner    string // names the node in its unfinished files, since nodes may share the directory
	Keep     bool   // write the files, and leave their rows in the state
	Salts    *ledgerchain.KeyRing
	Reader   fsm.Reader
	Proposer fsm.Proposer
	Caller   func(context.Context) fsm.Caller // an operator, with a new request id each time
	Tell     func(Step) error                 // an error ends the run
	FileRows uint64                           // a multiple of store.DropRows; archivefile.MaxRows when zero

	// Upload copies a file to the offsite store unless it is there, and reads it back. It is nil without
	// a store. Stored has the names of the files that the store had when the run began.
	Upload func(context.Context, store.ArchiveFile) error
	Stored map[string]bool
	// BackUp copies the files on record to the backup directory, before their rows leave the state. It may be nil.
	BackUp func(context.Context) error

	onlyCopied bool     // this run follows one with Keep
	existing   []string // the files of the directory when the run began, and those that it has written
}

// Do writes all files first, so that a full disk leaves no journal half archived, and then releases their rows.
func (r *Run) Do(ctx context.Context) error {
	steps := []func(context.Context) error{r.beginKeeping, r.checkComplete, r.moveBack, r.clean, r.uploadEarlier, r.writeAll}
	if r.BackUp != nil {
		steps = append(steps, r.BackUp)
	}
	if !r.Keep {
		// Writing takes long enough for a disk to go away, so the directory is checked again.
		steps = append(steps, r.checkComplete, r.releaseAll, r.tidy, r.endKeeping)
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (r *Run) writeAll(ctx context.Context) error {
	for _, h := range archive.Histories() {
		if err := r.renewFiles(ctx, h); err != nil {
			return err
		}
		if err := r.addFiles(ctx, h); err != nil {
			return err
		}
	}
	return nil
}

func (r *Run) read(ctx context.Context, read func(*store.View)) error {
	return r.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		read(v)
		return nil
	})
}

// files lists those of a journal, and returns the number of the first row that the state still has.
func (r *Run) files(ctx context.Context, h store.History) (all []store.ArchiveFile, released uint64, err error) {
	err = r.read(ctx, func(v *store.View) {
		all, released = slices.Collect(h.Journal.ArchiveFiles(v, 0)), h.Journal.First(v)
	})
	return all, released, err
}

// renewFiles replaces the files that hold erased data. With Keep it also writes those again that are
// lost or damaged while the state has all their rows.
func (r *Run) renewFiles(ctx context.Context, h store.History) error {
	all, released, err := r.files(ctx, h)
	for i := 0; err == nil && i < len(all); i++ {
		f := all[i]
		switch {
		case f.Erased > 0 && r.onlyCopied:
			err = r.adoptReplacement(ctx, h, f)
		case f.Erased > 0:
			_, err = r.add(ctx, h, f.First, f.End, f)
		case r.Keep && f.First >= released:
			err = r.rewriteIfLost(ctx, h, f)
		}
	}
	return err
}

func (r *Run) rewriteIfLost(ctx context.Context, h store.History, f store.ArchiveFile) error {
	_, err := r.readBack(ctx, f)
	if isLost(err) {
		_, err = r.add(ctx, h, f.First, f.End, f)
	}
	return err
}

// adoptReplacement puts a replacement on record that a run with Keep has written. One for a later
// erasure has another name, and is left to the next run.
func (r *Run) adoptReplacement(ctx context.Context, h store.History, old store.ArchiveFile) error {
	f, err := r.fill(ctx, io.Discard, h, old.First, old.End)
	if err != nil {
		return err
	}
	if !slices.Contains(r.existing, f.Name()) {
		return r.Tell(Step{What: Outdated, File: old.Name()})
	}
	return r.record(ctx, h, f, old)
}

func (r *Run) addFiles(ctx context.Context, h store.History) error {
	var first, limit uint64
	err := r.read(ctx, func(v *store.View) { first, limit = archive.End(v, h.Journal), archive.Limit(v, h) })
	if err == nil && r.onlyCopied && first < limit {
		return r.Tell(Step{What: Left, File: h.Journal.Name(), Rows: limit - first})
	}
	for most := min(r.FileRows-1, archivefile.MaxRows-1) + 1; err == nil && first < limit; first += most {
		_, err = r.add(ctx, h, first, min(first+most, limit), store.ArchiveFile{})
	}
	return err
}

// add writes a file and puts it on record.
func (r *Run) add(ctx context.Context, h store.History, first, end uint64, replaces store.ArchiveFile) (store.ArchiveFile, error) {
	f, err := r.write(ctx, h, first, end)
	if err != nil {
		return f, err
	}
	r.existing = append(r.existing, f.Name())
	return f, r.record(ctx, h, f, replaces)
}

// record reads a file back, and puts it on record. The replacement of a file whose rows have left
// waits for a run without Keep, since every node needs it from then on.
func (r *Run) record(ctx context.Context, h store.History, f, replaces store.ArchiveFile) error {
	if _, err := r.readBack(ctx, f); err != nil {
		return err
	}
	if err := r.upload(ctx, f); err != nil {
		return err
	}
	var waits bool
	err := r.read(ctx, func(v *store.View) { waits = r.Keep && f.First < h.Journal.First(v) })
	if err == nil && !waits {
		_, err = archive.AddFile.Submit(r.Caller(ctx), r.Proposer, archive.Addition{File: f, Replaces: replaces})
	}
	if err != nil {
		return err
	}
	return r.Tell(Step{Written, f.Name(), f.End - f.First, f.Bytes})
}

func (r *Run) releaseAll(ctx context.Context) error {
	for _, h := range archive.Histories() {
		if err := r.releaseJournal(ctx, h); err != nil {
			return err
		}
	}
	return nil
}

// releaseJournal writes a file again that is damaged or out of date, while the state still has its
// rows. It stops at a file that a run on another node has added meanwhile.
func (r *Run) releaseJournal(ctx context.Context, h store.History) error {
	all, released, err := r.files(ctx, h)
	all = slices.DeleteFunc(all, func(f store.ArchiveFile) bool { return f.End <= released })
	for i := 0; err == nil && i < len(all); i++ {
		f := &all[i]
		left := Step{What: Left, File: h.Journal.Name(), Rows: all[len(all)-1].End - max(f.First, released)}
		if !slices.Contains(r.existing, f.Name()) {
			return r.Tell(left)
		}
		err = r.release(ctx, h, f)
		damaged, outdated := errors.Is(err, archivefile.ErrDamaged), errors.Is(err, archive.ErrChanged)
		switch {
		case damaged && r.onlyCopied:
			return fmt.Errorf("%w; copies of this archive file may be damaged too, so run coffer archive --keep to write the file again", err)
		case outdated && r.onlyCopied:
			return r.Tell(left)
		case damaged || outdated:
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
	steps, err := r.readSteps(ctx, *f, max(first, f.First))
	if err != nil {
		return err
	}
	for _, step := range steps {
		if err := ctx.Err(); err != nil {
			return err
		}
		began := time.Now()
		if _, err := archive.Release.Submit(r.Caller(ctx), r.Proposer, step); err != nil {
			return err
		}
		if err := r.Tell(Step{What: Working, File: f.Name(), Rows: step.Below - f.First}); err != nil {
			return err
		}
		rest(ctx, min(time.Since(began), time.Second))
	}
	return r.Tell(Step{Released, f.Name(), f.End - f.First, f.Bytes})
}
