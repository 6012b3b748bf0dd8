//go:build linux

package rig

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	"coffer/node/datadir"
	"coffer/node/repair"
)

func mark(t *testing.T, n *Node, damage datadir.Damage) {
	damage.Found = time.Now()
	damage.Cause = "a test has marked it"
	text, err := json.Marshal(damage)
	check(t, err)
	check(t, os.WriteFile(n.File(datadir.DamageFile), text, 0o600))
}

// Each case arranges the directory as a crash at one step of a repair leaves it.
func TestT28ARepairGoesOnAfterACrashAtEachStep(t *testing.T) {
	c, l := paidCluster(t)
	n := c.Nodes[1]
	state := n.File(datadir.StateFile)
	evidence := state + ".damaged"
	buildHalf := func() {
		check(t, os.Mkdir(n.File(datadir.RepairDir), 0o700))
		check(t, os.WriteFile(filepath.Join(n.File(datadir.RepairDir), datadir.StateFile), []byte("half"), 0o600))
	}
	moveOut := func() { check(t, os.Rename(state, evidence)) }
	linkLog := func() { check(t, os.Link(n.File(datadir.LogFile), n.File(datadir.LogFile)+".damaged")) }
	for _, crash := range []struct {
		when    string
		damage  datadir.Damage
		arrange func()
		kept    string // the file that must be the evidence afterwards
	}{
		{"while the copy is built", datadir.Damage{Kind: datadir.DamagedState}, buildHalf, state},
		{"after the old state has moved", datadir.Damage{Kind: datadir.DamagedState}, moveOut, evidence},
		{"after that move was noted", datadir.Damage{Kind: datadir.DamagedState, KeptState: true}, moveOut, evidence},
		{"before the mark goes", datadir.Damage{Kind: datadir.DamagedState, KeptState: true}, func() {}, evidence},
		{"before the log is replaced", datadir.Damage{Kind: datadir.DamagedLog, KeptState: true, LosesLog: true}, linkLog, evidence},
	} {
		n.Kill()
		check(t, os.RemoveAll(n.File(repair.RecordsFile))) // A third repair in a day would be refused.
		mark(t, n, crash.damage)
		crash.arrange()
		want, err := os.Stat(crash.kept)
		check(t, err)
		n.Start()
		got, err := os.Stat(evidence)
		check(t, err)
		if !wasRepaired(n) || !os.SameFile(got, want) {
			t.Fatalf("a crash %s: repaired: %t, evidence kept: %t\n%s", crash.when, wasRepaired(n), os.SameFile(got, want), n.Log())
		}
		pay(l)
	}
	c.Finish(l)
}

func TestT28NodesThatAreAllDamagedCopyNothingFromEachOther(t *testing.T) {
	c, _ := paidCluster(t)
	c.AwaitLevel()
	for _, n := range c.Nodes {
		n.Stop()
	}
	for _, n := range c.Nodes {
		spoilState(t, n)
		check(t, os.Truncate(n.File(datadir.LogFile), 100)) // Otherwise it would replay its log.
		before := hashFiles(t, n.Dir)
		n.Launch()
		defer func() {
			n.Kill()
			after := hashFiles(t, n.Dir)
			if after[datadir.StateFile] != before[datadir.StateFile] || after[datadir.LogFile] != before[datadir.LogFile] {
				t.Errorf("%s has changed its files without a sound source", n.ID)
			}
		}()
	}
	for _, n := range c.Nodes {
		awaitObstacle(t, n, "could not copy the state from node")
	}
}
