//go:build linux

package rig

import (
	"encoding/json"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"coffer/node/offsite"
)

// shippingBound is how long after its answer a write may be missing from a healthy store.
const shippingBound = time.Second

// foundShipping returns what starts a cluster that ships to a new store.
func foundShipping(flags ...string) func(*testing.T) *Cluster {
	return func(t *testing.T) *Cluster {
		c := Prepare(t)
		if err := os.Mkdir(c.storeDir(), 0o700); err != nil {
			t.Fatal(err)
		}
		mustRun(t, "backup", "init", c.storeURL())
		for _, n := range c.Nodes {
			n.flags = append([]string{"--offsite", c.storeURL()}, flags...)
		}
		c.begin()
		return c
	}
}

func (c *Cluster) storeDir() string { return filepath.Join(c.dir, "store") }

func (c *Cluster) storeURL() string { return "file://" + c.storeDir() }

func TestASiteIsLostUnderOffsiteWait(t *testing.T) {
	t.Parallel()
	c := foundShipping("--offsite-wait")(t)
	seed, random := newSeed(t)
	l := NewLoad(t, c, seed)
	l.Pace = 10 * time.Millisecond
	loseSite(t, c, l, random, 1)
	t.Logf("seed %d: %s%s", seed, l.Counts, &l.figures)
}

// siteLoss is one run of T25.
type siteLoss struct {
	t       *testing.T
	c       *Cluster
	l       *Load
	random  *rand.Rand
	secrets []string // the variables that the other site has
}

// loseSite troubles a cluster under load, destroys all its nodes, and takes over from the store.
func loseSite(t *testing.T, c *Cluster, l *Load, random *rand.Rand, _ int) {
	s := &siteLoss{t: t, c: c, l: l, random: random}
	for variable, file := range map[string]string{"AUTH_JWT_SECRET": "jwt.key", "VEILNETX_SALT": "chain.salt", "COFFER_DATA_KEY": "data.key"} {
		text, err := os.ReadFile(c.Nodes[0].File(filepath.Join("secrets", file)))
		if err != nil {
			t.Fatal(err)
		}
		s.secrets = append(s.secrets, variable+"="+strings.TrimSpace(string(text)))
	}
	l.Repeats = 10
	l.Start(4, 0)
	l.AwaitProgress(20)
	for range 1 + random.IntN(2) {
		mend := s.trouble()
		time.Sleep(between(random, 0, 1500*time.Millisecond))
		mend()
		l.AwaitProgress(20)
	}
	s.awaitCurrent()
	time.Sleep(between(random, 0, 1500*time.Millisecond))

	// The bound counts from the end, or from the beginning of a trouble that lasts until then.
	healthyUntil := l.now()
	if random.IntN(2) == 0 {
		s.trouble()
		time.Sleep(between(random, 0, 3*time.Second))
	}
	s.destroy()
	s.judge(s.takeOver(), healthyUntil)
}

// trouble begins one, and returns what ends it.
func (s *siteLoss) trouble() (mend func()) {
	switch victim := anyOf(s.random, s.c.Nodes); s.random.IntN(4) {
	case 0:
		s.l.Tally("stores that vanished", 1)
		s.rename(s.c.storeDir(), s.c.storeDir()+".away")
		return s.remount
	case 1:
		s.l.Tally("leaders paused", 1)
		leader := s.c.Leader()
		leader.Signal(syscall.SIGSTOP)
		return func() {
			s.c.leaderOf(s.c.Others(leader))
			leader.Signal(syscall.SIGCONT)
		}
	case 2:
		victim = s.c.Leader()
		fallthrough
	default:
		s.l.Tally("nodes killed", 1)
		victim.Kill()
		return func() { victim.Start() }
	}
}

func (s *siteLoss) rename(from, to string) {
	if err := os.Rename(from, to); err != nil && !os.IsNotExist(err) {
		s.t.Fatal(err)
	}
}

func (s *siteLoss) remount() { s.rename(s.c.storeDir()+".away", s.c.storeDir()) }

// run runs a command of the other site, and decodes what it prints.
func (s *siteLoss) run(report any, arguments ...string) {
	s.t.Helper()
	command := exec.Command(Program(s.t), arguments...)
	command.Env = s.secrets
	var messages strings.Builder
	command.Stderr = &messages
	out, err := command.Output()
	if err == nil {
		err = json.Unmarshal(out, report)
	}
	if err != nil {
		s.t.Fatalf("seed %d: coffer %v: %v\n%s", s.l.Seed, arguments, err, &messages)
	}
}

// awaitCurrent waits until the store has caught up with the troubles so far.
func (s *siteLoss) awaitCurrent() {
	status := s.c.Leader().awaitStatus()
	Eventually(s.t, "the store is current", func() bool {
		var report struct{ Ranges []struct{ To string } }
		s.run(&report, "backup", "status", s.c.storeURL(), "--json")
		if len(report.Ranges) != 1 {
			return false
		}
		end, err := offsite.ParsePoint(report.Ranges[0].To)
		return err == nil && end.Entry.Index >= status.Applied
	})
}

func (s *siteLoss) destroy() {
	for _, n := range s.c.Others(nil) {
		n.Signal(syscall.SIGKILL)
	}
	for _, n := range s.c.Nodes {
		n.Kill()
		if err := os.RemoveAll(n.Dir); err != nil {
			s.t.Fatal(err)
		}
	}
	s.l.Stop()
	s.remount()
}

func (s *siteLoss) takeOver() *Node {
	n := &Node{ID: "elsewhere", Dir: filepath.Join(s.c.dir, "elsewhere"), HTTP: s.c.address(3), t: s.t, flags: s.c.Nodes[0].flags, env: s.secrets}
	s.t.Cleanup(n.Kill)
	var report struct{ Complete bool }
	restore := []string{"backup", "restore", s.c.storeURL(), "--data-dir", n.Dir, "--take-over"}
	if s.random.IntN(2) == 0 {
		s.interrupt(restore)
	}
	if _, err := os.Stat(n.File("node.json")); err != nil { // An interrupted one may have been done.
		s.run(&report, restore...)
	}
	if report.Complete {
		s.t.Errorf("seed %d: the move from a destroyed site counts as complete", s.l.Seed)
	}
	n.Start()
	return n
}

// interrupt kills a restore while it replays, while it waits for the end mark, or around its last steps.
func (s *siteLoss) interrupt(arguments []string) {
	command := exec.Command(Program(s.t), arguments...)
	command.Env = s.secrets
	if err := command.Start(); err != nil {
		s.t.Fatal(err)
	}
	after := []time.Duration{0, 0, 5 * time.Second}[s.random.IntN(3)]
	time.Sleep(after + between(s.random, 0, time.Second))
	_ = command.Process.Kill() // It may have ended.
	if command.Wait() != nil {
		s.l.Tally("restores killed", 1)
	}
}

// judge counts the acknowledged writes that the new site lacks. It knows the newest of the others by
// their keys, with the answers of before, and its files verify.
func (s *siteLoss) judge(n *Node, healthyUntil int64) {
	l := s.l
	height := l.Head(n).Height
	var kept []effect
	for _, w := range l.writes {
		if w.end == 0 || w.answer.status != http.StatusOK {
			continue
		}
		e, err := w.effect()
		if err != nil {
			s.t.Fatal(err)
		}
		if e.place < height {
			kept = append(kept, e)
			continue
		}
		age := time.Duration(max(0, healthyUntil-w.end))
		l.Measure("age of a lost write when the trouble began", age)
		if slices.Contains(n.flags, "--offsite-wait") || age > shippingBound {
			s.t.Errorf("seed %d: %s is lost, which was acknowledged %v before the trouble", l.Seed, w.call.key, age)
		}
	}
	l.Tally("acknowledged writes restored", len(kept))
	slices.SortFunc(kept, func(a, b effect) int { return int(b.place) - int(a.place) })
	repeated := l.Counts.Repeated
	for _, e := range kept[:20] {
		l.repeat(s.t.Context(), n, e.by)
	}
	if l.Counts.Repeated != repeated+20 {
		s.t.Errorf("seed %d: the new site has answered %d of 20 repeats", l.Seed, l.Counts.Repeated-repeated)
	}
	n.Stop()
	var report struct{ OK bool }
	s.run(&report, "verify", "--data-dir", n.Dir, "--json")
}
