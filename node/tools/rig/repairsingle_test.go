//go:build linux

package rig

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/store/osfile"
)

// single is a node without peers under coffer serve.
type single struct {
	*Node
	t    *testing.T
	load *Load
}

func newSingle(t *testing.T) *single {
	t.Parallel()
	c := newCluster(t)
	c.production = true
	c.setEnv("AUTH_JWT_SECRET=token-key-of-a-single-node-with-a-bad-disk", "VEILNETX_SALT=chain-salt-of-a-single-node-with-a-bad-disk",
		"COFFER_DATA_KEY=data-key-of-a-single-node-with-a-bad-disk", "COFFER_SANDBOX=1", "QPAYNET_STUB_DEPOSIT=1", "COFFER_PUBLIC_CHAIN=1")
	n := c.add(0, nil)
	n.Port = ""
	n.known = ""
	n.Start()
	seed, _ := newSeed(t)
	s := &single{Node: n, t: t, load: NewLoad(t, c, seed)}
	pay(s.load)
	return s
}

// command runs one that must succeed, with the node's secrets.
func (s *single) command(arguments ...string) {
	config := filepath.Join(s.t.TempDir(), "environment")
	check(s.t, os.WriteFile(config, []byte(strings.Join(append(s.env, "COFFER_DATA_DIR="+s.Dir), "\n")), 0o600))
	mustRun(s.t, append(arguments, "--config", config)...)
}

func (s *single) expectEnd(code int, words string, flags ...string) {
	s.t.Helper()
	before := hashFiles(s.t, s.Dir)
	s.Launch(flags...)
	got := s.Wait()
	if got != code || !strings.Contains(s.Log(), words) {
		s.t.Fatalf("it ends with %d, want %d and %q\n%s", got, code, words, s.Log())
	}
	after := hashFiles(s.t, s.Dir)
	if before[datadir.StateFile] != after[datadir.StateFile] || before[datadir.LogFile] != after[datadir.LogFile] {
		s.t.Error("a repair that is refused has changed the files")
	}
}

// expectRepair starts the node, whose further payments must continue all earlier ones.
func (s *single) expectRepair(source string, flags ...string) {
	s.t.Helper()
	s.Start(flags...)
	Eventually(s.t, "the alarm names "+source, func() bool {
		alarms, _ := s.Operator().Alarms(s.t.Context()) // It is asked again.
		return strings.Contains(fmt.Sprint(alarms), "repaired from "+source)
	})
	pay(s.load)
}

// shortenLog damages an entry that the state holds, so that the log no longer begins with entry 1.
func (s *single) shortenLog(flags ...string) {
	s.Stop()
	spoil(s.t, s.Node, datadir.LogFile, "/logs")
	s.Launch("--scrub-interval", "1s")
	s.Wait()
	s.expectRepair("its own state", flags...)
}

func (s *single) stopDamaged() {
	s.Stop()
	spoilState(s.t, s.Node)
}

func TestT28ASingleNodeReplaysItsLogTwiceADay(t *testing.T) {
	s := newSingle(t)
	for range 2 {
		s.stopDamaged()
		damaged := hashFiles(t, s.Dir)[datadir.StateFile]
		s.expectRepair("its log")
		s.Stop()
		if hashFiles(t, s.Dir)[datadir.StateFile+".damaged"] != damaged {
			t.Error("the damaged file is not kept")
		}
		s.Start()
	}
	s.stopDamaged()
	s.expectEnd(exit.ExitRefused, "third repair in a day")
	s.command("repair")
	s.expectRepair("its log")
}

func TestT28ARepairWithoutRoomDeletesNothing(t *testing.T) {
	s := newSingle(t)
	s.stopDamaged()
	free, err := osfile.Free(s.Dir)
	check(t, err)
	s.expectEnd(exit.ExitDiskFull, "the repair needs", "--disk-reserve", fmt.Sprint(free/2))
}

func TestT28ASingleNodeNamesTheBackupThatItNeeds(t *testing.T) {
	s := newSingle(t)
	s.shortenLog()
	backup := filepath.Join(t.TempDir(), "backup")
	s.command("backup", "create", backup)
	pay(s.load)
	s.stopDamaged()
	s.expectEnd(exit.ExitRefused, "coffer repair --from BACKUP --data-dir "+s.Dir)
	s.command("repair", "--from", backup)
	s.expectRepair("the backup " + backup)
}

func TestT28ASingleNodeUsesItsScheduledBackup(t *testing.T) {
	s := newSingle(t)
	flags := []string{"--backup-dir", t.TempDir()}
	s.shortenLog(flags...)
	Eventually(t, "a backup", func() bool { return strings.Contains(s.run.log.String(), "backup made and verified") })
	pay(s.load)
	s.stopDamaged()
	s.expectRepair("the backup", flags...)
}

func TestT28ASingleNodeUsesItsOffsiteStore(t *testing.T) {
	s := newSingle(t)
	flags := []string{"--offsite", "file://" + t.TempDir()}
	s.command("backup", "init", flags[1])
	s.shortenLog(flags...)
	Eventually(t, "a base", func() bool { return strings.Contains(s.run.log.String(), "base proven") })
	pay(s.load)
	s.Kill()
	check(t, os.Remove(s.File(datadir.StateFile)))
	s.expectRepair("the offsite store", flags...)
}

// restore puts a restored directory in the place of the stopped node's own.
func (s *single) restore(backup string, flags ...string) {
	check(s.t, os.RemoveAll(s.Dir))
	s.command(append([]string{"backup", "restore", backup}, flags...)...)
	s.Start()
}

func TestT28ASoundStateIsSalvagedWithoutItsLogAndRepairsTheRestoredNode(t *testing.T) {
	s := newSingle(t)
	s.Stop()
	check(t, os.Remove(s.File(datadir.LogFile)))
	backup := filepath.Join(t.TempDir(), "backup")
	s.command("backup", "salvage", backup)
	s.restore(backup, "--take-over")
	pay(s.load)
	s.stopDamaged()
	s.expectEnd(exit.ExitRefused, "that this node was restored from")
	s.command("repair", "--from", backup)
	s.expectRepair("the backup " + backup)
}

func TestT28ADamagedStateIsSalvagedOnlyForARehearsal(t *testing.T) {
	s := newSingle(t)
	s.stopDamaged()
	backup := filepath.Join(t.TempDir(), "backup")
	expect := func(code int, words string, arguments ...string) {
		t.Helper()
		got, said := Run(t, append(arguments, "--config", dataKeyConfig(t, s.env))...)
		if got != code || !strings.Contains(said, words) {
			t.Fatalf("%v ends with %d, want %d and %q\n%s", arguments, got, code, words, said)
		}
	}
	expect(offline.VerifyDamaged, "ledgerchain.entries", "backup", "salvage", backup, "--data-dir", s.Dir)
	expect(offline.VerifyDamaged, "salvaged copy", "backup", "verify", backup)
	expect(exit.ExitRefused, "only as a test restore, with --rehearsal", "backup", "restore", backup, "--take-over", "--data-dir", t.TempDir())
	s.restore(backup, "--rehearsal")
	expect(exit.ExitFailed, "salvaged copy", "status", "--data-dir", s.Dir)
	s.load.token = must[struct{ Token string }](t, s.load.client, s.Node, call{method: "POST", path: "/api/auth/login", // A rehearsal accepts no earlier token.
		body: fmt.Appendf(nil, `{"email":"customer%d@example.org","password":%q}`, s.load.Seed, password)}).Token
	if !s.load.read(t.Context(), randomOf(s.load.Seed), s.Node, s.load.client) {
		t.Errorf("the rehearsal shows no balance\n%s", s.Log())
	}

	// No further copy loses the mark.
	expect(exit.ExitRefused, "salvaged copy", "backup", "create", backup+"-2", "--data-dir", s.Dir)
	s.Stop()
	expect(offline.VerifyDamaged, "salvaged copy", "backup", "salvage", backup+"-3", "--data-dir", s.Dir)
}

func TestT28TheBackupOfACloneRepairsNothing(t *testing.T) {
	s := newSingle(t)
	s.Stop()
	original, backup := s.Dir+".original", filepath.Join(t.TempDir(), "backup")
	check(t, exec.Command("cp", "-a", s.Dir, original).Run())
	s.Start()
	must[struct{}](t, s.load.client, s.Node, s.load.deposit(0, 7, "only-at-the-clone"))
	s.command("backup", "create", backup)
	s.Stop()
	check(t, os.RemoveAll(s.Dir))
	check(t, os.Rename(original, s.Dir))
	s.Start()
	pay(s.load)
	s.stopDamaged()
	s.command("repair", "--from", backup)
	s.expectRepair("its log")
}
