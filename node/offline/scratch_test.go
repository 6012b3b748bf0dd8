package offline

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestAVerificationRemovesOnlyWhatAKilledOneHasLeft(t *testing.T) {
	dir := t.TempDir()
	killed, foreign := filepath.Join(dir, scratchPrefix+"1"), filepath.Join(dir, scratchPrefix+"notes")
	err := errors.Join(os.Mkdir(foreign, 0o700), os.Mkdir(killed, 0o700),
		os.WriteFile(filepath.Join(killed, scratchLock), []byte("x"), 0o600), os.WriteFile(filepath.Join(killed, "state.db"), nil, 0o600))
	if err != nil {
		t.Fatal(err)
	}
	err = inScratch(dir, func(running string) error {
		RemoveAbandonedScratch(dir)
		if isAbsent(running) || !isAbsent(killed) {
			t.Errorf("the running one is gone: %t; the killed one is gone: %t", isAbsent(running), isAbsent(killed))
		}
		return os.WriteFile(filepath.Join(running, "state.db"), nil, 0o600)
	})
	left, errLeft := os.ReadDir(dir)
	if errors.Join(err, errLeft) != nil || len(left) != 1 || isAbsent(foreign) {
		t.Errorf("%v is left: %v, %v", left, err, errLeft)
	}
}
