package datadir

import (
	"errors"
	"fmt"
	"os"

	"coffer/node/exit"
	"coffer/store/osfile"
)

const (
	// ReplayFile is the state while a log is replayed on it. It becomes StateFile only when the restore is complete.
	ReplayFile = "replay.db"
	// StandbyFile marks a directory that follows an offsite store. Its ReplayFile outlasts the command.
	StandbyFile = "standby"
	// OffsiteCheckDir is where a leader restores from the offsite store to prove it.
	OffsiteCheckDir = "offsite-check"
)

// OpenForReplay locks the directory of a standby or of an unfinished restore, and keeps its ReplayFile.
// Otherwise it begins an empty one as EmptyForRestore does.
func OpenForReplay(path string) (*DataDir, error) {
	d, err := lockOrMake(path)
	if err != nil {
		return nil, err
	}
	d.secrets = restoredSecrets
	switch {
	case d.IsStandby():
		err = d.resumeStandby()
	case d.Has(ReplayFile) && d.Has(MakingFile) && !d.Has(IdentityFile):
		err = d.resumeRestore()
	default:
		err = d.startMaking("")
	}
	if err != nil {
		return nil, errors.Join(err, d.Leave())
	}
	return d, nil
}

// IsStandby reports whether the directory follows an offsite store.
func (d *DataDir) IsStandby() bool {
	return d.Has(StandbyFile) && d.Has(MakingFile) && !d.Has(IdentityFile)
}

// resumeRestore takes over the directory of an attempt that has failed or was killed.
func (d *DataDir) resumeRestore() error {
	err := d.checkOnlyAttempt()
	if err != nil {
		return err
	}
	d.added.lock = true // by that attempt
	d.added.snapshots = true
	return d.resumeStandby()
}

// resumeStandby removes what a promotion that crashed has written. That may cost the replayed state.
func (d *DataDir) resumeStandby() (err error) {
	d.Identity.NodeID, err = d.isHalfMade()
	if err != nil {
		return err
	}
	if d.Identity.NodeID == "" {
		return exit.Refused("standby directory %s has a damaged file %s; empty the directory, and run coffer backup follow again", d.Path, MakingFile)
	}
	return d.AbandonPromotion()
}

// AbandonPromotion removes the files that a standby gets only when it becomes a node.
func (d *DataDir) AbandonPromotion() error {
	return d.remove([]string{IdentityFile + Unfinished, StateFile, LogFile, LogFile + ".tmp", LogEndFile})
}

// MarkStandby makes the directory a standby, which no node opens and no failed command clears.
func (d *DataDir) MarkStandby() error {
	// The mark is empty, so it is whole as soon as it has its name.
	err := os.WriteFile(d.File(StandbyFile), nil, 0o600)
	if err != nil {
		return fmt.Errorf("mark the standby: %w", err)
	}
	return osfile.SyncDir(d.Path)
}

// checkNoStandby refuses a standby, and removes the mark from one whose promotion is complete.
func (d *DataDir) checkNoStandby() error {
	if d.IsStandby() {
		return exit.Refused("%s is a standby directory, on which no node can run. To fail over to it, stop coffer backup follow, and run coffer backup restore URL --take-over", d.Path)
	}
	return d.removeStandby()
}

func (d *DataDir) removeStandby() error {
	info, err := os.Lstat(d.File(StandbyFile))
	if err != nil || !info.Mode().IsRegular() || info.Size() > 0 || !d.Has(MakingFile) {
		return nil // It is not there, or it is somebody else's file.
	}
	return os.Remove(d.File(StandbyFile))
}
