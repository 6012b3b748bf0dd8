package sample

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"coffer/node/exit"
	"coffer/store/osfile"
)

// recordFile is written before the first command of a load, and again after the last.
const recordFile = "sample.json"

// record is what a data directory knows of its sample.
type record struct {
	Complete bool
	Key      string // of the ledger; the state has only its hash
}

func (r record) save(dataDir string) error {
	content, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return osfile.WriteDurably(filepath.Join(dataDir, recordFile), content)
}

// readRecord returns a zero record for a directory without the sample. It refuses a directory whose load has not finished.
func readRecord(dataDir string) (r record, err error) {
	path := filepath.Join(dataDir, recordFile)
	content, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return r, nil
	}
	if err == nil {
		err = json.Unmarshal(content, &r)
	}
	if err != nil {
		return r, fmt.Errorf("read %s: %w", path, err)
	}
	if !r.Complete {
		return r, exit.Refused("%s has only a part of the sample company, because its load did not finish. Remove that directory, and start again", dataDir)
	}
	return r, nil
}

// CheckComplete refuses a data directory in which a load has begun and not finished. Call it only while the directory is locked,
// because the load of another process may still be running otherwise.
func CheckComplete(dataDir string) error {
	_, err := readRecord(dataDir)
	return err
}
