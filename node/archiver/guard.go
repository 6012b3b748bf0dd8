package archiver

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"coffer/fsm/audit/archive"
	"coffer/store"
	"coffer/store/archivefile"
)

// ErrIncomplete is wrapped by the error of a run that stops because a file on record is not in the directory.
var ErrIncomplete = errors.New("no history can be moved out of state.db while the archive is incomplete")

// checkComplete refuses a directory that lacks a file on record. It may be a mount point without
// its disk, and whatever is written there is hidden when the disk comes back.
// With Keep it accepts the loss of a file whose rows are all in the state, since that is written again.
func (r *Run) checkComplete(ctx context.Context) error {
	for _, h := range archive.Histories() {
		all, released, err := r.files(ctx, h)
		if err != nil {
			return err
		}
		for _, f := range all {
			if err := r.checkPresent(ctx, f, f.First >= released); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *Run) checkPresent(ctx context.Context, f store.ArchiveFile, hasAllRows bool) error {
	_, err := r.Disk.Present(ctx, f)
	rewritable := hasAllRows && isLost(err)
	if err == nil || errors.Is(err, store.ErrSuperseded) || rewritable && r.Keep {
		return nil
	}
	remedy := "Mount the archive's disk, or copy the file back"
	if rewritable {
		remedy += ", or run coffer archive --keep to write the file again"
	}
	return fmt.Errorf("%w: this node cannot read the archive file %s: %w. %s; coffer archive list shows all files", ErrIncomplete, f.Name(), err, remedy)
}

// isLost reports whether a file is missing or damaged on a disk that works.
func isLost(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, archivefile.ErrDamaged)
}

// beginKeeping finds out whether this run follows one with Keep, and notes for the next run whether that does.
func (r *Run) beginKeeping(ctx context.Context) error {
	var kept bool
	if err := r.read(ctx, func(v *store.View) { kept = archive.Kept(v) }); err != nil {
		return err
	}
	r.onlyCopied = kept && !r.Keep
	return r.noteKept(ctx, kept || r.Keep)
}

// endKeeping lets the next run write and release in one go again, once no file waits. It is the last
// step of a run, so a run that is cut off leaves the same limit to the next.
func (r *Run) endKeeping(ctx context.Context) error {
	var waiting bool
	err := r.read(ctx, func(v *store.View) { waiting = archive.FilesWait(v) })
	if err != nil || waiting || !r.onlyCopied {
		return err
	}
	return r.noteKept(ctx, false)
}

func (r *Run) noteKept(ctx context.Context, kept bool) error {
	_, err := archive.Keep.Submit(r.Caller(ctx), r.Proposer, archive.Keeping{Kept: kept})
	return err
}
