package datadir

import (
	"errors"
	"fmt"
	"os"

	"coffer/store/osfile"
)

// AttemptFile holds what a directory that is being made has shown to others: the key with which it asks to
// join, or the id of the cluster that it founds. A try after a crash shows the same, and so is recognized.
const AttemptFile = "making.attempt"

// Attempt returns what an earlier try has kept in this directory. If there is none, it keeps fresh and returns that.
func (d *DataDir) Attempt(fresh []byte) ([]byte, error) {
	kept, err := os.ReadFile(d.File(AttemptFile))
	if !errors.Is(err, os.ErrNotExist) {
		return kept, err
	}
	return fresh, osfile.WriteDurably(d.File(AttemptFile), fresh)
}

// ForgetAttempt removes what Attempt has kept. Clear does not, because it runs before each try.
func (d *DataDir) ForgetAttempt() error {
	err := d.remove([]string{AttemptFile})
	if err != nil {
		return fmt.Errorf("remove %s: %w", AttemptFile, err)
	}
	return nil
}
