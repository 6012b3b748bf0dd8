//go:build linux

package rig

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"
)

// exchangeStates hands the whole state from one release to the other in all three ways:
// to a follower that no log reaches, to a node that joins, and as a backup.
func (m *mixed) exchangeStates(t *testing.T, f *filler, from, to release) {
	m.runEverywhere(from)
	receiver := m.catchUp(t, f, from, to)
	m.agree()
	m.gracefully(func() {
		receiver.Stop()
		m.verifyWithBoth(receiver)
		receiver.Start()
	})
	sender := m.Others(receiver)[0]
	m.join(sender, to)
	m.restore(sender, to)
}

// catchUp leaves a follower behind the logs of the others, which all run one release, and
// starts it with the other one.
func (m *mixed) catchUp(t *testing.T, f *filler, from, to release) (receiver *Node) {
	receiver = aFollower(m.Cluster, m.random)
	receiver.Stop()
	held := inspectStopped(t, receiver.Dir).LastIndex
	m.forget(f, held)
	m.install(receiver, to)
	m.gracefully(func() { receiver.Start() })
	m.countInstall(receiver, held, from)
	return receiver
}

// forget sends refused requests until the logs of all running nodes begin behind an entry.
// Their answers do not matter, so a machine that is too busy for them fails no test.
func (m *mixed) forget(f *filler, index uint64) {
	ctx, cancel := context.WithCancel(m.t.Context())
	var pouring sync.WaitGroup
	pouring.Go(func() { f.pour(ctx) })
	forgotten := within(10*Patience, func() bool {
		Pass(200 * time.Millisecond)
		return !slices.ContainsFunc(m.Others(nil), func(n *Node) bool {
			status, err := n.Status()
			return err != nil || status.LogFirst <= index
		})
	})
	cancel()
	pouring.Wait()
	if !forgotten {
		m.t.Fatalf("the logs do not forget entry %d within %v", index, 10*Patience)
	}
	m.AwaitLevel()
}

// join lets a node of a release join under a leader of the other one, gives it a vote,
// and removes it again. The logs must have lost their first entry, so that it is sent a state.
func (m *mixed) join(leader *Node, r release) {
	var newcomer *Node
	m.gracefully(func() {
		m.lead(leader)
		m.program = r.program
		newcomer = m.Join(mixedFlags...)
		newcomer.Start()
		m.Promote(newcomer.ID)
	})
	m.countInstall(newcomer, 0, m.releaseOf(leader))
	m.agree()
	m.change("remove", newcomer)
	m.retire(newcomer)
	m.load.Tally("nodes of "+r.name+" that joined under a leader of the other release", 1)
}

// countInstall checks that a state has taken the place of a node's log up to an entry.
func (m *mixed) countInstall(n *Node, held uint64, from release) {
	m.t.Helper()
	Eventually(m.t, n.ID+" has installed a state", func() bool { return installed(n, held) })
	m.load.Tally("states of "+from.name+" installed by "+m.releaseOf(n).name, 1)
}

// restore takes a backup of a node under load. The other release verifies and restores it,
// and serves the same chain. The new program finalizes the upgrade when it starts, after which only it reads the directory.
func (m *mixed) restore(source *Node, by release) {
	path := filepath.Join(m.dir, "backup")
	m.gracefully(func() { mustRunProgram(m.t, source.program, "backup", "create", "--data-dir", source.Dir, path) })
	report := reportOf(m.t, mustRunProgram(m.t, by.program, "backup", "verify", path))
	n := &Node{ID: "restored", Dir: filepath.Join(m.dir, "r"), HTTP: m.address(249), t: m.t, verb: "serve", env: m.env, program: by.program}
	defer n.Kill()
	restore := []string{"backup", "restore", "--data-dir", n.Dir, path}
	if by == m.current { // Release 0.6 refuses this flag for a file.
		restore = append(restore, "--take-over")
	}
	mustRunProgram(m.t, by.program, restore...)
	m.verifyWithBoth(n)
	n.Start()
	if status := statusOf(m.t, n); status.MachineVersion != status.NewestMachineVersion {
		m.t.Errorf("seed %d: %s serves a restored backup at version %d", m.load.Seed, by.name, status.MachineVersion)
	}
	if head := m.load.Head(n); !report.Verified || head.Height != report.Entries || head.Hash != report.Head {
		m.t.Errorf("seed %d: %s has restored a chain that ends with %+v from the backup %+v", m.load.Seed, by.name, head, report)
	}
	n.Stop()
	mustRunProgram(m.t, by.program, "verify", "--data-dir", n.Dir)
	check(m.t, errors.Join(os.RemoveAll(n.Dir), os.Remove(path)))
	m.load.Tally("backups of "+m.releaseOf(source).name+" restored by "+by.name, 1)
}
