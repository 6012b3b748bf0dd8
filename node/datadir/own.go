package datadir

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/node/exit"
	"coffer/snapshot"
)

// BackupCheckDir is where a node verifies a scheduled backup.
const BackupCheckDir = "backup-check"

// RestoredArchiveDir gets the archive files of a restore that was given no archive directory.
const RestoredArchiveDir = "restored-archive"

// ArchiveDirOf returns the archive directory of a node: the configured one, or else one that its restore has made.
// A test restore prefers its own to that of a variable, which may be production's, but not to that of a flag.
func ArchiveDirOf(dataDir, configured string, isFlag bool) string {
	restored := filepath.Join(dataDir, RestoredArchiveDir)
	if isMissing(restored) {
		return configured
	}
	id, err := ReadIdentity(dataDir)
	if configured == "" || !isFlag && err == nil && IsRehearsal(id.ClusterID) {
		return restored
	}
	return configured
}

// RepairDir is where a repair or a recovery builds a state.
const RepairDir = "repair-build"

// SecretFiles are the files that this program writes below SecretsDir. Any other file there is the operator's.
var SecretFiles = []string{"ca.crt", "ca.key", "node.crt", "node.key", "node.key.next", "jwt.key", "chain.salt", "data.key", "log.key", "snapshot.key", "signing.sealed"}

// restoredSecrets are the only secrets that a restore writes. It does so for a developer's backup of release 8e3049b.
var restoredSecrets = []string{"chain.salt"}

// scratchDirs are the folders in which a node deletes files.
var scratchDirs = []string{SnapshotDir, BackupCheckDir, OffsiteCheckDir, BuildingDir, BuiltDir, RepairDir}

// attemptFiles are the files that a restore or a join writes beside its secrets. The identity
// comes first, so that a crash while they are removed leaves a directory that is nobody's.
var attemptFiles = []string{IdentityFile, IdentityFile + Unfinished, MakingFile + Unfinished, StateFile, LogFile, LogFile + ".tmp", LogEndFile, ReplayFile}

// additions are what a command has added to the file system by opening a directory, and takes back if it is refused.
type additions struct {
	dirs      []string // the directory itself and those above it, the innermost first
	lock      bool
	snapshots bool // SnapshotDir
}

// lockOrMake locks a directory, and makes it if it is missing.
func lockOrMake(path string) (*DataDir, error) {
	d := &DataDir{Path: path}
	for dir := filepath.Clean(path); isMissing(dir) && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		d.added.dirs = append(d.added.dirs, dir)
	}
	d.added.lock = isMissing(d.File(LockFile))
	d.added.snapshots = isMissing(d.File(SnapshotDir))
	err := MakeDir(path)
	if err != nil {
		return nil, fmt.Errorf("make data directory: %w", err)
	}
	d.Lock, err = LockDir(path, os.O_CREATE|os.O_RDWR)
	if err != nil {
		return nil, err
	}
	return d, nil
}

func isMissing(path string) bool {
	_, err := os.Lstat(path)
	return errors.Is(err, os.ErrNotExist)
}

// Leave gives back a directory that a command was refused. It removes the lock file and the
// directories only if this command has made them.
func (d *DataDir) Leave() error {
	if d.added.lock {
		_ = os.Remove(d.File(LockFile)) // It is removed while it is held: see LockDir.
	}
	for _, dir := range d.added.dirs {
		_ = os.Remove(dir) // This fails if somebody has put something there.
	}
	return d.Close()
}

// Clear removes what a restore or a join has written, and nothing else. The note of the making
// goes last, so that the next attempt finishes the work after a crash.
func (d *DataDir) Clear() error {
	err := d.remove(slices.Concat(attemptFiles, d.attemptSecrets()))
	if err == nil {
		err = errors.Join(d.clearSnapshots(), os.RemoveAll(d.File(RestoredArchiveDir)))
	}
	if err != nil {
		return fmt.Errorf("clear %s: %w", d.Path, err)
	}
	_ = os.Remove(d.File(SecretsDir)) // This fails if it is missing, or somebody has put something there.
	return d.removeMaking()
}

// attemptSecrets names the secrets that the command which fills this directory may write.
func (d *DataDir) attemptSecrets() []string {
	return slices.Concat(secretPaths(d.secrets, ""), secretPaths(d.secrets, Unfinished))
}

// attemptSnapshots names the files in SnapshotDir that an attempt has written.
func (d *DataDir) attemptSnapshots() ([]string, error) {
	names, err := d.list(SnapshotDir)
	return slices.DeleteFunc(names, func(name string) bool { return !snapshot.IsScratch(filepath.Base(name)) }), err
}

// clearSnapshots removes the files of an attempt from SnapshotDir, and the folder if that was made for them.
func (d *DataDir) clearSnapshots() error {
	names, err := d.attemptSnapshots()
	if err != nil {
		return err
	}
	err = d.remove(names)
	if d.added.snapshots {
		_ = os.Remove(d.File(SnapshotDir)) // This fails if it is missing, or somebody has put something there.
	}
	return err
}

// removeUnfinished removes small files that a crash has left half written.
func (d *DataDir) removeUnfinished() error {
	err := d.remove(append(secretPaths(SecretFiles, Unfinished), IdentityFile+Unfinished, MakingFile+Unfinished, AttemptFile))
	if err != nil {
		return fmt.Errorf("remove unfinished file: %w", err)
	}
	return nil
}

// remove removes those of the named files that are there.
func (d *DataDir) remove(names []string) error {
	for _, name := range names {
		if isMissing(d.File(name)) {
			continue // A read-only mount of secrets would refuse even that.
		}
		err := os.Remove(d.File(name))
		if err != nil {
			return err
		}
	}
	return nil
}

// secretPaths names secrets from the top of the directory, each with a suffix.
func secretPaths(secrets []string, suffix string) []string {
	var names []string
	for _, name := range secrets {
		names = append(names, filepath.Join(SecretsDir, name+suffix))
	}
	return names
}

// list names what a folder holds, from the top of the directory. A missing folder holds nothing.
func (d *DataDir) list(folder string) ([]string, error) {
	entries, err := os.ReadDir(d.File(folder))
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	var names []string
	for _, entry := range entries {
		names = append(names, filepath.Join(folder, entry.Name()))
	}
	return names, err
}

// checkEmpty refuses a directory in which no making has begun, unless it is empty.
func (d *DataDir) checkEmpty() error {
	if d.Has(IdentityFile) {
		return d.notEmpty(IdentityFile)
	}
	allowed := []string{LockFile, VolumeDir, SnapshotDir, AttemptFile, AttemptFile + Unfinished}
	note, err := os.ReadFile(d.File(MakingFile + Unfinished))
	if err == nil && (len(note) == 0 || nodeIDIn(note) != "") {
		allowed = append(allowed, MakingFile+Unfinished) // An attempt has crashed at its first step.
	}
	return d.checkHoldsOnly(allowed, ".", SnapshotDir)
}

// checkOnlyAttempt refuses a half-made directory into which somebody has put a file.
func (d *DataDir) checkOnlyAttempt() error {
	allowed := []string{LockFile, VolumeDir, SnapshotDir, SecretsDir, RestoredArchiveDir, MakingFile, AttemptFile, AttemptFile + Unfinished}
	aside, err := d.attemptSnapshots()
	if err != nil {
		return fmt.Errorf("read directory %s: %w", d.Path, err)
	}
	return d.checkHoldsOnly(slices.Concat(allowed, attemptFiles, d.attemptSecrets(), aside), ".", SecretsDir, SnapshotDir)
}

func (d *DataDir) checkHoldsOnly(allowed []string, folders ...string) error {
	for _, folder := range folders {
		names, err := d.list(folder)
		if err != nil {
			return fmt.Errorf("read directory %s: %w", d.Path, err)
		}
		for _, name := range names {
			if !slices.Contains(allowed, name) {
				return d.notEmpty(name)
			}
		}
	}
	return nil
}

func (d *DataDir) notEmpty(name string) error {
	return exit.Refused("%s is not empty: it holds %s; choose an empty or new directory", d.Path, name)
}

// checkScratch refuses to make a node of a directory in which that node would delete somebody's files.
func (d *DataDir) checkScratch() error {
	for _, folder := range scratchDirs {
		names, err := d.list(folder)
		if err != nil {
			return fmt.Errorf("read directory %s: %w", d.Path, err)
		}
		if len(names) > 0 {
			return exit.Refused("%s is not a data directory yet, but holds %s. A node would delete everything in %s, so move those files away or choose another directory", d.Path, names[0], folder)
		}
	}
	return nil
}

// nodeIDIn returns the id in a note of the making. It is empty if the text is not one line, as such a note is.
func nodeIDIn(note []byte) string {
	id, rest, whole := strings.Cut(string(note), "\n")
	if !whole || rest != "" {
		return ""
	}
	return id
}
