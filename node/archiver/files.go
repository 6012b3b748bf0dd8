package archiver

import (
	"bytes"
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

// rowsPerView keeps each view short, since it pins pages of state.db.
const rowsPerView = 8192

// write makes a durable, read-only file of some rows, under its name.
func (r *Run) write(ctx context.Context, h store.History, first, end uint64) (store.ArchiveFile, error) {
	var file *os.File
	err := r.Disk.Change(ctx, func() (err error) {
		file, err = os.CreateTemp(r.Disk.Dir, unfinishedPrefix+r.Owner+"-*"+osfile.Unfinished)
		return err
	})
	if err != nil {
		return store.ArchiveFile{}, err
	}
	f, err := r.fill(ctx, diskWriter{ctx, r.Disk, file}, h, first, end)
	if err == nil {
		err = r.Disk.Change(ctx, func() error { return publish(file, filepath.Join(r.Disk.Dir, f.Name())) })
	}
	if err != nil {
		r.discard(ctx, file)
	}
	return f, err
}

// publish closes a file and gives it its name. A crash before the rename leaves an unfinished file,
// and one after it a whole file that is not on record.
func publish(file *os.File, path string) error {
	err := errors.Join(file.Chmod(0o400), file.Sync())
	osfile.Forget(file)
	if err := errors.Join(err, file.Close()); err != nil {
		return err
	}
	if err := os.Rename(file.Name(), path); err != nil {
		return err
	}
	return osfile.SyncDir(filepath.Dir(path))
}

// discard removes an unfinished file, also when the run was cancelled. What it leaves, the next run removes.
func (r *Run) discard(ctx context.Context, file *os.File) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), r.Disk.Patience)
	defer cancel()
	_ = r.Disk.Change(ctx, func() error { return errors.Join(file.Close(), os.Remove(file.Name())) })
}

// diskWriter gives up on a disk that hangs. After an error the bytes may still be in use.
type diskWriter struct {
	ctx  context.Context
	disk *store.ArchiveDisk
	file *os.File
}

func (w diskWriter) Write(part []byte) (int, error) {
	err := w.disk.Change(w.ctx, func() error {
		_, err := w.file.Write(part)
		return err
	})
	if err != nil {
		return 0, err
	}
	return len(part), nil
}

// fill writes the content of a file and returns its record. It gathers the rows of each view in
// memory, so that no view is open while the disk writes.
func (r *Run) fill(ctx context.Context, file io.Writer, h store.History, first, end uint64) (none store.ArchiveFile, err error) {
	var gathered bytes.Buffer
	w, err := archivefile.NewWriter(&gathered, h.Journal.Name(), first)
	for from := first; err == nil && from < end; from += rowsPerView {
		to := min(from+rowsPerView, end)
		err = r.Reader.Read(ctx, fsm.Stale, func(v *store.View) error { return r.copyRows(v, w, h, from, to) })
		if err == nil {
			_, err = gathered.WriteTo(file)
		}
		err = errors.Join(err, ctx.Err(), r.Tell(Step{What: Working, File: h.Journal.Name(), Rows: to - first}))
	}
	if err != nil {
		return none, err
	}
	sums, err := w.Finish()
	if err != nil {
		return none, err
	}
	_, err = gathered.WriteTo(file)
	return store.ArchiveFile{Journal: h.Journal.Name(), First: first, End: end, Bytes: sums.Bytes, SHA256: sums.File, Index: sums.Index}, err
}

// copyRows refuses damaged rows and a broken chain, since the daily scan ends where the archive begins.
func (r *Run) copyRows(v *store.View, w *archivefile.Writer, h store.History, from, to uint64) error {
	if start := max(from, ledger.FirstUnarchived(v)); h.Journal == ledger.EntriesHistory.Journal && start <= to {
		found, err := ledger.Verify(v, r.Salts, start, to+1)
		if err != nil {
			return err
		}
		if found.Fault != nil {
			return fmt.Errorf("the hash chain was not archived, because it fails verification: %w", found.Fault)
		}
	}
	for number, row := range h.Journal.Scan(v, from, to) {
		if row.Err != nil {
			return fmt.Errorf("row %d of table %s is damaged in state.db: %w", number, h.Journal.Name(), row.Err)
		}
		if err := w.Add(row.Bytes); err != nil {
			return err
		}
	}
	return nil
}

// readBack compares the bytes on the disk with the file's SHA-256, and returns its index.
func (r *Run) readBack(ctx context.Context, f store.ArchiveFile) (*archivefile.Index, error) {
	x, err := r.Disk.Verify(ctx, f, nil)
	if err != nil {
		return nil, &store.ArchiveError{File: f.Name(), Err: err}
	}
	return x, nil
}

// readSteps reads a file back from the disk, and returns the commands that release its rows from one on.
func (r *Run) readSteps(ctx context.Context, f store.ArchiveFile, from uint64) (steps []archive.Releasing, err error) {
	x, err := r.readBack(ctx, f)
	if err != nil {
		return nil, err
	}
	for ; from < f.End; from += archive.ReleasedAtOnce {
		digest, below := archive.NewDigest(), min(from+archive.ReleasedAtOnce, f.End)
		for number := from; number < below; number += archivefile.BlockRows {
			rows, err := r.Disk.Block(ctx, f, x, (number-f.First)/archivefile.BlockRows)
			if err != nil {
				return nil, &store.ArchiveError{File: f.Name(), Err: err}
			}
			for _, row := range rows {
				digest.Add(row)
			}
		}
		steps = append(steps, archive.Releasing{Journal: f.Journal, Below: below, File: f.SHA256, Rows: digest.Sum()})
	}
	return steps, nil
}
