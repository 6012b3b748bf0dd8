package archiver

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/fsm/ledger"
	"coffer/store"
	"coffer/store/archivefile"
	"coffer/store/osfile"
)

// unfinished is the pattern of the names of files that are being written.
const unfinished = "coffer-archive-*" + osfile.Unfinished

// rowsPerView keeps each view short, since it pins pages of state.db.
const rowsPerView = 8192

// clean removes what a run that was killed has left. The directory is never made: if it is not
// there, its disk may not be mounted.
func (r *Run) clean() error {
	if r.Dir == "" {
		return store.ErrNoArchive
	}
	present, err := os.ReadDir(r.Dir)
	if err != nil {
		return fmt.Errorf("the archive directory must exist: %w", err)
	}
	for _, entry := range present {
		if left, _ := filepath.Match(unfinished, entry.Name()); left {
			err = errors.Join(err, os.Remove(filepath.Join(r.Dir, entry.Name())))
		}
	}
	return err
}

// write makes a durable, read-only file of some rows, under its name.
func (r *Run) write(ctx context.Context, h store.History, first, end uint64) (f store.ArchiveFile, err error) {
	file, err := os.CreateTemp(r.Dir, unfinished)
	if err != nil {
		return f, err
	}
	sums, err := r.fill(ctx, file, h, first, end)
	if err == nil {
		err = errors.Join(file.Chmod(0o400), file.Sync())
	}
	osfile.Forget(file)
	f = store.ArchiveFile{Journal: h.Journal.Name(), First: first, End: end, Bytes: sums.Bytes, SHA256: sums.File, Index: sums.Index}
	if err = errors.Join(err, file.Close()); err == nil {
		err = os.Rename(file.Name(), filepath.Join(r.Dir, f.Name()))
	}
	if err != nil {
		return f, errors.Join(err, os.Remove(file.Name()))
	}
	return f, osfile.SyncDir(r.Dir)
}

func (r *Run) fill(ctx context.Context, file io.Writer, h store.History, first, end uint64) (none archivefile.Sums, err error) {
	buffered := bufio.NewWriterSize(file, 1<<20)
	w, err := archivefile.NewWriter(buffered, h.Journal.Name(), first)
	for from := first; err == nil && from < end; from += rowsPerView {
		to := min(from+rowsPerView, end)
		err = r.Reader.Read(ctx, fsm.Stale, func(v *store.View) error { return r.copyRows(v, w, h, from, to) })
		err = errors.Join(err, ctx.Err(), r.Tell(Step{What: Working, File: h.Journal.Name(), Rows: to - first}))
	}
	if err != nil {
		return none, err
	}
	sums, err := w.Finish()
	return sums, errors.Join(err, buffered.Flush())
}

// copyRows refuses damaged rows and a broken chain, since the daily scan ends where the archive begins.
func (r *Run) copyRows(v *store.View, w *archivefile.Writer, h store.History, from, to uint64) error {
	if start := max(from, ledger.FirstUnarchived(v)); h.Journal == ledger.EntriesHistory.Journal && start <= to {
		found, err := ledger.Verify(v, r.Salts, start, to+1)
		if err != nil {
			return err
		}
		if found.Fault != nil {
			return fmt.Errorf("the chain is not archived, because it is broken: %w", found.Fault)
		}
	}
	for number, row := range h.Journal.Scan(v, from, to) {
		if row.Err != nil {
			return fmt.Errorf("row %d of %s is damaged in state.db: %w", number, h.Journal.Name(), row.Err)
		}
		if err := w.Add(row.Bytes); err != nil {
			return err
		}
	}
	return nil
}

// readBack compares the bytes on the disk with the file's SHA-256, and returns its index.
func (r *Run) readBack(f *store.ArchiveFile) (*archivefile.Index, error) {
	x, err := f.Verify(r.Dir)
	if err != nil {
		return nil, &store.ArchiveError{File: f.Name(), Err: err}
	}
	return x, nil
}

// readSteps reads a file back from the disk, and returns the commands that release its rows from one on.
func (r *Run) readSteps(f *store.ArchiveFile, from uint64) (steps []archive.Releasing, err error) {
	x, err := r.readBack(f)
	if err != nil {
		return nil, err
	}
	err = r.withFile(f, func(file *os.File) error {
		for ; from < f.End; from += archive.ReleasedAtOnce {
			digest, below := archive.NewDigest(), min(from+archive.ReleasedAtOnce, f.End)
			for number := from; number < below; number += archivefile.BlockRows {
				rows, err := x.Block(file, (number-f.First)/archivefile.BlockRows)
				if err != nil {
					return err
				}
				for _, row := range rows {
					digest.Add(row)
				}
			}
			steps = append(steps, archive.Releasing{Journal: f.Journal, Below: below, File: f.SHA256, Rows: digest.Sum()})
		}
		return nil
	})
	return steps, err
}

func (r *Run) withFile(f *store.ArchiveFile, read func(*os.File) error) error {
	file, err := f.Open(r.Dir)
	if err == nil {
		err = errors.Join(read(file), file.Close())
	}
	if err != nil {
		return &store.ArchiveError{File: f.Name(), Err: err}
	}
	return nil
}
