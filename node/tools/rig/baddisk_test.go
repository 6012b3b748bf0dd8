//go:build linux

package rig

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/repair"
	"coffer/node/tools/testenv"
)

// foundScrubbing starts a cluster whose nodes flush often, and scrub in seconds instead of a day.
func foundScrubbing(t *testing.T, _ uint64) *Cluster {
	c := Prepare(t)
	c.setEnv("COFFER_SCRUB_INTERVAL=2s", "COFFER_FLUSH_INTERVAL=200ms")
	c.begin()
	return c
}

// damageDisks lets the disk of one node after another go wrong under payments. Nobody helps but a service manager.
func damageDisks(t *testing.T, c *Cluster, l *Load, random *rand.Rand, count int) {
	job := &bothAPIs{postings: newPostings(t, c, l)}
	l.job = job
	l.Repeats = 10
	for range count {
		victim := anyOf(random, c.Nodes)
		if random.IntN(3) == 0 {
			victim.Stop()
			readImage(t, victim.File(datadir.StateFile)).enlarge()
			victim.Start()
		}
		if random.IntN(3) == 0 {
			transferTo(t.Context(), c, victim)
		}
		term := c.Term()
		damageUnderLoad(t, l, random, victim)
		l.Settle()
		l.Measure("longest pause of payments", job.pause)
		goal := resumeGoal(c.Term() - term)
		if testenv.Deadlines() && job.pause > goal {
			t.Errorf("seed %d: payments paused for %v, the goal is %v", l.Seed, job.pause, goal)
		}
	}
	l.Tally("wrong responses", len(job.wrong))
	for _, response := range job.wrong {
		t.Log("a wrong response:", response)
	}
}

func damageUnderLoad(t *testing.T, l *Load, random *rand.Rand, victim *Node) {
	ctx, cancel := context.WithCancel(t.Context())
	var reader sync.WaitGroup
	defer reader.Wait()
	defer cancel()
	reader.Go(func() {
		for own := randomOf(l.Seed); ctx.Err() == nil; l.pause(ctx, own) {
			l.read(ctx, own, victim, l.client)
		}
	})
	l.Start(3, 0)
	defer l.Stop()

	forgetRepairs(t, victim)
	damageOnce(t, l, random, victim)
	// What the running node does not meet, its next start and its scrubs must find.
	hasEnded := within(3*time.Second, func() bool { return !victim.Running() })
	if !hasEnded {
		victim.Kill()
	}
	l.Tally("crashes", supervise(t, victim))
	if wasRepaired(victim) {
		l.Tally("repairs", 1)
	}
	l.AwaitProgress(10)
}

// forgetRepairs gives a node a new disk, because the limit of repairs is meant for one.
// It waits for the last repair to be reported, since the node writes its records again then.
func forgetRepairs(t *testing.T, n *Node) {
	Eventually(t, n.ID+" has reported its repair", func() bool {
		text, err := os.ReadFile(n.File(repair.RecordsFile))
		var records []repair.Record
		return err != nil || json.Unmarshal(text, &records) == nil && records[len(records)-1].Reported
	})
	check(t, os.RemoveAll(n.File(repair.RecordsFile)))
}

func damageOnce(t *testing.T, l *Load, random *rand.Rand, victim *Node) {
	file, fault := datadir.StateFile, anyOf(random, pageFaults)
	if random.IntN(3) == 0 {
		file = datadir.LogFile
		fault = anyOf(random, pageFaults[:len(pageFaults)-1])
	}
	freeze(t, victim)
	before := readImage(t, victim.File(file))
	victim.Signal(syscall.SIGCONT)
	l.AwaitProgress(20)
	status := statusOf(t, victim)
	Eventually(t, "a flush", func() bool { return statusOf(t, victim).Flushed >= status.Applied })
	how := anyOf(random, []string{"running", "running", "stopped", "killed"})
	switch how {
	case "running":
		freeze(t, victim)
		defer victim.Signal(syscall.SIGCONT)
	case "stopped":
		victim.Stop()
	case "killed":
		victim.Kill()
	}
	now := readImage(t, victim.File(file))
	tree := fault.inflict(now, before, random)
	t.Logf("%s in %s of %s, a %s %s: %q, large: %t", fault.name, file, victim.ID, how, status.State, tree, now.isLarge())
	l.Tally(fault.name+" in "+file, 1)
	l.Tally("damages to a "+how+" "+status.State, 1)
	if now.isLarge() {
		l.Tally("damages above 256 MiB", 1)
	}
}

// freeze pauses a node, and waits until none of its threads writes any more.
func freeze(t *testing.T, n *Node) {
	n.Signal(syscall.SIGSTOP)
	tasks := fmt.Sprintf("/proc/%d/task", n.run.command.Process.Pid)
	Eventually(t, n.ID+" is paused", func() bool {
		threads, err := os.ReadDir(tasks)
		check(t, err)
		for _, thread := range threads {
			status, _ := os.ReadFile(filepath.Join(tasks, thread.Name(), "status")) // The thread may have ended.
			if !strings.Contains(string(status), "(stopped)") {
				return false
			}
		}
		return true
	})
}

// supervise starts a node again as docs/coffer.service does, until it is ready and has scrubbed both
// its files. It returns how often the node has crashed, instead of ending by itself.
func supervise(t *testing.T, n *Node) (crashes int) {
	t.Helper()
	isBack := within(2*Patience, func() bool {
		if n.Running() {
			return isReadyAndScrubbed(t, n)
		}
		switch n.run.command.ProcessState.ExitCode() {
		case exit.ExitRefused, exit.ExitDiskFull:
			t.Fatalf("%s needs a person\n%s", n.ID, n.Log())
		case exit.ExitUsage:
			crashes++
		}
		n.Launch()
		return false
	})
	if !isBack {
		t.Fatalf("%s does not come back\n%s", n.ID, n.Log())
	}
	return crashes
}

func isReadyAndScrubbed(t *testing.T, n *Node) bool {
	Pass(100 * time.Millisecond) // An overview asks all peers.
	o, err := n.Operator().Overview(t.Context(), n.Dir)
	if err != nil || len(o.Node.Reasons) > 0 {
		return false
	}
	return o.Scrubs == nil || !o.Scrubs.State.IsZero() && !o.Scrubs.Log.IsZero() // Release 0.4 reports none.
}

func wasRepaired(n *Node) bool {
	_, err := os.Stat(n.File(repair.RecordsFile))
	return err == nil
}
