//go:build linux

package rig

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm"
	"coffer/node/exit"
)

// recordTime is longer than a leader takes to write down which release its members run.
// After it, a decision that trusts that record alone is wrong once a member changes.
const recordTime = 6 * time.Second

// outdatedCopy is the directory of a node as it was before the upgrade was finalized.
type outdatedCopy struct {
	of  *Node
	dir string
}

// refuseToFinalize asks for the end of the upgrade while one member cannot follow: it is
// down, or it has just gone back, or it leads with the previous release.
func (m *mixed) refuseToFinalize() {
	m.runEverywhere(m.current)
	n := anyOf(m.random, m.Nodes)
	m.gracefully(func() {
		Pass(recordTime)
		n.Stop()
		m.expectRefusal(n, "was down")
		m.install(n, m.previous)
		n.Start()
		m.expectRefusal(n, "had just gone back")
		m.lead(n)
		m.expectRefusal(n, "led with "+m.previous.name)
		Pass(recordTime)
		m.lead(m.Others(n)[0])
		m.expectRefusal(n, "followed with "+m.previous.name)
	})
}

// expectRefusal asks each of the other nodes to finalize. All refuse and name the culprit.
func (m *mixed) expectRefusal(culprit *Node, why string) {
	m.t.Helper()
	for _, asked := range m.Others(culprit) {
		code, out := Run(m.t, "cluster", "finalize-upgrade", "--data-dir", asked.Dir)
		if code != exit.ExitRefused || !strings.Contains(out, culprit.ID) {
			m.t.Fatalf("seed %d: %s %s, and finalize-upgrade at %s ended with exit code %d:\n%s", m.load.Seed, culprit.ID, why, asked.ID, code, out)
		}
		m.load.Tally("refusals to finalize while a member "+why, 1)
	}
}

// finalize upgrades the last node and finalizes at once, without a failed write. That node
// is then killed before its flush is due, and somebody starts the previous release on it.
func (m *mixed) finalize() outdatedCopy {
	last := m.Nodes[slices.IndexFunc(m.Nodes, func(n *Node) bool { return m.releaseOf(n) == m.previous })]
	m.expectVersion(previousVersion)
	outdated := outdatedCopy{of: last, dir: filepath.Join(m.dir, "outdated")}
	m.gracefully(func() {
		last.Stop()
		check(m.t, copyPrivately(outdated.dir, last.Dir))
		m.install(last, m.current)
		last.Start("--flush-interval", "1m")
		mustRun(m.t, "cluster", "finalize-upgrade", "--data-dir", anyOf(m.random, m.Nodes).Dir)
	})
	m.expectVersion(fsm.NewestVersion)
	m.load.Tally("upgrades finalized", 1)
	m.withKills(func() {
		m.kill(last)
		m.expectEnd(last)
		last.Start()
	})
	return outdated
}

// expectVersion waits until every node says that a state-machine version is in force.
func (m *mixed) expectVersion(version uint32) {
	m.t.Helper()
	for _, n := range m.Nodes {
		Eventually(m.t, fmt.Sprintf("version %d is in force on %s", version, n.ID), func() bool {
			return statusOf(m.t, n).MachineVersion == version
		})
	}
}

// expectEnd starts the previous release on a stopped node of a finalized cluster, and
// expects that it ends by itself with an error. It returns the exit code.
func (m *mixed) expectEnd(n *Node) (code int) {
	m.t.Helper()
	n.program = m.previous.program
	n.Launch()
	if code = n.Wait(); code == exit.ExitOK {
		m.t.Fatalf("%s of %s has ended without an error\n%s", n.ID, m.previous.name, n.Log())
	}
	n.program = m.current.program
	return code
}

// surviveKills kills the leader of the finalized cluster, and then all of its nodes.
func (m *mixed) surviveKills() {
	m.withKills(func() {
		leader := m.Leader()
		m.kill(leader)
		m.load.AwaitProgress(20)
		leader.Start()
	})
	m.withKills(func() {
		m.kill(m.Nodes...)
		m.begin()
	})
}

// refuseReturn starts the previous release on a finalized directory. It refuses, what is
// stored stays as it was, and the new program goes on with it.
func (m *mixed) refuseReturn() {
	n := anyOf(m.random, m.Nodes)
	m.gracefully(func() {
		n.Stop()
		before := hashFiles(m.t, n.Dir)
		if code := m.expectEnd(n); code != exit.ExitRefused {
			m.t.Errorf("%s has ended with exit code %d on a finalized directory\n%s", m.previous.name, code, n.Log())
		}
		if diff := cmp.Diff(before, hashFiles(m.t, n.Dir)); diff != "" {
			m.t.Errorf("%s has changed a directory that it refuses:\n%s", m.previous.name, diff)
		}
		n.Start()
	})
	m.load.Tally("finalized directories refused by "+m.previous.name, 1)
}

// joinTooOld lets a node of the previous release join the finalized cluster. It never
// becomes ready and gets no vote, and no write fails.
func (m *mixed) joinTooOld() {
	m.program = m.previous.program
	m.gracefully(func() {
		n := m.Join(mixedFlags...)
		n.Launch()
		m.expectUnready(n)
		if _, err := m.Leader().Operator().ChangeMembers(m.t.Context(), "promote", 0, n.ID); err == nil {
			m.t.Errorf("%s of %s was given a vote in a finalized cluster", n.ID, m.previous.name)
		}
		m.discard(n)
	})
	m.agree()
	m.load.Tally("nodes of "+m.previous.name+" that joined a finalized cluster without harm", 1)
}

// startOutdated puts a voter back to its directory of before the upgrade, and starts the
// previous release on it. The others serve on, and no write fails. Such a node has
// forgotten what it promised, so it is removed afterwards.
func (m *mixed) startOutdated(outdated outdatedCopy) {
	n := outdated.of
	m.gracefully(func() {
		n.Stop()
		VerifyFiles(m.t, n)
		check(m.t, os.RemoveAll(n.Dir))
		check(m.t, os.Rename(outdated.dir, n.Dir))
		m.expectEnd(n)
		m.discard(n)
	})
	m.load.Tally("nodes of "+m.previous.name+" started on outdated directories without harm", 1)
}

// expectUnready waits until a node has stopped at an entry or was sent a state, and then
// for as long as the leader needs to judge it. It must not become ready.
func (m *mixed) expectUnready(n *Node) {
	m.t.Helper()
	Eventually(m.t, n.ID+" meets the new version", func() bool { return !n.Running() || strings.Contains(n.Log(), "snapshot") })
	ready := within(recordTime, func() bool {
		status, err := n.Status()
		return err == nil && len(status.Reasons) == 0
	})
	if ready {
		m.t.Errorf("%s of %s is ready in a finalized cluster\n%s", n.ID, m.previous.name, n.Log())
	}
}

// discard removes a node that cannot follow any more, and forgets it.
func (m *mixed) discard(n *Node) {
	m.change("remove", n)
	n.Kill()
	m.setNodes(slices.DeleteFunc(slices.Clone(m.Nodes), func(one *Node) bool { return one == n }))
}

// hashFiles returns the SHA-256 of every regular file below a directory, by its name.
func hashFiles(t testing.TB, dir string) map[string][sha256.Size]byte {
	t.Helper()
	files, sums := os.DirFS(dir), map[string][sha256.Size]byte{}
	check(t, fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := fs.ReadFile(files, name)
		sums[name] = sha256.Sum256(content)
		return err
	}))
	return sums
}
