//go:build linux

package rig

import (
	"bytes"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/store/boltpage"
)

// paidCluster has three nodes that have booked some payments, and know where the others are.
func paidCluster(t *testing.T) (*Cluster, *Load) {
	t.Parallel()
	seed, _ := newSeed(t)
	c := foundScrubbing(t, seed)
	l := NewLoad(t, c, seed)
	pay(l)
	return c, l
}

func pay(l *Load) {
	l.Start(2, 0)
	l.AwaitProgress(20)
	l.Stop()
	l.Settle()
}

// spoil flips the last bit of the first leaf of a tree in a stopped node's file.
func spoil(t *testing.T, n *Node, file, tree string) {
	image := readImage(t, n.File(file))
	at := slices.IndexFunc(image.pages, func(p usedPage) bool { return p.tree == tree && p.Kind() == boltpage.Leaf })
	page := image.pages[at].Page
	page[len(page)-1] ^= 1
	image.write(page.ID(), page)
}

func spoilState(t *testing.T, n *Node) { spoil(t, n, datadir.StateFile, "/ledgerchain.entries") }

func alarmsAt(t *testing.T, n *Node, kind string) (about []string) {
	all, _ := n.Operator().Alarms(t.Context()) // Callers ask again.
	for _, a := range all.Alarms {
		if a.Kind == kind {
			about = append(about, a.Node)
		}
	}
	return about
}

func awaitObstacle(t *testing.T, n *Node, words string) {
	t.Helper()
	Eventually(t, n.ID+" says: "+words, func() bool {
		damage, _ := datadir.ReadDamage(n.Dir)
		return strings.Contains(damage.Obstacle, words)
	})
	code, said := Run(t, "status", "--data-dir", n.Dir)
	if code != exit.ExitUnreachable || !strings.Contains(said, "damaged") {
		t.Errorf("coffer status ends with %d: %s", code, said)
	}
}

func TestT28TwoMembersAreRepairedFromTheThird(t *testing.T) {
	c, l := paidCluster(t)
	for _, n := range c.Nodes {
		n.Kill()
	}
	a, b, donor := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	check(t, os.Remove(a.File(datadir.StateFile)))
	check(t, os.Truncate(b.File(datadir.StateFile), 100))
	a.Launch()
	b.Launch()
	awaitObstacle(t, a, "could not copy the state from node")
	a.Kill() // An attempt that is cut short leaves the mark.
	a.Launch()
	donor.Start()
	supervise(t, a)
	supervise(t, b)
	Eventually(t, "both repairs are reported", func() bool { return len(alarmsAt(t, donor, fsm.Repaired)) == 2 })
	pay(l)
	c.Finish(l)
}

func TestT28ALostLogWaitsForAllOtherVoters(t *testing.T) {
	c, l := paidCluster(t)
	victim, absent := c.Others(c.Leader())[0], c.Others(c.Leader())[1]
	absent.Kill()
	pay(l) // Only the leader and the victim have these.
	victim.Kill()
	check(t, os.Truncate(victim.File(datadir.LogFile), 100))
	victim.Launch()
	awaitObstacle(t, victim, "requires all other voting nodes")
	absent.Start()
	supervise(t, victim)
	pay(l)
	c.Finish(l)
}

func TestT28ADamagedDonorGivesNothing(t *testing.T) {
	t.Parallel()
	seed, _ := newSeed(t)
	c := New(t)
	l := NewLoad(t, c, seed)
	pay(l)
	c.AwaitLevel()
	for _, n := range c.Nodes {
		n.Stop()
	}
	victim, donor := c.Nodes[0], c.Nodes[1]
	donor.Launch()
	statusOf(t, donor)
	spoilState(t, donor)
	spoilState(t, victim)
	before := hashFiles(t, victim.Dir)[datadir.StateFile]
	victim.Launch()
	code := donor.Wait()
	_, isMarked := datadir.ReadDamage(donor.Dir)
	if code != exit.ExitStorage || !isMarked {
		t.Fatalf("the donor ends with %d, marked: %t\n%s", code, isMarked, donor.Log())
	}
	victim.Kill()
	if hashFiles(t, victim.Dir)[datadir.StateFile] != before {
		t.Error("the state was replaced without a sound source")
	}
	c.begin()
	c.Finish(l)
}

// forgetPayments gives a node older balances in a file that passes all its own checks, as a bug or bad memory could.
// The node must be one without sorted runs.
func forgetPayments(t *testing.T, c *Cluster, l *Load, n *Node) {
	edit := func(change func(*bbolt.Bucket) error) {
		c.AwaitLevel()
		n.Stop()
		file, err := bbolt.Open(n.File(datadir.StateFile), 0o600, nil)
		check(t, err)
		err = file.Update(func(tx *bbolt.Tx) error { return change(tx.Bucket([]byte("ledger.accounts"))) })
		check(t, errors.Join(err, file.Close()))
		n.Start()
	}
	old := map[string][]byte{}
	edit(func(accounts *bbolt.Bucket) error {
		return accounts.ForEach(func(key, value []byte) error {
			old[string(key)] = bytes.Clone(value)
			return nil
		})
	})
	depositAt(t, l, n, "forgotten")
	edit(func(accounts *bbolt.Bucket) (err error) {
		for key, value := range old {
			err = errors.Join(err, accounts.Put([]byte(key), value))
		}
		return err
	})
}

// depositAt pays in without judging the response, which a wrong leader may give.
func depositAt(t *testing.T, l *Load, n *Node, key string) {
	Eventually(t, "the deposit is confirmed", func() bool { // A leader that is outvoted may end before it answers.
		r, err := l.client.doWhenAvailable(t.Context(), n, l.deposit(0, 1, key))
		return err == nil && r.status < http.StatusMultipleChoices
	})
	l.balances[0]++
	l.height++
}

func TestT28TheMajorityOutvotesItsLeader(t *testing.T) {
	c, l := paidCluster(t)
	wrong := c.Nodes[1]
	forgetPayments(t, c, l, wrong)
	(&mixed{Cluster: c}).lead(wrong)
	depositAt(t, l, c.Nodes[0], "diverging")
	wrong.Wait()
	damage, _ := datadir.ReadDamage(wrong.Dir)
	if damage.Kind != datadir.Outvoted {
		t.Fatalf("the leader has ended with %+v\n%s", damage, wrong.Log())
	}
	pay(l)
	supervise(t, wrong)
	c.Finish(l)
}

func TestT28TheOffsiteStoreRestoresPastAnOutvotedLeader(t *testing.T) {
	t.Parallel()
	seed, _ := newSeed(t)
	url := "file://" + t.TempDir() // It is removed after the nodes have ended.
	c := Prepare(t)
	mustRun(t, "backup", "init", url)
	c.setEnv("COFFER_OFFSITE="+url, "COFFER_OFFSITE_WAIT=1")
	c.begin()
	l := NewLoad(t, c, seed)
	pay(l)
	wrong := c.Nodes[1]
	forgetPayments(t, c, l, wrong)
	(&mixed{Cluster: c}).lead(wrong)
	depositAt(t, l, c.Nodes[0], "diverging")
	wrong.Wait()
	pay(l)
	secrets := wrong.File(datadir.SecretsDir)
	keys := []string{"COFFER_DATA_KEY_FILE=" + filepath.Join(secrets, "data.key"), "VEILNETX_SALT_FILE=" + filepath.Join(secrets, keystore.SaltFile)}
	code, said := runWith(t, keys, nil, "backup", "restore", url, "--rehearsal", "--data-dir", t.TempDir())
	if code != exit.ExitOK {
		t.Errorf("the restore ends with %d\n%s", code, said)
	}
}

func TestT28WithoutAMajorityNothingIsReplacedUntilTheThirdReturns(t *testing.T) {
	c, l := paidCluster(t)
	right, wrong, absent := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	forgetPayments(t, c, l, wrong)
	(&mixed{Cluster: c}).lead(right)
	absent.Stop()
	depositAt(t, l, right, "diverging")
	Eventually(t, "both have frozen writes", func() bool { return len(alarmsAt(t, right, fsm.Diverged)) == 2 })
	for _, n := range []*Node{right, wrong} {
		_, errBackup := Copy(t.Context(), n, n.Dir+".backup")
		answers := l.read(t.Context(), randomOf(l.Seed), n, l.client)
		if errBackup == nil || answers || !n.Running() {
			t.Errorf("%s backs up with %v, answers: %t, runs: %t", n.ID, errBackup, answers, n.Running())
		}
	}
	absent.Launch()
	supervise(t, wrong)
	pay(l)
	if wasRepaired(right) || !wasRepaired(wrong) {
		t.Error("another node than the wrong one was repaired")
	}
	c.Finish(l)
}

// The donor's file has got its sums after the damage, as one of release 0.4 does.
func TestT28ACopyWithGoodSumsAndWrongBooksIsRefused(t *testing.T) {
	c, l := paidCluster(t)
	victim, wrong, sound := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	forgetPayments(t, c, l, wrong)
	sound.Kill()
	victim.Kill()
	check(t, os.Remove(victim.File(datadir.StateFile)))
	victim.Launch()
	awaitObstacle(t, victim, "balances:")
	sound.Start()
	supervise(t, victim)
	wrong.Kill()
	pay(l)
}
