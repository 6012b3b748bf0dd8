package operator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"coffer/http/admin"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/osfile"
)

// CreateBackup asks a running node for a backup and leaves it in a file, which
// appears when it is whole and durable.
func CreateBackup(ctx context.Context, dataDir, path string, order admin.BackupOrder, terminal *os.File) (sum string, err error) {
	err = WriteBackupFile(path, func(file io.Writer) (err error) {
		bar := display.NewProgressBar(terminal)
		sum, err = NewOperator(dataDir).Backup(ctx, file, order, func(received int64) { bar.Show("backup", uint64(received), 0) })
		bar.Clear()
		return err
	})
	return sum, err
}

// WriteBackupFile makes a new file, which gets its name only when it is whole and durable.
func WriteBackupFile(path string, write func(io.Writer) error) error {
	if err := checkNoBackupAt(path); err != nil {
		return err
	}
	file, err := os.OpenFile(path+datadir.Unfinished, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if errors.Is(err, os.ErrExist) {
		return exit.Refused("%s exists: another backup is writing it, or an interrupted one left it behind. If no backup is running, delete the file and try again", path+datadir.Unfinished)
	}
	if err != nil {
		return fmt.Errorf("make backup: %w", err)
	}
	err = write(file)
	if err == nil {
		err = file.Sync()
	}
	if err == nil {
		err = checkNoBackupAt(path) // The copy may have taken hours.
	}
	if err := errors.Join(err, file.Close()); err != nil {
		return errors.Join(err, os.Remove(path+datadir.Unfinished))
	}
	if err := os.Rename(path+datadir.Unfinished, path); err != nil {
		return fmt.Errorf("make backup: %w", err)
	}
	return osfile.SyncDir(filepath.Dir(filepath.Clean(path)))
}

func checkNoBackupAt(path string) error {
	_, err := os.Lstat(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return errors.Join(exit.Refused("%s exists: a backup is never overwritten, so choose another file name", path), err)
}
