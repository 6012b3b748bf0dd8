//go:build linux

package rig

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// nobody is the user as whom root runs the machines.
const nobody = 65534

// runMachines runs testdata/machines/three.sh without privileges, after a script has prepared its directory.
// The namespaces have no way out, and all their processes end with them.
func runMachines(t *testing.T, prepare string, variables ...string) {
	t.Helper()
	dir, err := os.MkdirTemp("", "coffer-machines-") // No other user can enter that of the test.
	check(t, err)
	t.Cleanup(func() { check(t, os.RemoveAll(dir)) })
	script, err := filepath.Abs("../../../testdata/machines/three.sh")
	check(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	environment := append([]string{"PATH=" + os.Getenv("PATH") + ":/usr/sbin:/sbin", "HOME=" + dir, "SCRIPT=" + script}, variables...)
	isRoot := os.Geteuid() == 0
	if isRoot {
		prepare += "; chown -R 65534:65534 ."
	}
	preparing := exec.CommandContext(ctx, "sh", "-ec", `cp "$SCRIPT" .; `+prepare)
	preparing.Dir, preparing.Env = dir, environment
	out, err := preparing.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	unshare := func(arguments ...string) (string, error) {
		command := exec.CommandContext(ctx, "unshare", append(strings.Fields("--user --map-root-user --net --mount --pid --fork --kill-child --mount-proc"), arguments...)...)
		command.Dir, command.Env = dir, environment
		if isRoot {
			command.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
		}
		out, err := command.CombinedOutput()
		return string(out), err
	}
	told, err := unshare("sh", "-ec", "command -v curl; ip link add one type veth peer name two; ip link add lan type bridge")
	if err != nil {
		t.Skipf("no network of namespaces can be made here: %v: %s", err, told)
	}
	told, err = unshare("sh", "three.sh")
	if err != nil || !strings.Contains(told, "== all holds") {
		t.Errorf("%v:\n%s", err, told)
	}
}

func TestThreeMachinesAreSetUpAndTakenOver(t *testing.T) {
	t.Parallel()
	runMachines(t, `cp "$PROGRAM" coffer`, "PROGRAM="+Program(t))
}
