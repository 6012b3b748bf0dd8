//go:build !windows

package datadir

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/node/exit"
)

// tree is the content of files by their names. The name of a folder ends with a slash.
type tree map[string]string

func (files tree) write(t *testing.T, dir string) {
	t.Helper()
	for name, content := range files {
		folder, file := filepath.Split(filepath.FromSlash(name))
		must(t, os.MkdirAll(filepath.Join(dir, folder), 0o700))
		if file != "" {
			must(t, os.WriteFile(filepath.Join(dir, folder, file), []byte(content), 0o600))
		}
	}
}

func readTree(t *testing.T, dir string) tree {
	t.Helper()
	files, root := tree{}, os.DirFS(dir)
	must(t, fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if entry.IsDir() {
			files[name+"/"] = ""
			return nil
		}
		content, err := fs.ReadFile(root, name)
		files[name] = string(content)
		return err
	}))
	return files
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func expectTree(t *testing.T, dir string, want tree) {
	t.Helper()
	if difference := cmp.Diff(want, readTree(t, dir)); difference != "" {
		t.Errorf("%s (-want +got):\n%s", dir, difference)
	}
}

// oddNames are directories whose names would mean something else in a pattern.
var oddNames = []string{"bank", "bank[1]", "bank[", "bank*", "bank?", `bank\1`}

func TestADirectoryWithSomebodysFilesIsRefusedAndStaysAsItWas(t *testing.T) {
	for what, files := range map[string]tree{
		"a backup and a note":           {"night.coffer": "backup", "notes.txt": "mine"},
		"a hidden file":                 {".profile": "mine"},
		"a folder called snap":          {"snap/firefox/profile": "mine"},
		"a file called lock":            {"lock": "mine", "notes.txt": "mine"},
		"a file called making":          {"making": "bread\nand butter\n"},
		"files that look unfinished":    {"node.json.new": "mine", "making.new": "mine", "secrets/log.key.new": "mine"},
		"a node without its lock":       {"node.json": "{}", "node.json.new": "{"},
		"an attempt and a backup":       {"making": "node-1\n", "lock": "", "state.db": "half", "night.coffer": "backup"},
		"an attempt and a file in snap": {"making": "node-1\n", "lock": "", "snap/state.db": "half", "snap/night.coffer": "backup"},
		"an attempt and a key of one's": {"making": "node-1\n", "lock": "", "secrets/ca.crt": "half", "secrets/api.key": "mine"},
	} {
		t.Run(what, func(t *testing.T) {
			for _, name := range oddNames {
				dir := filepath.Join(t.TempDir(), name)
				files.write(t, dir)
				before := readTree(t, dir)
				_, err := EmptyDataDir(dir, "")
				if exit.CodeOf(err) != exit.ExitRefused || !strings.Contains(err.Error(), "is not empty") {
					t.Errorf("%s: %v", name, err)
				}
				expectTree(t, dir, before)
			}
		})
	}
}

func TestOpeningADirectoryTouchesNoNeighbourThatItsNameWouldMatch(t *testing.T) {
	parent := t.TempDir()
	neighbour := tree{"node.json.new": "written just now", "secrets/": "", "secrets/node.key.new": "written just now"}
	neighbour.write(t, filepath.Join(parent, "bank1"))
	for _, name := range oddNames {
		dir := filepath.Join(parent, name)
		d, err := EmptyDataDir(dir, "")
		must(t, err)
		d.Identity.ClusterID, d.Identity.LedgerID = "cluster", "ledger"
		must(t, d.Finish())
		must(t, d.Close())
		tree{"secrets/node.key.new": "half", "secrets/api.key.new": "mine"}.write(t, dir)
		d, err = OpenDataDir(dir, "")
		must(t, err)
		must(t, d.Close())
		expectTree(t, filepath.Join(dir, SecretsDir), tree{"api.key.new": "mine"})
	}
	expectTree(t, filepath.Join(parent, "bank1"), neighbour)
}

func TestAFailedAttemptTakesBackOnlyWhatItHasMade(t *testing.T) {
	for what, c := range map[string]struct{ before, meanwhile, after tree }{
		"directories that it has made": {after: tree{}},
		"an empty directory":           {before: tree{"a/b/": ""}, after: tree{"a/": "", "a/b/": ""}},
		"a lock and an empty folder": {
			before: tree{"a/b/lock": "mine", "a/b/snap/": ""},
			after:  tree{"a/": "", "a/b/": "", "a/b/lock": "mine", "a/b/snap/": ""},
		},
		"files that came meanwhile": {
			meanwhile: tree{"notes.txt": "mine", "secrets/api.key": "mine"},
			after:     tree{"a/": "", "a/b/": "", "a/b/notes.txt": "mine", "a/b/secrets/": "", "a/b/secrets/api.key": "mine"},
		},
	} {
		t.Run(what, func(t *testing.T) {
			parent := t.TempDir()
			c.before.write(t, parent)
			d, err := EmptyDataDir(filepath.Join(parent, "a", "b"), "")
			must(t, err)
			tree{"snap/state.db": "half", "state.db": "whole", "raft.db.tmp": "half", "secrets/data.key": "made"}.write(t, d.Path)
			c.meanwhile.write(t, d.Path)
			must(t, d.Clear())
			must(t, d.Leave())
			expectTree(t, parent, c.after)
		})
	}
}

func TestAnInterruptedAttemptIsBegunAgainUnderItsID(t *testing.T) {
	dir := t.TempDir()
	tree{"making": "node-7\n", "lock": "", "snap/state.db": "half", "raft.db": "", "raft.end": "", "secrets/ca.crt.new": "half"}.write(t, dir)
	d, err := EmptyDataDir(dir, "")
	must(t, err)
	must(t, d.Close())
	expectTree(t, dir, tree{"making": "node-7\n", "lock": ""})
}

func TestARepeatedRestoreKeepsTheSigningKeysThatWerePutThere(t *testing.T) {
	dir := t.TempDir()
	files := tree{"making": "node-7\n", "lock": "", "state.db": "half", "secrets/": "", "secrets/log.key": "the only copy"}
	files.write(t, dir)
	_, err := EmptyForRestore(dir)
	if exit.CodeOf(err) != exit.ExitRefused || !strings.Contains(err.Error(), "log.key") {
		t.Error(err)
	}
	expectTree(t, dir, files)
}

func TestARefusedStartLeavesTheDirectoryAsItWas(t *testing.T) {
	for reason, files := range map[string]tree{
		"A node would delete everything in snap":         {"snap/firefox/profile": "mine"},
		"A node would delete everything in backup-check": {"backup-check/report": "mine"},
		"it holds making":             {"making": "bread\nand butter\n"},
		"holds data but no node.json": {"state.db": "whole", "node.json.new": "the only copy"},
	} {
		dir := t.TempDir()
		files.write(t, dir)
		before := readTree(t, dir)
		_, err := OpenDataDir(dir, "")
		if exit.CodeOf(err) != exit.ExitRefused || !strings.Contains(err.Error(), reason) {
			t.Errorf("%s: %v", reason, err)
		}
		expectTree(t, dir, before)
	}
}
