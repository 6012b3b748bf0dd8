package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"coffer/snapshot/audit"
)

// ExportSnapshot asks a running node for a snapshot. The directory appears when it is whole.
func ExportSnapshot(ctx context.Context, dataDir, dir string, witnesses int, terminal *os.File) error {
	dir = filepath.Clean(dir)
	if _, err := os.Lstat(dir); !errors.Is(err, os.ErrNotExist) {
		return errors.Join(refused("%s exists: a snapshot is never overwritten", dir), err)
	}
	response, err := NewOperator(dataDir).stream(ctx, fmt.Sprint("/admin/v1/snapshot?witnesses=", witnesses))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if err := os.Mkdir(dir+unfinished, 0o700); err != nil {
		return fmt.Errorf("export snapshot: %w", err)
	}
	bar := newProgressBar(terminal)
	defer bar.clear()
	received := &counter{progress: func(bytes int64) { bar.show("export", uint64(bytes), 0) }}
	if err := audit.Unpack(io.TeeReader(response.Body, received), dir+unfinished); err != nil {
		return errors.Join(err, os.RemoveAll(dir+unfinished))
	}
	return os.Rename(dir+unfinished, dir)
}

// VerifySnapshot verifies with the salts of a file, if one is named, and shows progress on a terminal.
func VerifySnapshot(ctx context.Context, s audit.Snapshot, saltFile string, terminal *os.File) (*audit.Report, error) {
	if saltFile != "" {
		salt, err := ReadSalt(saltFile, nil)
		if err != nil {
			return nil, err
		}
		if salt == "" {
			return nil, fmt.Errorf("--salt-file: %s is empty", saltFile)
		}
		if s.Salts, err = keyRing(salt); err != nil {
			return nil, err
		}
	}
	bar := newProgressBar(terminal)
	defer bar.clear()
	s.Progress = bar.show
	return s.Verify(ctx), nil
}
