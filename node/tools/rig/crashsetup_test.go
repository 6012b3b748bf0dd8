//go:build linux

package rig

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"coffer/node/tools/testenv"
)

// setupBench is a directory in which the steps of a setup are killed and run again.
type setupBench struct {
	t           *testing.T
	tracer, dir string
	nth         int // the sync at which each step is killed
	wasKilled   bool
}

func (b *setupBench) command(ctx context.Context, program string, arguments ...string) (*exec.Cmd, *trace) {
	command := exec.CommandContext(ctx, program, arguments...)
	command.Dir = b.dir
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "COFFER_PROBATION=100ms", "COFFER_BACKUP_DIR=", "GOMAXPROCS=1"}
	out := &trace{}
	command.Stdout, command.Stderr = out, out
	return command, out
}

// kill runs a step until its n-th sync. One that serves is killed at the latest when it is ready.
func (b *setupBench) kill(step ...string) {
	line := append(killAt("fsync", b.nth), "-D", "-o", os.DevNull, Program(b.t))
	command, out := b.command(b.t.Context(), b.tracer, append(line, step...)...)
	check(b.t, command.Start())
	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()
	Eventually(b.t, step[0]+" ends or serves", func() bool { return len(ended) > 0 || strings.Contains(out.String(), `"msg":"waiting for peers"`) })
	hasEnded := len(ended) > 0
	_ = command.Process.Kill() // It may have ended.
	err := <-ended
	status, _ := command.ProcessState.Sys().(syscall.WaitStatus)
	if err != nil && !status.Signaled() {
		b.t.Fatalf("%v: %v\n%s", step, err, out)
	}
	b.wasKilled = b.wasKilled || hasEnded && status.Signaled()
}

func (b *setupBench) run(step ...string) (string, error) {
	command, out := b.command(b.t.Context(), Program(b.t), step...)
	err := command.Run()
	return out.String(), err
}

func (b *setupBench) serve(step ...string) *trace {
	command, out := b.command(b.t.Context(), Program(b.t), step...)
	check(b.t, command.Start())
	b.t.Cleanup(func() { _ = command.Wait() }) // The end of the test kills it.
	return out
}

func stepOn(node, verb string) []string {
	return []string{verb, "--config", "site/" + node + "/environment", "--data-dir", node}
}

// setUp kills each step once, and then runs it again as an operator would.
func (b *setupBench) setUp() {
	check(b.t, os.Mkdir(filepath.Join(b.dir, "store"), 0o700))
	port := testenv.Ports(b.t, 6)
	setup := []string{"setup", "site", "--api-port", fmt.Sprint(port + 3), "--offsite", "file://" + filepath.Join(b.dir, "store")}
	for i, node := range []string{"a", "b", "c"} {
		setup = append(setup, "--node", fmt.Sprintf("%s=127.0.0.1:%d", node, port+i))
	}
	b.kill(setup...)
	out, err := b.run(setup...)
	if err != nil && !strings.Contains(out, "already holds the configuration bundles") {
		b.t.Fatalf("setup once more: %v\n%s", err, out)
	}
	b.kill(stepOn("a", "init")...)
	out, err = b.run(stepOn("a", "init")...)
	if err != nil {
		b.t.Fatalf("init once more: %v\n%s", err, out)
	}
	logs := map[string]*trace{}
	for _, node := range []string{"a", "b", "c"} {
		b.kill(stepOn(node, "serve")...)
		logs[node] = b.serve(stepOn(node, "serve")...)
	}
	isWell := within(Patience, func() bool {
		out, err = b.run(stepOn("c", "status")...)
		return err == nil
	})
	if !isWell || strings.Count(out, " voter ") != 2 {
		b.t.Errorf("%v:\n%s\na: %s\nb: %s\nc: %s", err, out, logs["a"], logs["b"], logs["c"])
	}
}

// TestT4CrashedSetup kills setup, init and the first start of each node at the same sync. With FAULTS it goes through all syncs.
func TestT4CrashedSetup(t *testing.T) {
	t.Parallel()
	tracer := tracing(t)
	_, random := newSeed(t)
	const syncsOfAJoin = 14
	first := 1
	if !atLength {
		first += random.IntN(syncsOfAJoin)
	}
	for nth, goesOn := first, true; goesOn; nth++ {
		passed := t.Run(fmt.Sprint("sync ", nth), func(t *testing.T) {
			b := &setupBench{t: t, tracer: tracer, dir: t.TempDir(), nth: nth}
			b.setUp()
			goesOn = atLength && (b.wasKilled || nth < syncsOfAJoin)
		})
		goesOn = goesOn && passed
	}
}
