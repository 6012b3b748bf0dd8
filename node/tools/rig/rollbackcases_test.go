//go:build linux

package rig

import (
	"os"
	"os/exec"
	"testing"

	"coffer/node/datadir"
	"coffer/node/offline"
)

func (h *machine) copyData(to string) {
	check(h.t, exec.Command("cp", "-a", h.data(), to).Run())
}

// The log of the two has forgotten the entries in question, so the leader sends its whole state.
func TestT31AStateOfAnotherHistoryIsNotInstalled(t *testing.T) {
	needsTime(t)
	t.Parallel()
	seed, _ := newSeed(t)
	c := New(t, forgetful...)
	f := newFiller(t, c, seed, 1)
	older, newest := c.Nodes[:2], c.Nodes[2]
	stopAll := func() {
		c.AwaitLevel()
		for _, n := range c.Nodes {
			n.Stop()
		}
	}
	stopAll()
	for _, n := range older {
		check(t, copyPrivately(n.Dir+".snapshot", n.Dir))
	}
	for _, n := range c.Nodes {
		n.Launch()
	}
	f.send(t, c.Leader(), 1)
	stopAll()
	before, err := offline.InspectStopped(newest.Dir)
	check(t, err)
	for _, n := range older {
		check(t, os.RemoveAll(n.Dir))
		check(t, os.Rename(n.Dir+".snapshot", n.Dir))
		n.Launch()
	}
	f.outgrow(t, before.LastIndex+1)
	newest.Launch()
	Eventually(t, "the alarm history_lost", func() bool { return c.alarmed("history_lost") })
	newest.Stop()
	after, err := offline.InspectStopped(newest.Dir)
	check(t, err)
	if after.Digest != before.Digest || after.LastIndex != before.LastIndex {
		t.Errorf("the newest copy was %+v, and is %+v", before, after)
	}
}

func TestT31ANodeWithTheProofIsNotRepaired(t *testing.T) {
	needsTime(t)
	t.Parallel()
	s := newInstallation(t, "a b c", false).up()
	a, b, c := s.machines[0], s.machines[1], s.machines[2]
	for _, h := range []*machine{a, b} {
		h.stop()
		h.copyData(h.home + "/snapshot")
		h.restart()
	}
	a.pay()
	c.pay()
	c.stop()
	for _, h := range []*machine{a, b} {
		h.kill()
		check(t, os.RemoveAll(h.data()))
		check(t, os.Rename(h.home+"/snapshot", h.data()))
	}
	a.launch()
	b.launch()
	a.call("/ledger/v1/accounts/ann", s.key, "")
	c.launch()
	a.await("ALARM history_lost epoch-1: nodes were rolled back: node c has acknowledged writes")
	c.await("this node has committed entries that the leader lacks")
	a.expect(3, "Nobody can end this alarm", "alarm", "disarm", "history_lost", "epoch-1")
	a.stop()
	a.expect(3, "Choose with --use-newest or --accept-loss", a.recovering()...)
	a.expect(3, "this node does not have the newest copy", "recover", "--use-newest", "--cluster-id", a.clusterID())
	c.stop()
	check(t, os.Rename(c.data()+"/"+datadir.StateFile, c.home+"/state.db"))
	c.expect(3, "are not repaired, because it has committed entries that its leader lacks", "serve")
}

// The clone begins from the present state, so the store takes its entries, and the cluster then meets another history there.
func TestT31ACloneThatWritesIntoTheStoreStopsNothing(t *testing.T) {
	needsTime(t)
	t.Parallel()
	s := newInstallation(t, "", true).up()
	h := s.machines[0]
	h.awaitWell()
	clone := s.newMachine("clone", h.ip)
	clone.install(h.home + "/etc")
	clone.set("COFFER_HTTP_ADDR", clone.address()) // A single node leaves the cluster's port free.
	h.pause()
	h.copyData(clone.data())
	clone.launch()
	clone.awaitWell()
	clone.stop()
	h.resume()
	h.pay()
	h.await("a copy of this cluster has written another history into the offsite store")
	h.pay()
	h.restart()
	h.pay()
	h.await("a copy of this cluster has written another history into the offsite store")
	h.pay()
}

// Two nodes were recovered in turn, and each has begun epoch 2. The operator has given the first one up.
func TestT31TheHistoryOfAnAbandonedRecoveryStopsNothing(t *testing.T) {
	needsTime(t)
	t.Parallel()
	a, b, _ := leaveBehind(t, true)
	a.must(a.recovering()...)
	a.launch()
	a.pay()
	a.stop()
	a.paid--
	b.must(b.recovering("--ignore-store")...)
	b.set("COFFER_OFFSITE_WAIT", "")
	b.launch()
	b.await("a copy of this cluster has written another history into the offsite store")
	b.pay()
}
