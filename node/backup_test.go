package node

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"coffer/http/admin"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/snapshot"
)

// TestOneOfManyKeysOfOneNameIsMade makes keys at the same time: whoever is told
// that one was made finds that one.
func TestOneOfManyKeysOfOneNameIsMade(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "secret.key")
	recipients, failures := make([]string, 8), make([]error, 8)
	var makers sync.WaitGroup
	for i := range recipients {
		makers.Go(func() { recipients[i], failures[i] = offline.MakeBackupKey(path) })
	}
	makers.Wait()
	made := ""
	for i, err := range failures {
		var refusal *exit.RefusedError
		switch {
		case err == nil && made == "":
			made = recipients[i]
		case err == nil:
			t.Errorf("two keys are made in one file")
		case !errors.As(err, &refusal):
			t.Errorf("key %d: %v", i, err)
		}
	}
	text, err := os.ReadFile(path)
	if err != nil || !bytes.Contains(text, []byte("# recipient: "+made+"\n")) {
		t.Errorf("the file holds another key; %v", err)
	}
}

// copyOf is a backup of a node, and the entry whose state it is.
func copyOf(t *testing.T, h *hosted) (container []byte, index uint64) {
	t.Helper()
	var to bytes.Buffer
	summary, err := h.snaps.Backup(t.Context(), &to, nil)
	if err != nil {
		t.Fatal(err)
	}
	return to.Bytes(), summary.Header.Index
}

// TestBackupsOfOneEntryAreEqual wants the same bytes of two backups of one state,
// from one node and from two: auditors compare their hashes. A node may write
// between two backups by itself, so it is tried until the entries are the same.
func TestBackupsOfOneEntryAreEqual(t *testing.T) {
	t.Parallel()
	c, nodes := hostCluster(t)
	for _, h := range nodes {
		defer h.end(t)
	}
	c.promoteBoth(nodes)
	client := newClient(nodes["node-1"].URL())
	defer client.close()
	newLoad(t, client, 1, 2, 1)
	for _, pair := range [][2]*hosted{{nodes["node-1"], nodes["node-1"]}, {nodes["node-1"], nodes["node-2"]}} {
		eventually(t, "two backups of one entry", func() bool {
			first, at := copyOf(t, pair[0])
			second, then := copyOf(t, pair[1])
			if at != then {
				return false
			}
			if !bytes.Equal(first, second) {
				t.Errorf("two backups of entry %d differ", at)
			}
			return true
		})
	}
}

// TestABackupOfAFollowerHoldsWhatWasAnswered asks a follower right behind each write: it
// learns only with the next message of its leader that an entry is committed.
func TestABackupOfAFollowerHoldsWhatWasAnswered(t *testing.T) {
	t.Parallel()
	c, nodes := hostCluster(t)
	for _, h := range nodes {
		defer h.end(t)
	}
	c.promoteBoth(nodes)
	for range 5 {
		c.done("POST", "/admin/v1/tokens", `{"seconds":60}`)
		answered := nodes["node-1"].machine.Applied()
		var to bytes.Buffer
		if _, err := nodes["node-2"].Backup(t.Context(), &to, admin.BackupOrder{}); err != nil {
			t.Fatal(err)
		}
		header, err := snapshot.Inspect(&to)
		if err != nil || header.Index < answered {
			t.Errorf("the backup is of entry %d, entry %d was answered before: %v", header.Index, answered, err)
		}
	}
}

func TestANodeBacksUpByItself(t *testing.T) {
	t.Parallel()
	secret, recipient, _ := envelope.GenerateKey()
	plan := BackupPlan{Dir: t.TempDir(), Every: 24 * time.Hour, Keep: 2, Recipients: []string{recipient}}
	h := mustHost(t, t.TempDir(), func(c *Config) { c.Backups = plan })
	defer h.end(t)
	eventually(t, "a backup", func() bool { return h.jobs.get().Schedule.Kept > 0 })
	if kept, failing := h.gauge(t, "coffer_backups_kept"), h.gauge(t, "coffer_backup_failing"); kept != 1 || failing != 0 {
		t.Errorf("the metrics show %v backups, and %v for failing", kept, failing)
	}
	files, _ := filepath.Glob(filepath.Join(plan.Dir, "*.coffer"))
	if report, err := offline.VerifyBackup(t.Context(), files[0], envelope.Keys{Secrets: []string{secret}}, offline.Verification{Salt: h.config.Secrets.Salt}, nil); err != nil || !report.Encrypted || !report.Keyed {
		t.Errorf("%+v, %v", report, err)
	}
}

func (h *hosted) gauge(t *testing.T, name string) float64 {
	t.Helper()
	families, err := h.metrics.registry.Gather()
	for _, family := range families {
		if family.GetName() == name {
			return family.GetMetric()[0].GetGauge().GetValue()
		}
	}
	t.Fatalf("no %s: %v", name, err)
	return 0
}
