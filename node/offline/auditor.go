package offline

import (
	"context"
	"fmt"
	"os"

	"coffer/node/display"
	"coffer/node/keystore"
	"coffer/snapshot/audit"
)

// VerifySnapshot verifies with the salts of a file, if one is named, and shows progress on a terminal.
func VerifySnapshot(ctx context.Context, s audit.Snapshot, saltFile string, terminal *os.File) (*audit.Report, error) {
	if saltFile != "" {
		salt, err := ReadSalt(saltFile, nil)
		if err != nil {
			return nil, err
		}
		if salt == "" {
			return nil, fmt.Errorf("--salt-file: %s is empty; the file must hold the HMAC key of the hash chain", saltFile)
		}
		if s.Salts, err = keystore.KeyRing(salt); err != nil {
			return nil, err
		}
	}
	bar := display.NewProgressBar(terminal)
	defer bar.Clear()
	s.Progress = bar.Show
	return s.Verify(ctx), nil
}
