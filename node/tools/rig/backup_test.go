//go:build linux

package rig

import (
	"encoding/json"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/node/offline"
)

// foundForProduction starts three voters that run coffer serve, and so encrypt their backups under the data key.
func foundForProduction(t *testing.T, _ uint64) *Cluster {
	c := newCluster(t)
	c.production = true
	c.setEnv("AUTH_JWT_SECRET=token-key-of-the-cluster-that-is-backed-up", "VEILNETX_SALT=chain-salt-of-the-cluster-that-is-backed-up",
		"COFFER_DATA_KEY=data-key-of-the-cluster-that-is-backed-up", "COFFER_SANDBOX=1", "QPAYNET_STUB_DEPOSIT=1", "COFFER_PUBLIC_CHAIN=1")
	first := c.add(0, shortProbation)
	mustRun(t, "init", "--data-dir", first.Dir)
	first.Start()
	first.ID = statusOf(t, first).NodeID
	for range 2 {
		c.Join(shortProbation...).Start()
	}
	c.Promote(c.Nodes[1].ID, c.Nodes[2].ID)
	return c
}

// withDataKey gives a command the data key of a cluster in production. A developer's backups need none.
func (c *Cluster) withDataKey(arguments ...string) []string {
	if !c.production {
		return arguments
	}
	return append(arguments, "--config", dataKeyConfig(c.t, c.env))
}

// backUp takes a backup of every node under load, verifies it without a
// node, restores it into a new cluster, and finds there what the books say.
func backUp(t *testing.T, c *Cluster, l *Load, _ *rand.Rand, count int) {
	for round := range count {
		l.Start(4, 1)
		l.AwaitProgress(300)
		for i, n := range c.Nodes {
			if !atLength && i != round%len(c.Nodes) {
				continue
			}
			before := l.Acked()
			path := filepath.Join(c.dir, "backup")
			mustRun(t, "backup", "create", "--data-dir", n.Dir, path)
			if i == 0 && l.Acked() == before && round > 0 {
				t.Errorf("seed %d: nothing was written while the backup was taken", l.Seed)
			}
			verified := reportOf(t, mustRun(t, c.withDataKey("backup", "verify", path)...))
			if !verified.Verified || (verified.DataKey != "") != c.production || verified.Entries < l.height {
				t.Errorf("seed %d: %s: %+v", l.Seed, n.ID, verified)
			}
			if i == round%len(c.Nodes) {
				c.restored(l, path, verified)
			}
			c.checkDamage(t, path)
			if err := os.Remove(path); err != nil {
				t.Fatal(err)
			}
			l.AwaitProgress(20)
		}
		l.Stop()
		l.Settle()
		c.Agree(l)
	}
}

// dataKeyConfig writes a configuration file with the data key of some variables, which opens the backups of production.
func dataKeyConfig(t testing.TB, variables []string) (path string) {
	t.Helper()
	path = filepath.Join(t.TempDir(), "environment")
	keys := slices.DeleteFunc(slices.Clone(variables), func(v string) bool { return !strings.HasPrefix(v, "COFFER_DATA_KEY=") })
	check(t, os.WriteFile(path, []byte(strings.Join(keys, "\n")), 0o600))
	return path
}

func reportOf(t testing.TB, output string) (r offline.BackupReport) {
	t.Helper()
	begin, end := strings.Index(output, "{"), strings.LastIndex(output, "}")
	if begin < 0 || json.Unmarshal([]byte(output[begin:end+1]), &r) != nil {
		t.Fatalf("no report: %s", output)
	}
	return r
}

// restored makes a new cluster of a backup: another id, a higher epoch, the same
// chain and the same money.
func (c *Cluster) restored(l *Load, path string, r offline.BackupReport) {
	c.t.Helper()
	second := path + ".again"
	n := c.restoreInto("r", path)
	defer func() {
		n.Kill()
		check(c.t, errors.Join(os.RemoveAll(n.Dir), os.RemoveAll(second)))
	}()
	n.Start()
	status := n.awaitStatus()
	if status.ClusterID == r.ClusterID {
		c.t.Errorf("the restored node: %+v", status)
	}
	head := l.Head(n)
	if head.Height != r.Entries || head.Hash != r.Head {
		c.t.Errorf("the chain of the restored node is %+v, the backup has %d entries up to %s", head, r.Entries, r.Head)
	}
	n.Stop()
	VerifyFiles(c.t, n)
	n.Start()
	again, err := Copy(c.t.Context(), n, second)
	if err != nil || again.Epoch <= r.Epoch {
		c.t.Errorf("the copy of the restored node has epoch %d, that of the backup %d: %v", again.Epoch, r.Epoch, err)
	}
	again = reportOf(c.t, mustRun(c.t, "backup", "verify", second))
	if len(again.Sums) == 0 || len(again.Sums) != len(r.Sums) || again.Sums[0] != r.Sums[0] || again.Head != r.Head {
		c.t.Errorf("the restored node has %+v and head %s, the backup %+v and %s", again.Sums, again.Head, r.Sums, r.Head)
	}
}

// restoreInto makes a single node of a backup, and does not start it.
func (c *Cluster) restoreInto(dir, path string) *Node {
	c.t.Helper()
	n := &Node{ID: "restored", Dir: filepath.Join(c.dir, dir), HTTP: c.address(249), t: c.t, env: c.env}
	mustRun(c.t, c.withDataKey("backup", "restore", "--take-over", "--data-dir", n.Dir, path)...)
	if c.production { // Its secrets are in its variables.
		n.verb = "serve"
		return n
	}
	check(c.t, os.MkdirAll(n.File("secrets"), 0o700))
	for _, name := range []string{"chain.salt", "jwt.key", "data.key"} { // what an operator has kept apart
		copyFile(c.t, filepath.Join(c.Nodes[0].File("secrets"), name), filepath.Join(n.File("secrets"), name))
	}
	return n
}

// checkDamage flips one byte in the middle: verify must refuse the file.
func (c *Cluster) checkDamage(t testing.TB, path string) {
	t.Helper()
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	info, err := file.Stat()
	if err != nil {
		t.Fatal(err)
	}
	one := make([]byte, 1)
	if _, err = file.ReadAt(one, info.Size()/2); err == nil {
		one[0] ^= 0x10
		_, err = file.WriteAt(one, info.Size()/2)
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
	if code, out := Run(t, c.withDataKey("backup", "verify", path)...); code != offline.VerifyDamaged {
		t.Errorf("the verification of a damaged backup exits with %d: %s", code, out)
	}
}
