package osfile

import (
	"os"
	"path/filepath"
	"testing"
)

func TestReplaceChangesNoFileButItsOwn(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "pin")
	for _, name := range []string{path, path + Unfinished} {
		if err := os.WriteFile(name, []byte("before"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := Replace(path, []byte("after")); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{path: "after", path + Unfinished: "before"} {
		got, err := os.ReadFile(name)
		if err != nil || string(got) != want {
			t.Errorf("%s holds %q, want %q: %v", name, got, want, err)
		}
	}
	files, err := os.ReadDir(dir)
	if err != nil || len(files) != 2 {
		t.Errorf("the directory holds %v: %v", files, err)
	}
}
