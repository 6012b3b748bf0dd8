package repair

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/snapshot"
	"coffer/store"
	"coffer/store/osfile"
)

func (r *repair) files(applied store.Applied) cluster.Config {
	return offline.ClusterFiles(r.Dir.Path, r.Dir.Identity, applied)
}

func (r *repair) stateAt(path string) store.Options {
	return store.Options{Path: path, Schema: r.schema, Stamp: r.Dir.Identity.Stamp(), Logger: r.Logger}
}

// inspect runs a function on a state file that nobody writes.
func (r *repair) inspect(path string, look func(*store.DB, store.Applied) error) error {
	db, err := store.Inspect(r.stateAt(path))
	if err != nil {
		return err
	}
	applied, err := db.DurableApplied()
	if err == nil {
		err = look(db, applied)
	}
	return errors.Join(err, db.Close())
}

func (r *repair) appliedOf(path string) (found store.Applied, err error) {
	err = r.inspect(path, func(_ *store.DB, applied store.Applied) error {
		found = applied
		return nil
	})
	return found, err
}

// checkFits refuses a state with which raft would not start on this node's log.
func (r *repair) checkFits(path string) error {
	return r.inspect(path, func(db *store.DB, applied store.Applied) error {
		_, err := cluster.Inspect(r.files(applied), snapshot.NewExchange(snapshot.Config{DB: db}))
		return err
	})
}

// markInstalled lets a start accept a log that ends before a state.
func (r *repair) markInstalled(path string) error {
	applied, err := r.appliedOf(path)
	if err != nil {
		return err
	}
	applied.Installed = true
	return store.Relabel(r.stateAt(path), r.Dir.Identity.Stamp(), applied)
}

// checkRoom makes sure that a state fits beside the old one, which is never deleted first.
func (r *repair) checkRoom(stateBytes int64) error {
	free, err := osfile.Free(r.Dir.Path)
	if err != nil {
		return err
	}
	needed := stateBytes + r.Reserve
	if free < needed {
		return fmt.Errorf("%w: the repair needs %d free bytes in %s, but only %d are free", exit.ErrDiskFull, needed, r.Dir.Path, free)
	}
	return nil
}

// checkReserve stops a new state that grows into the reserve. The length of a compressed copy is only an estimate of its state.
func (r *repair) checkReserve() error {
	err := r.checkRoom(0)
	if err != nil {
		return fmt.Errorf("the repair stopped partway through rebuilding the database (state.db): %w", err)
	}
	return nil
}

// newAside returns the path of a state in an empty folder.
func (r *repair) newAside() (path string, err error) {
	dir := r.Dir.File(datadir.RepairDir)
	return filepath.Join(dir, datadir.StateFile), errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o700))
}

// load builds and verifies the state of a stream of about so many bytes. Sums prove only that a file holds what was written
// since it got them, so the chain, the books and the invariants are checked too.
func (r *repair) load(ctx context.Context, stream io.Reader, bytes int64, path string) error {
	err := r.checkRoom(2 * bytes) // Pages take more room than their rows.
	if err != nil {
		return err
	}
	summary, err := snapshot.Load(ctx, stream, path, r.Dir.Identity.Stamp(), snapshot.Verification{
		Dir: r.Dir.File(datadir.SnapshotDir), Schema: r.schema, Sums: offline.Sums, Newest: fsm.NewestVersion,
		Check: offline.CheckWithoutArchive(ctx, r.Salt), CheckRoom: r.checkReserve,
	})
	if err != nil {
		return err
	}
	return r.checkOrigin(summary.Header)
}

// checkOrigin refuses the state of another history, whose entries may have the same numbers and terms.
func (r *repair) checkOrigin(h snapshot.Header) error {
	id := r.Dir.Identity
	if h.ClusterID != id.ClusterID {
		return fmt.Errorf("%w (a restore creates a new cluster, so this also applies to backups from before a restore)", snapshot.ErrForeign)
	}
	if id.Epoch != nil && h.Epoch < id.Epoch.Number {
		return snapshot.ErrEpoch
	}
	return nil
}

// install moves a verified state into place. A crash between the two moves leaves a marked directory without a state.
func (r *repair) install(aside string) error {
	path := r.Dir.File(datadir.StateFile)
	err := r.keepState(path)
	if err != nil {
		return err
	}
	err = os.Rename(aside, path)
	if err != nil {
		return err
	}
	return osfile.SyncDir(r.Dir.Path)
}

func (r *repair) keepState(path string) error {
	if r.damage.KeptState {
		return nil
	}
	err := os.Rename(path, path+evidenceSuffix)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	r.damage.KeptState = true
	return r.Dir.WriteJSON(datadir.DamageFile, r.damage)
}
