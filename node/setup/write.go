package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/store/osfile"
)

// stagingDir holds the files until all are written, so that a run which is killed leaves no folder that looks whole.
const stagingDir = ".coffer-setup-unfinished"

// checkEmpty refuses a directory that holds anything but what a killed run has staged.
func checkEmpty(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return exit.Refused("%v", err)
	}
	var names []string
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	wasKilled := slices.Contains(names, stagingDir)
	names = slices.DeleteFunc(names, func(name string) bool { return name == stagingDir || name == datadir.VolumeDir })
	switch {
	case len(names) == 0:
		return nil
	case wasKilled:
		return exit.Refused("%s is not empty: coffer setup was interrupted there, and some configuration bundles may be missing. "+
			"If no node uses the bundles yet, delete the directory and run this command again", dir)
	case slices.Contains(names, RecoveryFolder):
		return exit.Refused("%s is not empty: it already holds the configuration bundles of an installation, which were left unchanged. "+
			"Use those bundles, or choose an empty directory to set up a separate installation with new secrets", dir)
	}
	return exit.Refused("%s is not empty: it holds %s. Choose an empty or new directory", dir, names[0])
}

// writeAll writes files below a directory, where the folders appear only when all of them are on disk.
func writeAll(dir string, files map[string]file) error {
	staging := filepath.Join(dir, stagingDir)
	err := errors.Join(datadir.MakeDir(dir), os.RemoveAll(staging))
	for name, f := range files {
		if err == nil {
			err = f.write(filepath.Join(staging, filepath.FromSlash(name)))
		}
	}
	if err != nil {
		return errors.Join(fmt.Errorf("write the configuration bundles: %w", err), os.RemoveAll(staging))
	}
	entries, err := os.ReadDir(staging)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		err = os.Rename(filepath.Join(staging, entry.Name()), filepath.Join(dir, entry.Name()))
		if err != nil {
			return err
		}
	}
	return errors.Join(os.Remove(staging), osfile.SyncDir(dir))
}

func (f file) write(path string) error {
	err := datadir.MakeDir(filepath.Dir(path))
	if err == nil {
		err = osfile.WriteDurably(path, f.content)
	}
	if err != nil || !f.isPublic {
		return err
	}
	return os.Chmod(path, publicMode)
}

const publicMode = 0o644
