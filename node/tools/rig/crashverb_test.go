//go:build linux

package rig

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"coffer/node/exit"
	"coffer/node/offline"
)

// verb is something a program does to a directory while no node runs in it. It
// is killed at one of its system calls; then it is done again, or the node is
// started, and nobody may have to repair anything.
type verb struct {
	name      string
	before    func(t *testing.T, b *verbBench) // may be nil
	arguments func(b *verbBench) []string
	from      func(b *verbBench) string // directory to begin with, empty for none
	serves    bool                      // it does not end by itself
	after     func(t *testing.T, b *verbBench)
}

// verbBench is where verbs are tried.
type verbBench struct {
	dir     string // of the node, made anew for each run
	sole    string // a stopped sole node with something in it
	lost    string // a stopped node of a cluster of three
	backup  string
	entries uint64                    // of the ledger in the backup
	member  *Node                     // which admits nodes, while a join is tried
	token   string                    // for the next join
	names   int                       // of nodes that have joined
	was     offline.RecoveryCandidate // of what the verb began with
}

var verbs = []verb{
	{name: "init", arguments: func(b *verbBench) []string { return []string{"init", "--data-dir", b.dir} },
		after: func(t *testing.T, b *verbBench) {
			if code, out := Run(t, "init", "--data-dir", b.dir); code != 0 && !strings.Contains(out, "already belongs to a cluster") {
				t.Errorf("once more: exit code %d\n%s", code, out)
			}
			b.serve(t)
		}},
	{name: "the first start", arguments: (*verbBench).start, serves: true, after: func(t *testing.T, b *verbBench) { b.serve(t) }},
	{name: "a start", arguments: (*verbBench).start, from: func(b *verbBench) string { return b.sole }, serves: true,
		after: func(t *testing.T, b *verbBench) { b.serve(t) }},
	{name: "cert renew", arguments: func(b *verbBench) []string { return []string{"cert", "renew", "--data-dir", b.dir} },
		from: func(b *verbBench) string { return b.sole }, after: func(t *testing.T, b *verbBench) { b.serve(t) }},
	{name: "compact", arguments: func(b *verbBench) []string { return []string{"compact", "--data-dir", b.dir} },
		from: func(b *verbBench) string { return b.sole },
		after: func(t *testing.T, b *verbBench) {
			mustRun(t, "check", "--data-dir", b.dir)
			b.same(t)
			mustRun(t, "compact", "--data-dir", b.dir)
			b.same(t)
			mustRun(t, "verify", "--data-dir", b.dir)
		}},
	{name: "backup restore", arguments: func(b *verbBench) []string {
		return []string{"backup", "restore", "--take-over", "--data-dir", b.dir, b.backup}
	},
		after: func(t *testing.T, b *verbBench) {
			b.restoreAgain(t)
			mustRun(t, "check", "--data-dir", b.dir)
			if told := inspectStopped(t, b.dir); told.LedgerEnd != b.entries || told.LogLast != 0 {
				t.Errorf("restored: %+v, the backup has %d entries", told, b.entries)
			}
		}},
	{name: "join", before: func(t *testing.T, b *verbBench) { b.invite(t) }, arguments: (*verbBench).join, after: func(t *testing.T, b *verbBench) { b.joined(t) }},
	{name: "recover", arguments: func(b *verbBench) []string {
		return []string{"recover", "--i-have-lost-quorum", "--cluster-id", b.was.ClusterID, "--data-dir", b.dir}
	},
		from: func(b *verbBench) string { return b.lost },
		after: func(t *testing.T, b *verbBench) {
			code, out := Run(t, "recover", "--i-have-lost-quorum", "--cluster-id", b.was.ClusterID, "--data-dir", b.dir)
			if code != 0 && !strings.Contains(out, "lost no quorum and needs no recovery") {
				t.Errorf("once more: exit code %d\n%s", code, out)
			}
			mustRun(t, "check", "--data-dir", b.dir)
			if told := inspectStopped(t, b.dir); told.Applied != b.was.LastIndex || len(told.Members) != 1 {
				t.Errorf("recovered: %+v, it had %+v", told, b.was)
			}
			b.serve(t)
		}},
}

// TestT4CrashedVerbs kills the program at the calls of verbs and of starts that
// need no other node: COUNT times at each of them with FAULTS. Each verb is a subtest,
// so that a run of an hour can be taken in parts.
func TestT4CrashedVerbs(t *testing.T) {
	t.Parallel()
	tracer := tracing(t)
	seed, random := newSeed(t)
	b := newVerbBench(t)
	some := verbs
	if !atLength {
		one := random.IntN(len(verbs))
		some = verbs[one : one+1]
	}
	for _, v := range some {
		t.Run(v.name, func(t *testing.T) {
			c := newCrashes(seed)
			b.crash(t, tracer, v, c, random)
			c.report(t)
		})
		if b.member != nil {
			b.member.Kill()
			b.member = nil
		}
		if t.Failed() {
			break
		}
	}
}

// aim is how to meet a site: at the n-th call of one thread. Only calls to path
// count, if there is one. Goroutines change threads, so the fewer calls count, the
// more often the aim is met.
type aim struct {
	site, call, path string
	nth              int
}

// crash kills a verb at each of its sites. After the first crash no site is aimed at more than three
// times as often as it is to be met, so that a rare one does not use up the run.
func (b *verbBench) crash(t *testing.T, tracer string, v verb, c *crashes, random *rand.Rand) {
	b.prepare(t, v)
	text, killed := b.run(t, tracer, v, nil)
	if killed || !strings.Contains(text, "exited with 0") {
		t.Fatalf("%s was to end well\n%s", v.name, text)
	}
	aims := aimsOf(text, b.dir)
	if len(aims) < 2 {
		t.Fatalf("%s changes nothing\n%s", v.name, text)
	}
	goal := rounds(1, 40)
	tries := map[string]int{}
	for atLength || c.aimed < 2 || c.total() == 0 {
		maxTries := 3 * goal
		if c.total() == 0 {
			maxTries += maxExtraRounds
		}
		aims = slices.DeleteFunc(aims, func(a aim) bool { return c.at[v.name+", "+a.site] >= goal || tries[a.site] >= maxTries })
		if len(aims) == 0 {
			return
		}
		a := aims[random.IntN(len(aims))]
		tries[a.site]++
		b.prepare(t, v)
		c.aimed++
		text, _ := b.run(t, tracer, v, &a)
		site, ok := siteOf(text, b.dir, a.call)
		if !ok {
			continue // another thread made the call, or it went elsewhere
		}
		c.happened(t, v.name+", "+site, func() { v.after(t, b) })
		if t.Failed() {
			t.Logf("trace:\n%s", text)
			return
		}
	}
}

// aimsOf lists what a trace shows, counted as the tracer counts: for each thread,
// and for each file whose name is the same in every run.
func aimsOf(text, dir string) (aims []aim) {
	var places []place
	seen := map[string]int{}
	for line := range strings.Lines(text) {
		found := callLine.FindStringSubmatch(line)
		if found == nil {
			continue
		}
		who := found[1] + found[2] + " " + found[3]
		seen[who]++
		for _, p := range placesOf(line, dir) {
			a := aim{site: p.name(places), call: p.call, nth: seen[who]}
			if !namedFile.MatchString(line) {
				seen[who+" "+p.file]++
				a.path, a.nth = filepath.Join(dir, p.file), seen[who+" "+p.file]
			}
			aims, places = append(aims, a), append(places, p)
		}
	}
	return aims
}

// prepare makes the directory as it was before the verb.
func (b *verbBench) prepare(t *testing.T, v verb) {
	t.Helper()
	check(t, os.RemoveAll(b.dir))
	b.was = offline.RecoveryCandidate{}
	if v.before != nil {
		v.before(t, b)
	}
	if v.from != nil {
		check(t, copyPrivately(b.dir, v.from(b)))
		b.was = inspectStopped(t, b.dir)
	}
}

// run runs a verb below a tracer, which kills it as told, and returns the trace.
// What serves and is not killed is killed when it is ready.
func (b *verbBench) run(t *testing.T, tracer string, v verb, a *aim) (text string, killed bool) {
	t.Helper()
	into := filepath.Join(filepath.Dir(b.dir), "trace")
	line := []string{"-f", "-y", "-s", "0", "-o", into, "-e", "trace=" + persistent}
	if a != nil {
		line = append(killAt(a.call, a.nth), "-o", into)
		if a.path != "" {
			line = append(line, "-P", a.path)
		}
	}
	// The command's process is the program's, and its output ends when the tracer has.
	line = append(line, "-D")
	ctx, cancel := context.WithTimeout(t.Context(), Patience)
	defer cancel()
	command := exec.CommandContext(ctx, tracer, append(append(line, Program(t)), v.arguments(b)...)...)
	command.Env = []string{"PATH=" + os.Getenv("PATH")}
	var out trace
	command.Stdout, command.Stderr = &out, &out
	check(t, command.Start())
	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()
	over := false
	Eventually(t, v.name+" ends or serves", func() bool {
		select {
		case <-ended:
			over = true
		default:
		}
		return over || v.serves && strings.Contains(out.String(), `"msg":"ready"`)
	})
	if !over {
		_ = command.Process.Signal(syscall.SIGTERM) // the tracer may have killed it just now
		<-ended
	}
	written, err := os.ReadFile(into)
	check(t, err)
	checkOutput(t, out.String())
	return string(written), over && strings.Contains(string(written), "killed by SIGKILL")
}

func (b *verbBench) start() []string {
	line := []string{"dev", "--data-dir", b.dir, "--http-addr", host + "240:4001", "--no-access-log"}
	if b.hasPort() {
		line = append(line, "--cluster-addr", host+"240:7001")
	}
	return line
}

// hasPort tells that the directory is that of a node with a cluster port.
func (b *verbBench) hasPort() bool {
	_, err := os.Stat(filepath.Join(b.dir, "secrets", "node.crt"))
	return err == nil
}

// serve starts the node of the directory by itself, writes, stops it and
// verifies its files.
func (b *verbBench) serve(t *testing.T) {
	t.Helper()
	n := &Node{ID: "crashed", Dir: b.dir, HTTP: host + "240:4001", t: t}
	if b.hasPort() {
		n.Port = host + "240:7001"
	}
	defer n.Kill()
	n.Start()
	must[struct{}](t, newClient(Patience), n, call{method: "POST", path: "/api/auth/register",
		body: fmt.Appendf(nil, `{"email":"someone@example.org","password":%q}`, password)})
	n.Stop()
	VerifyFiles(t, n)
	if told := inspectStopped(t, b.dir); told.LedgerEnd < b.was.LedgerEnd {
		t.Errorf("the ledger has %d entries, it had %d", told.LedgerEnd, b.was.LedgerEnd)
	}
}

// newVerbBench makes a sole node with something in it, a backup of it, and a node of
// a cluster of three.
func newVerbBench(t *testing.T) *verbBench {
	t.Helper()
	seed, _ := newSeed(t)
	lost := Prepare(t)
	b := &verbBench{dir: filepath.Join(lost.dir, "tried"), sole: filepath.Join(lost.dir, "sole"),
		lost: lost.Nodes[0].Dir, backup: filepath.Join(lost.dir, "backup")}
	c := newCluster(t)
	mustRun(t, "init", "--data-dir", filepath.Join(c.dir, "n1"))
	n := c.add(0, nil)
	n.Start()
	l := NewLoad(t, c, seed)
	l.Start(3, 0)
	l.AwaitProgress(100)
	l.Stop()
	l.Settle()
	mustRun(t, "backup", "create", "--data-dir", n.Dir, b.backup)
	b.entries = reportOf(t, mustRun(t, "backup", "verify", b.backup)).Entries
	n.Stop()
	check(t, copyPrivately(b.sole, n.Dir))
	return b
}

// restoreAgain restores once more, unless it was done. What was begun is nobody's:
// it never starts, and the same command completes it.
func (b *verbBench) restoreAgain(t *testing.T) {
	t.Helper()
	if _, err := os.Stat(filepath.Join(b.dir, "node.json")); err == nil {
		return
	}
	if _, err := os.Stat(filepath.Join(b.dir, "making")); err == nil {
		if code, out := Run(t, b.start()...); code != exit.ExitRefused {
			t.Errorf("a start: exit code %d\n%s", code, out)
		}
	}
	mustRun(t, "backup", "restore", "--take-over", "--data-dir", b.dir, b.backup)
}

// same checks that a directory holds what it held before.
func (b *verbBench) same(t *testing.T) {
	t.Helper()
	if told := inspectStopped(t, b.dir); told.Applied != b.was.Applied || told.Digest != b.was.Digest || told.LedgerEnd != b.was.LedgerEnd {
		t.Errorf("it holds %+v, it held %+v", told, b.was)
	}
}

// inspectStopped is what a stopped node says of itself.
func inspectStopped(t testing.TB, dir string) (s offline.RecoveryCandidate) {
	t.Helper()
	check(t, json.Unmarshal([]byte(mustRun(t, "recover", "--inspect", "--data-dir", dir)), &s))
	return s
}
