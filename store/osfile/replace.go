package osfile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// Replace is WriteDurably for a directory that belongs to a user. It writes aside under a name
// that no other file has, so it overwrites nothing but the file at path.
func Replace(path string, content []byte) error {
	file, err := os.CreateTemp(filepath.Dir(path), ".coffer-*"+Unfinished)
	if err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	_, err = file.Write(content)
	err = errors.Join(err, file.Sync(), file.Close())
	if err == nil {
		err = os.Rename(file.Name(), path)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("write %s: %w", path, err), os.Remove(file.Name()))
	}
	return SyncDir(filepath.Dir(path))
}
