package node

import (
	"encoding/json"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"coffer/fsm"
	"coffer/node/command/operator"
	"coffer/node/pki"
)

// imagingLog copies a data directory whenever the node logs one of some messages, as a kill at that moment would leave it.
type imagingLog struct {
	t        *testing.T
	dir      string
	messages []string

	mu     sync.Mutex
	images map[string]dirImage // the first for each message
}

func (l *imagingLog) Write(line []byte) (int, error) {
	var record struct{ Msg string }
	err := json.Unmarshal(line, &record)
	l.mu.Lock()
	defer l.mu.Unlock()
	if slices.Contains(l.messages, record.Msg) && l.images[record.Msg] == nil {
		l.images[record.Msg] = treeOf(l.t, l.dir)
	}
	return len(line), err
}

func TestAnEpochBeginsAfterFinalizingWhereverTheNodeIsKilled(t *testing.T) {
	skipIfShort(t)
	l, dir := readLegacyNode(t, "dev"), legacyDir(t, "follower")
	_, err := l.upgrade(t, dir)
	succeed(t, err)
	for _, name := range []string{pki.AuthorityFile, pki.AuthorityKeyFile, pki.NodeKeyFile, pki.CertificateFile} {
		succeed(t, os.Remove(filepath.Join(dir, pki.SecretFile(name)))) // They would expire one day.
	}
	log := &imagingLog{t: t, dir: dir, images: map[string]dirImage{}, messages: []string{
		"a node of the former cluster is removed", "the upgrade of the restored data is finalized", "a new epoch has begun",
	}}
	mustHost(t, dir, func(c *Config) {
		succeed(t, c.Complete(l.mode, l.lookup))
		c.Logger = slog.New(slog.NewJSONHandler(log, nil))
	}).end(t)

	for _, message := range log.messages {
		t.Run(message, func(t *testing.T) {
			if log.images[message] == nil {
				t.Fatal("the node has not logged this")
			}
			killed := writeTree(t, log.images[message])
			h, _ := l.start(t, killed)
			defer h.end(t)
			audit, err := operator.NewOperator(killed).Audit(t.Context(), 0)
			succeed(t, err)
			want := []string{fsm.RemoveMember.Name, fsm.RemoveMember.Name, fsm.FinalizeUpgrade.Name, fsm.BeginEpoch.Name}
			var got []string
			for _, record := range audit.Records {
				if slices.Contains(want, record.Command) {
					got = append(got, record.Command)
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("the audit log has %q, want %q", got, want)
			}
		})
	}
}
