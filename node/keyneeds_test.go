package node

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/http/admin"
	"coffer/http/service/bank/bankcopy"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/keystore"
)

func needsOf(t *testing.T, dataDir string) admin.KeyNeeds {
	t.Helper()
	needs, err := operator.NewOperator(dataDir).KeyNeeds(t.Context())
	noError(t, err)
	return needs
}

func TestARetiredKeyIsNeededUntilEveryNodeHasNewCopiesAndABackup(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	_, nodes := hostCluster(t)
	defer func() {
		for _, h := range nodes {
			h.end(t)
		}
	}()
	root := t.TempDir()
	for _, id := range []string{"node-1", "node-2", "node-3"} {
		dir, address := nodes[id].config.DataDir, nodes[id].port.Addr().String()
		nodes[id].end(t)
		old, err := os.ReadFile(filepath.Join(dir, datadir.SecretsDir, keystore.DataKeyFile))
		noError(t, err)
		nodes[id] = hostPeer(t, dir, address, func(c *Config) {
			c.Secrets.Data = keystore.Secret(newKey + "," + string(old))
			c.LinkDir = filepath.Join(root, id)
			if id == "node-2" {
				c.Backups = BackupPlan{Dir: filepath.Join(root, "backups"), Every: 24 * time.Hour, Keep: 7}
			}
		})
	}
	given, asked := nodes["node-1"].given, nodes["node-1"].config.DataDir
	next, old := given.Fingerprints()[0], given.Fingerprints()[1]
	var file bytes.Buffer
	noError(t, bankcopy.Write(&file, given, old, func(io.Writer) error { return nil }))
	shop := filepath.Join(root, "node-3", "shop")
	whole, damaged := filepath.Join(shop, "fetched", "whole"), filepath.Join(shop, "fetched", "damaged")
	noError(t, os.MkdirAll(filepath.Join(shop, "tmp"), 0o700))
	noError(t, os.MkdirAll(filepath.Dir(whole), 0o700))
	noError(t, os.WriteFile(whole, file.Bytes(), 0o600))
	noError(t, os.WriteFile(damaged, file.Bytes()[:file.Len()-1], 0o600))
	eventually(t, "the rotation", func() bool { return operator.RotateKeys(t.Context(), asked, io.Discard) == nil })
	says := func(text string) bool { return strings.Contains(strings.Join(needsOf(t, asked).Of(old), " "), text) }
	eventually(t, "both needs", func() bool {
		return says("Node node-2 has no backup") && says("Node node-3 has 1 copy of bank files under the key "+old)
	})

	noError(t, os.Remove(damaged))
	noError(t, os.Mkdir(filepath.Join(root, "backups"), 0o700))
	eventually(t, "the end of all needs", func() bool { return len(needsOf(t, asked).Needs) == 0 })
	renewed, err := os.ReadFile(whole)
	if err != nil || bankcopy.KeyOf(renewed) != next {
		t.Errorf("the copy is under the key %q: %v", bankcopy.KeyOf(renewed), err)
	}

	nodes["node-3"].end(t)
	delete(nodes, "node-3")
	eventually(t, "a need for the stopped node", func() bool {
		needs, _ := operator.NewOperator(asked).KeyNeeds(t.Context()) // That node may have led.
		return strings.Contains(strings.Join(needs.Of(old), " "), "Node node-3 has not said")
	})
}
