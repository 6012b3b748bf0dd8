package operator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"

	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/snapshot/audit"
)

// ExportSnapshot asks a running node for a snapshot. The directory appears when it is whole.
func ExportSnapshot(ctx context.Context, dataDir, dir string, witnesses int, terminal *os.File) error {
	dir = filepath.Clean(dir)
	if _, err := os.Lstat(dir); !errors.Is(err, os.ErrNotExist) {
		return errors.Join(exit.Refused("%s exists: a snapshot is never overwritten, so name a new directory", dir), err)
	}
	// Without _format, a node of release 0.6 gives three files the names of tiles. Later nodes ignore the parameter.
	response, err := NewOperator(dataDir).stream(ctx, http.MethodGet, fmt.Sprint("/admin/v1/snapshot?_format=5&witnesses=", witnesses), nil)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if err := os.Mkdir(dir+datadir.Unfinished, 0o700); err != nil {
		return fmt.Errorf("export snapshot: %w", err)
	}
	bar := display.NewProgressBar(terminal)
	defer bar.Clear()
	received := &counter{progress: func(bytes int64) { bar.Show("export", uint64(bytes), 0) }}
	if err := audit.Unpack(io.TeeReader(response.Body, received), dir+datadir.Unfinished); err != nil {
		return errors.Join(err, os.RemoveAll(dir+datadir.Unfinished))
	}
	return os.Rename(dir+datadir.Unfinished, dir)
}
