package osfile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// Unfinished ends the name of what a crash in WriteDurably leaves behind.
const Unfinished = ".new"

// WriteDurably writes a small file whole or not at all: aside, fsync, rename,
// fsync of the directory. Only its owner may read it.
func WriteDurably(path string, content []byte) error {
	temporary := path + Unfinished
	file, err := os.OpenFile(temporary, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	_, err = file.Write(content)
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	if err := os.Rename(temporary, path); err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return SyncDir(filepath.Dir(path))
}
