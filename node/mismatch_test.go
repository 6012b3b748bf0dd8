package node

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offline"
)

// mismatchCase is a directory that does not belong together, and what is said
// about it. A reason to start is empty where a node serves as before.
type mismatchCase struct {
	name   string
	image  dirImage
	start  string
	verify string // reason; empty where verify is content
}

func mismatchCases(t *testing.T, s, other *crashedDir) []mismatchCase {
	text := fileImage{[]byte(strings.Repeat("these are not the files you are looking for\n", 300)), 13200}
	zeros := fileImage{nil, 1 << 20}
	empty := fileImage{}
	bolt := unrelatedBolt(t)
	salt, node := filepath.Join(datadir.SecretsDir, keystore.SaltFile), datadir.IdentityFile
	wrongSalt := fileImage{[]byte("another-salt-of-at-least-32-bytes-here\n"), 39}
	ledger := fileImage{bytes.Replace(s.image[node].content, []byte("coffer.local/"), []byte("coffer.other/"), 1), s.image[node].size}
	cluster := s.image.with(node, other.image[node])
	return []mismatchCase{
		{"state.db of another node", s.image.with(datadir.StateFile, other.image[datadir.StateFile]), "belongs to another data directory", "belongs to another data directory"},
		{"raft.db of another node", s.image.with(datadir.LogFile, other.image[datadir.LogFile]), "raft.db belongs to node", "raft.db belongs to node"},
		{"node.json of another node", cluster, "belongs to another data directory", "belongs to another data directory"},
		{"node.json with another ledger", s.image.with(node, ledger), "belongs to another data directory", "belongs to another data directory"},
		{"both databases of another node", cluster.with(node, s.image[node]).with(datadir.StateFile, other.image[datadir.StateFile]).with(datadir.LogFile, other.image[datadir.LogFile]),
			"belongs to another data directory", "belongs to another data directory"},
		{"another salt", s.image.with(salt, wrongSalt), "the hash chain was written with the HMAC key", "were hashed with another HMAC key than"},
		{"the salt of another node", s.image.with(salt, other.image[salt]), "the hash chain was written with the HMAC key", "were hashed with another HMAC key than"},
		{"another data key", s.image.with(filepath.Join(datadir.SecretsDir, keystore.DataKeyFile), wrongSalt), "personal data needs the data key", ""},
		{"no salt", s.image.without(salt), "the secret for that data is missing", ""},
		{"a short salt", s.image.with(salt, fileImage{[]byte("short\n"), 6}), "is damaged: the secret in it is shorter", "usage"},
		{"an older state.db", s.image.with(datadir.StateFile, s.older[datadir.StateFile]), "", "older"},
		{"an older raft.db", s.image.with(datadir.LogFile, s.older[datadir.LogFile]), "entries are lost", "entries are lost"},
		{"no state.db", s.image.without(datadir.StateFile), "", "state.db has vanished"},
		{"no raft.db", s.image.without(datadir.LogFile), "raft.db has vanished", "raft.db has vanished"},
		{"no node.json", s.image.without(node), "holds data but no node.json", "usage"},
		{"an empty state.db", s.image.with(datadir.StateFile, empty), "", "the file is empty"},
		{"an empty raft.db", s.image.with(datadir.LogFile, empty), "raft.db is empty", "raft.db is empty"},
		{"a text as state.db", s.image.with(datadir.StateFile, text), "", "invalid database"},
		{"a text as raft.db", s.image.with(datadir.LogFile, text), "raft.db is damaged or not a raft log", "raft.db is damaged or not a raft log"},
		{"a text as node.json", s.image.with(node, text), "node.json is damaged", "node.json is damaged"},
		{"zeros as state.db", s.image.with(datadir.StateFile, zeros), "", "invalid database"},
		{"zeros as raft.db", s.image.with(datadir.LogFile, zeros), "raft.db is damaged or not a raft log", "raft.db is damaged or not a raft log"},
		{"another program's database as state.db", s.image.with(datadir.StateFile, bolt), "", `unknown bucket "files"`},
		{"another program's database as raft.db", s.image.with(datadir.LogFile, bolt), "raft.db is damaged or not a raft log", "raft.db is damaged or not a raft log"},
		{"the databases exchanged", s.image.with(datadir.StateFile, s.image[datadir.LogFile]).with(datadir.LogFile, s.image[datadir.StateFile]), "unknown bucket", "unknown bucket"},
	}
}

// unrelatedBolt is a healthy database of somebody else.
func unrelatedBolt(t *testing.T) fileImage {
	t.Helper()
	path := filepath.Join(t.TempDir(), "unrelated.db")
	file, err := bbolt.Open(path, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	err = file.Update(func(tx *bbolt.Tx) error {
		bucket, err := tx.CreateBucket([]byte("files"))
		if err != nil {
			return err
		}
		return bucket.Put([]byte("name"), []byte("value"))
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return fileImage{content, int64(len(content))}
}

// TestMismatchedFiles starts and verifies directories with files that are not
// theirs: each is refused with its reason, or answers as it did.
func TestMismatchedFiles(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s, other := crashedDirOf(t, 0), crashedDirOf(t, 1)
	for _, c := range mismatchCases(t, s, other) {
		t.Run(c.name, func(t *testing.T) {
			if c.start == "" {
				var counts tally
				s.try(t, c.name, c.image, &counts)
				if counts.served != 1 {
					t.Errorf("%+v, want it served", counts)
				}
			} else {
				c.refused(t)
			}
			c.verified(t, s)
		})
	}
}

// refused starts the directory: it must be refused, and left as it is.
func (c *mismatchCase) refused(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	c.image.write(t, dir)
	h, err := host(t, dir)
	if err == nil {
		h.end(t)
		t.Fatal("the node starts")
	}
	if code := h.exitCode(err); code != exit.ExitRefused || !strings.Contains(err.Error(), c.start) {
		t.Errorf("exit code %d: %v, want %d and %q", code, err, exit.ExitRefused, c.start)
	}
	checkOutput(t, h.log.String())
	for name, file := range c.image {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil || int64(len(content)) != file.size || !bytes.HasPrefix(content, file.content) {
			t.Errorf("%s was changed: %v", name, err)
		}
	}
}

func (c *mismatchCase) verified(t *testing.T, s *crashedDir) {
	t.Helper()
	dir := t.TempDir()
	c.image.write(t, dir)
	code, report := verifyDir(t, dir)
	found := fmt.Sprint(report.Checks)
	switch {
	case c.verify == "usage":
		if code != offline.VerifyUsage {
			t.Errorf("verify exits with %d: %s", code, found)
		}
	case c.verify == "older":
		if code != offline.VerifyOK || report.Index >= s.report.Index {
			t.Errorf("verify exits with %d at entry %d: %s", code, report.Index, found)
		}
	case c.verify == "":
		if code != offline.VerifyOK || report.HeadHash != s.report.HeadHash {
			t.Errorf("verify exits with %d: %s", code, found)
		}
	case code == offline.VerifyOK || !strings.Contains(found, c.verify):
		t.Errorf("verify exits with %d: %s, want %q", code, found, c.verify)
	}
}

// TestTheProgramRefusesForeignFiles does a few of them with the real program: the
// exit code says that an operator must decide, and there is no stack trace.
func TestTheProgramRefusesForeignFiles(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s, other := crashedDirOf(t, 0), crashedDirOf(t, 1)
	for i, c := range mismatchCases(t, s, other) {
		if c.start == "" || i%3 > 0 {
			continue
		}
		dir := t.TempDir()
		c.image.write(t, dir)
		n := launch(t, dir, unlimited)
		if code := n.wait(); code != exit.ExitRefused || !strings.Contains(n.log.String(), c.start) {
			t.Errorf("%s: exit code %d, want %d and %q\n%s", c.name, code, exit.ExitRefused, c.start, n.log)
		}
		n.checkLog()
	}
}
