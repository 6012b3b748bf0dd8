package node

import (
	"os"
	"path/filepath"
	"testing"

	"coffer/node/exit"
)

func TestInitOverwritesNoKeyThatItHasNotMade(t *testing.T) {
	dir := t.TempDir()
	key := filepath.Join(dir, "secrets", "ca.key")
	noError(t, os.Mkdir(filepath.Dir(key), 0o700))
	noError(t, os.WriteFile(key, []byte("mine"), 0o600))
	_, refusal := initAs(InitFlags{DataDir: dir}, "")
	content, err := os.ReadFile(key)
	noError(t, err)
	if exit.CodeOf(refusal) != exit.ExitRefused || string(content) != "mine" {
		t.Errorf("init ends with %v, and the file holds %d bytes", refusal, len(content))
	}
}
