//go:build linux

package rig

import (
	"bytes"
	"os"
	"os/exec"
	"slices"
	"testing"
)

// A recovery that replays the offsite store is killed at each of its syncs and renames in turn, and run again.
func TestT4CrashedRecoveryFromTheStore(t *testing.T) {
	needsTime(t)
	t.Parallel()
	tracer := tracing(t)
	_, _, c := leaveBehind(t, true)
	shell := func(script string) {
		command := exec.Command("sh", "-ec", script)
		command.Dir = c.dir
		check(t, command.Run())
	}
	shell("mkdir before; cp -a store machine-c before")
	for _, call := range []string{"fsync", "fdatasync", "/^rename"} {
		for nth := 1; ; nth++ {
			shell("rm -r store machine-c; cp -a before/* .")
			traced := c.command(c.recovering()...)
			traced.Path = tracer
			traced.Args = slices.Concat([]string{tracer}, killAt(call, nth), []string{"-e", "trace=" + call, "-o", os.DevNull}, traced.Args)
			traced.Env = append(traced.Env, "GOMAXPROCS=1")
			out, err := traced.CombinedOutput()
			if err == nil && nth > 1 {
				t.Logf("killed at %d calls of %s", nth-1, call)
				break
			}
			if traced.ProcessState.Exited() {
				t.Fatalf("it was not killed at %s %d: %v\n%s", call, nth, err, out)
			}
			out, err = c.command(c.recovering()...).CombinedOutput()
			if err != nil && !bytes.Contains(out, []byte("just start it")) {
				t.Fatalf("after a kill at %s %d: %v\n%s", call, nth, err, out)
			}
			c.launch()
			c.checkBalance()
			c.stop()
			c.must("verify")
		}
	}
}
