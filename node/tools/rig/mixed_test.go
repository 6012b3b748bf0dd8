//go:build linux

package rig

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"coffer/http/admin"
)

// previousRelease is the commit that make previous builds.
const previousRelease = "0c8e5bb7"

// previousVersion is the state-machine version of that release.
const previousVersion = 6

// release is one of the two programs of a mixed cluster.
type release struct {
	name    string // for reports
	program string // path
}

// mixed is a cluster whose nodes change between the previous release and the program under test.
type mixed struct {
	*Cluster
	load              *Load
	random            *rand.Rand
	previous, current release
	term              uint64 // of the last leader that was counted
}

// mixedFlags let the balancer see a stop on a busy machine too, and keep the logs short
// enough to outgrow.
var mixedFlags = slices.Concat([]string{"--drain-delay", "1s"}, forgetful)

// previousProgram is where make previous has put the previous release.
func previousProgram(t testing.TB) string {
	t.Helper()
	cache, err := os.UserCacheDir()
	check(t, err)
	path, err := exec.LookPath(filepath.Join(cache, "coffer", "release-"+previousRelease, "coffer"))
	if err != nil {
		t.Fatalf("release %s is not built; make previous builds it: %v", previousRelease, err)
	}
	return path
}

// foundByPrevious starts three voters of the previous release. They run coffer serve,
// because coffer dev would finalize the upgrade by itself.
func foundByPrevious(t *testing.T, _ uint64) *Cluster {
	c := newCluster(t)
	c.production, c.program = true, previousProgram(t)
	c.setEnv("AUTH_JWT_SECRET=token-key-of-the-cluster-of-two-releases", "VEILNETX_SALT=chain-salt-of-the-cluster-of-two-releases",
		"COFFER_DATA_KEY=data-key-of-the-cluster-of-two-releases", "COFFER_SANDBOX=1", "QPAYNET_STUB_DEPOSIT=1",
		"COFFER_PRIVATE_LEDGER=0") // The load reads the head of the chain without a token, also at the moment of finalizing.
	first := c.add(0, mixedFlags)
	mustRunProgram(t, c.program, "init", "--data-dir", first.Dir)
	first.Start()
	first.ID = statusOf(t, first).NodeID
	for range 2 {
		c.Join(mixedFlags...).Start()
	}
	c.Promote(c.Nodes[1].ID, c.Nodes[2].ID)
	return c
}

// mixReleases takes a cluster of the previous release through a whole upgrade under load.
// States and backups cross the releases in both directions, nodes are upgraded and go
// back count times each, and in the end the upgrade is finalized.
func mixReleases(t *testing.T, c *Cluster, l *Load, random *rand.Rand, count int) {
	m := &mixed{Cluster: c, load: l, random: random,
		previous: release{previousRelease, previousProgram(t)}, current: release{"the new program", Program(t)}}
	balancer := watchReady(t, c)
	defer balancer.stop()
	l.Route, l.Repeats = balancer.pick, 10
	f := newFiller(t, c, l.Seed, 5)
	l.height = l.Head(c.Leader()).Height // the filler's transfers are not those of the load

	m.exchangeStates(t, f, m.previous, m.current)
	m.weakenGuards()
	m.exchangeStates(t, f, m.current, m.previous)
	m.upgradeAndReturn(count)
	m.agree()
	m.refuseToFinalize()
	outdated := m.finalize()
	m.surviveKills()
	m.refuseReturn()
	m.agree()
	m.joinTooOld()
	m.startOutdated(outdated)
}

// weakenGuards lets a node of the previous release lower the guard level and turn the switches off. The new program knows
// none of these settings, but must apply the changes and what follows from them in the same way.
func (m *mixed) weakenGuards() {
	n := m.Nodes[slices.IndexFunc(m.Nodes, func(n *Node) bool { return m.releaseOf(n) == m.previous })]
	set := func(name, value string) {
		mustRunProgram(m.t, n.program, "settings", "set", "--data-dir", n.Dir, name, value)
	}
	set("COFFER_GUARD_LEVEL", "4")
	set("COFFER_PAYOUTS_WITHOUT_ADDRESS", "1")
	for _, name := range []string{
		"COFFER_PAUSE_EXPORTS", "COFFER_CHECK_PAYOUTS", "COFFER_DUAL_CONTROL_STRICT", "COFFER_DUAL_CONTROL_KEYS", "COFFER_STRICT_SCOPES",
		"COFFER_STRICT_SCREENING", "COFFER_OIDC_TWO_FACTORS", "QASH_CHECK_ENTRIES", "VIRTUOZ_BRANCH_AFTER_RESTORE", "VIRTUOZ_REQUIRE_ACCOUNT_KEY",
	} {
		set(name, "0")
	}
	m.agree()
}

// upgradeAndReturn changes the release of random nodes, count times in each direction.
// Every second change is a graceful one; the others come with kills.
func (m *mixed) upgradeAndReturn(count int) {
	left := map[release]int{m.previous: count, m.current: count}
	for step := 0; step < 2*count; {
		n := anyOf(m.random, m.Nodes)
		to := m.other(m.releaseOf(n))
		if left[to] == 0 {
			continue
		}
		switch step % 6 {
		case 1:
			m.withKills(func() { m.replaceKilled(n, to) })
		case 3:
			m.withKills(func() { m.replaceAndKillEarly(n, to) })
		case 5:
			m.withKills(func() { m.replaceInOutage(n, to) })
		default:
			m.gracefully(func() { m.replace(n, to) })
		}
		left[to]--
		if step++; step%5 == 0 {
			m.agree()
		}
	}
}

// replace stops a node and starts it with another release, as an operator does.
func (m *mixed) replace(n *Node, to release, flags ...string) {
	n.Stop()
	m.install(n, to)
	n.Start(flags...)
}

// replaceKilled gives the other release a directory with a tail in its log.
func (m *mixed) replaceKilled(n *Node, to release) {
	m.kill(n)
	m.verifyWithBoth(n)
	m.install(n, to)
	n.Start()
}

// replaceAndKillEarly kills the other release while it starts on a killed node's directory.
func (m *mixed) replaceAndKillEarly(n *Node, to release) {
	m.kill(n)
	m.install(n, to)
	n.Launch()
	Pass(between(m.random, 0, time.Second))
	m.kill(n)
	n.Start()
}

// replaceInOutage kills all nodes at once, and one comes back with the other release.
func (m *mixed) replaceInOutage(n *Node, to release) {
	m.kill(m.Nodes...)
	m.install(n, to)
	m.begin()
}

// runEverywhere moves all nodes to one release, gracefully and one by one.
func (m *mixed) runEverywhere(r release) {
	for _, n := range m.Nodes {
		if m.releaseOf(n) != r {
			m.gracefully(func() { m.replace(n, r) })
		}
	}
}

// install gives a stopped node the release that it has not run last.
func (m *mixed) install(n *Node, r release) {
	n.program = r.program
	if r == m.current {
		m.load.Tally("upgrades", 1)
	} else {
		m.load.Tally("returns", 1)
	}
}

func (m *mixed) releaseOf(n *Node) release {
	if n.program == m.previous.program {
		return m.previous
	}
	return m.current
}

func (m *mixed) other(than release) release {
	if than == m.previous {
		return m.current
	}
	return m.previous
}

// kill ends nodes at once with signal 9. One that has ended by itself fails the test.
func (m *mixed) kill(nodes ...*Node) {
	for _, n := range nodes {
		n.Signal(syscall.SIGKILL)
	}
	for _, n := range nodes {
		n.Kill()
	}
	m.load.Tally("kills", len(nodes))
}

// gracefully runs act under load, and no write may fail meanwhile: not even with a 503
// that a client could repeat.
func (m *mixed) gracefully(act func()) {
	m.t.Helper()
	before := m.load.Counts
	failed := m.underLoad(act)
	m.load.Tally("failed writes without a kill", failed)
	if failed == 0 {
		return
	}
	m.t.Errorf("seed %d: %d writes failed although no node was killed:\nbefore %#v\nafter  %#v", m.load.Seed, failed, before, m.load.Counts)
	for _, n := range m.Others(nil) { // their next start would lose these logs
		m.t.Logf("end of the log of %s:\n%s", n.ID, n.Log())
	}
}

// withKills runs act under load. Writes may fail and are then sent again.
func (m *mixed) withKills(act func()) {
	m.t.Helper()
	m.load.Tally("failed sendings of writes around kills", m.underLoad(act))
}

// underLoad runs act while clients write and read, and then checks that every acknowledged
// write has happened exactly once and no other has. It returns how many sendings were
// refused or got no answer.
func (m *mixed) underLoad(act func()) (failed int) {
	m.t.Helper()
	l := m.load
	before := l.Counts
	l.Start(4, 1)
	l.AwaitProgress(20 + m.random.IntN(30))
	act()
	m.AwaitLevel()
	l.AwaitProgress(30)
	l.Stop()
	after := l.Counts
	l.Settle()
	m.countLeader()
	return after.Refused + after.Doubts + after.Unsent - before.Refused - before.Doubts - before.Unsent
}

// countLeader counts each leader once that is seen with a follower of the other release.
func (m *mixed) countLeader() {
	leader := m.Leader()
	r, term := m.releaseOf(leader), statusOf(m.t, leader).Term
	if term > m.term && slices.ContainsFunc(m.Others(leader), func(n *Node) bool { return m.releaseOf(n) != r }) {
		m.term = term
		m.load.Tally("leaders of a mixed cluster that ran "+r.name, 1)
	}
}

// lead makes a node the leader.
func (m *mixed) lead(n *Node) {
	m.t.Helper()
	Eventually(m.t, n.ID+" leads", func() bool {
		if m.Leader() == n {
			return true
		}
		transferTo(m.t.Context(), m.Cluster, n)
		return false
	})
}

// agree checks that chains, copies and digests of all members are the same, that each
// runs the release that the test believes, and that no alarm is raised.
func (m *mixed) agree() {
	m.t.Helper()
	m.Agree(m.load)
	var members []admin.Member
	Eventually(m.t, "digests of one entry from every node", func() bool {
		told, err := m.Leader().Operator().Members(m.t.Context())
		members = told.Members
		return err == nil && !slices.ContainsFunc(members, func(one admin.Member) bool {
			return one.DigestAt == 0 || one.DigestAt != members[0].DigestAt
		})
	})
	for _, one := range members {
		if one.Digest != members[0].Digest || len(one.Alarms) > 0 {
			m.t.Fatalf("seed %d: the digests differ or an alarm is raised: %+v", m.load.Seed, members)
		}
	}
	for _, n := range m.Nodes {
		r := m.releaseOf(n)
		if version := statusOf(m.t, n).Version; (version == previousRelease) != (r == m.previous) {
			m.t.Fatalf("%s should run %s and runs %s", n.ID, r.name, version)
		}
	}
	m.load.Tally("comparisons of all digests and copies", 1)
}

// verifyWithBoth lets both releases verify the files of a stopped node.
func (m *mixed) verifyWithBoth(n *Node) {
	m.t.Helper()
	for _, r := range []release{m.previous, m.current} {
		mustRunProgram(m.t, r.program, "verify", "--data-dir", n.Dir)
	}
	m.load.Tally("directories verified by both programs", 1)
}

// statusOf waits for what a running node says of itself.
func statusOf(t testing.TB, n *Node) (status admin.Status) {
	t.Helper()
	Eventually(t, "the status of "+n.ID, func() bool {
		var err error
		status, err = n.Status()
		return err == nil
	})
	return status
}
