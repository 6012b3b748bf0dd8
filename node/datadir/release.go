package datadir

import (
	"errors"
	"os"
	"path/filepath"

	"coffer/node/exit"
	"coffer/node/upgrade/legacy"
	"coffer/snapshot"
	"coffer/store"
	"coffer/store/osfile"
)

// CheckRelease refuses a directory that needs `coffer upgrade`, and writes nothing. It
// passes all others, also those that it cannot read: whoever opens them says why. The
// caller does not hold the lock of the directory.
func CheckRelease(dir string) error {
	id, err := ReadIdentity(dir)
	if err != nil {
		return nil
	}
	unlock, err := LockToRead(dir)
	if err != nil {
		return nil
	}
	defer unlock()
	d := &DataDir{Path: dir, Identity: id}
	if d.IsHalfSwapped() {
		return exit.Refused("the upgrade of %s from release %s was interrupted, but nothing is lost: run coffer upgrade --data-dir %[1]s again", dir, snapshot.LegacyRelease)
	}
	old, err := d.InspectLegacy()
	if err != nil {
		return nil
	}
	return errors.Join(exit.Refused("the data in %s is too old for this program: release %s wrote it. Run coffer upgrade --data-dir %[1]s", dir, snapshot.LegacyRelease), old.Close())
}

// InspectLegacy opens state.db for reading if release 8e3049b wrote it. That release has
// the same format number as the next, so its tables tell.
func (d *DataDir) InspectLegacy() (*store.DB, error) {
	return store.Inspect(store.Options{Path: d.File(StateFile), Schema: legacy.Schema(), Stamp: d.Identity.Stamp()})
}

// An upgrade builds and verifies a whole directory in buildingDir, and renames that to
// builtDir. Until it removes the old raft.db nothing counts: 8e3049b still opens the
// directory, and the next upgrade begins anew. From then on no release opens it, until the
// new raft.db comes, as the last file.
const (
	BuildingDir = "upgrading"
	BuiltDir    = "upgraded"
	LogEndFile  = "raft.end" // says how far the old log has reached
)

// IsHalfSwapped reports whether an upgrade has given up the old files and not placed all new ones.
func (d *DataDir) IsHalfSwapped() bool {
	return !d.Has(LogFile) && d.Has(filepath.Join(BuiltDir, LogFile))
}

// LockToRead keeps nodes from opening the directory, without writing to it: it
// may be a copy on read-only media, which needs no lock.
func LockToRead(dir string) (unlock func(), err error) {
	lock, err := LockDir(dir, os.O_RDONLY)
	if errors.Is(err, os.ErrNotExist) {
		return func() {}, nil
	}
	if err != nil {
		return nil, err
	}
	return func() { _ = osfile.Release(lock) }, nil // nothing was written
}
