//go:build linux

package release

import (
	"encoding/binary"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/node/exit"
	"coffer/node/offline"
)

// refusal runs a command that must fail, and returns its exit code and all that it printed.
func (p program) refusal(arguments ...string) (code int, text string) {
	p.t.Helper()
	_, err := p.try(arguments...)
	exit, exited := errors.AsType[*exec.ExitError](err)
	if !exited {
		p.t.Fatalf("coffer %v: %v", arguments, err)
	}
	return exit.ExitCode(), err.Error()
}

// stoppedNode unpacks the stopped directory of b52b99c, and lets commands find it.
func stoppedNode(t *testing.T) (p program, dir string) {
	folder := filepath.Join(releases, "b52b99c")
	dir = unpack(t, filepath.Join(folder, "stopped.tar.gz"))
	return programFor(t, folder).with("COFFER_DATA_DIR=" + dir), dir
}

func TestServeLeavesFinalizingToTheOperator(t *testing.T) {
	t.Parallel()
	p, dir := stoppedNode(t)
	s := p.startUnserved(dir)
	// A sole node that logged a version which it cannot run would never start again.
	if code, text := p.refusal("cluster", "finalize-upgrade", strconv.Itoa(fsm.NewestVersion+1)); code != exit.ExitRefused || !strings.Contains(text, "Leave the number out") ||
		!strings.Contains(text, "member_too_old") {
		t.Errorf("an unknown version ends with %d: %s", code, text)
	}
	if code, text := p.refusal("cluster", "finalize-upgrade", "0"); code != exit.ExitUsage {
		t.Errorf("version 0 ends with %d: %s", code, text)
	}
	if status := string(p.run("cluster", "status")); !strings.Contains(status, "version 1 is in force") || !strings.Contains(status, finalizeCommand) {
		t.Errorf("the status does not remind the operator:\n%s", status)
	}
	for _, want := range []string{"is in force\n", "is in force already\n"} {
		if got := string(p.run("cluster", "finalize-upgrade")); !strings.HasSuffix(got, want) {
			t.Errorf("finalizing says %q, want %q", got, want)
		}
	}
	s.stop()
}

func TestTheVariableOfANewSettingTakesEffectBeforeTheNodeIsReady(t *testing.T) {
	t.Parallel()
	const name = "COFFER_TIMEZONE"
	p, dir := stoppedNode(t)
	s := p.with(name + "=Asia/Almaty").startUnserved(dir)
	if got := string(p.run("settings", "get", name)); strings.Contains(got, "Almaty") {
		t.Errorf("before finalizing, the setting is %s", got)
	}
	p.finalize(s, dir)
	if got := string(p.run("settings", "get", name)); !strings.Contains(got, "Almaty") {
		t.Errorf("after finalizing, the setting is %s", got)
	}
	s.stop()
}

func TestDevFinalizesByItself(t *testing.T) {
	t.Parallel()
	p, dir := stoppedNode(t)
	s := p.startUnserved(dir)
	p.run("settings", "set", "COFFER_MODE", "development") // These books began in development, and were then served.
	s.stop()
	s = p.with("AEVION_ENV=development").start("dev", dir)
	if got := string(p.run("cluster", "finalize-upgrade")); !strings.HasSuffix(got, "is in force already\n") {
		t.Errorf("finalizing says %q", got)
	}
	s.stop()
}

func TestDataOfALaterReleaseIsCalledTooNew(t *testing.T) {
	t.Parallel()
	p, dir := stoppedNode(t)
	file, err := bbolt.Open(filepath.Join(dir, "state.db"), 0o600, nil)
	check(t, err)
	check(t, errors.Join(file.Update(func(tx *bbolt.Tx) error {
		key, writer := []byte("writer"), append(binary.BigEndian.AppendUint32(nil, fsm.NewestVersion+1), "v9.0.0"...)
		_, err := tx.CreateBucket([]byte("later.table"))
		return errors.Join(err, tx.Bucket([]byte("store.meta")).Put(key, fsmtest.SealRow("store.meta", key, writer)))
	}), file.Close()))
	for _, command := range [][]string{{"serve", "--http-addr", "127.0.0.1:0"}, {"verify"}, {"check"}, {"compact"}, {"recover", "--inspect"}} {
		code, text := p.refusal(append(command, "--data-dir", dir)...)
		if code == offline.VerifyDamaged || !strings.Contains(text, "too new") || !strings.Contains(text, "v9.0.0") || strings.Contains(text, "damaged") {
			t.Errorf("%s: %s", command[0], text)
		}
	}
	p.run("upgrade")
}

func TestABackupOfALaterReleaseIsCalledTooNew(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(releases, "b52b99c")
	path := unpackBackup(t, folder)
	title, rest, _ := strings.Cut(string(read(t, path)), "1\n")
	check(t, os.WriteFile(path, []byte(title+"2\n"+rest), 0o600))
	if code, text := programFor(t, folder).refusal("backup", "verify", path); code != offline.VerifyUsage || !strings.Contains(text, "too new") {
		t.Errorf("it ends with %d: %s", code, text)
	}
}
