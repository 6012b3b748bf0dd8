//go:build linux

package release

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/node/tools/rig"
)

// exchange is a call with what the release answered to it. The answer lacks the
// members that depend on the clock or on chance.
type exchange struct {
	call
	Answer answer `json:"answer"`
	// NotBefore is set for a call with an old token. A node refuses a token from its
	// future, so a machine whose clock is earlier leaves that call out.
	NotBefore time.Time `json:"notBefore,omitzero"`
}

// ask makes a call, and adds to its answer whether the node had remembered it.
func (s *server) ask(c call) answer {
	s.t.Helper()
	body, header := s.send(c)
	a := flatten(decode[any](s.t, body))
	a["Idempotent-Replayed"] = header.Get("Idempotent-Replayed")
	return a
}

// serveAndCompare starts coffer serve on a directory, repeats the calls that the
// release has answered, and verifies the directory afterwards. The calls read from
// all five APIs with old credentials, repeat an idempotency key, and make a new transfer.
func (p program) serveAndCompare(folder, dir string) {
	p.t.Helper()
	p.compareAndVerify(p.serveRelease(folder, dir), dir, answersOf(p.t, folder, true))
}

// serveRestoredAndCompare is serveAndCompare after a restore. Such a node signs no checkpoint until an operator begins a new origin.
func (p program) serveRestoredAndCompare(folder, dir string) {
	p.t.Helper()
	p.compareAndVerify(p.startRestored(dir), dir, answersOf(p.t, folder, false))
}

// compareAndVerify first waits for the work that an upgrade leaves to the background: new indexes, and the next checkpoint.
func (p program) compareAndVerify(s *server, dir string, answers []exchange) {
	p.t.Helper()
	rig.Eventually(p.t, "the new indexes are filled", func() bool {
		return !strings.Contains(string(p.run("cluster", "status", "--data-dir", dir)), "being built")
	})
	rig.Eventually(p.t, "COFFER_PUBLIC_CHAIN has taken effect", func() bool {
		status, _, _ := s.try(call{Request: "GET /api/veilnetx-ledger/chain/head"})
		return status != http.StatusForbidden
	})
	for _, e := range answers {
		if size, isSigned := e.Answer["checkpointSize"]; isSigned {
			rig.Eventually(p.t, "the checkpoint has the size "+size, func() bool { return s.ask(e.call)["checkpointSize"] == size })
		}
	}
	s.compare(answers)
	s.stop()
	p.run("verify", "--data-dir", dir)
}

// answersOf returns what a node must answer that serves the data of a release, and may sign checkpoints or not.
func answersOf(t *testing.T, folder string, signs bool) []exchange {
	answers := decode[[]exchange](t, read(t, filepath.Join(folder, "answers.json.gz")))
	if version := versionOf(t, folder); version >= 2 && version < 5 { // Their fixtures have an erased payment.
		expectErasureEntry(t, answers, signs)
	}
	return answers
}

// compare repeats calls, and fails for each member of their answers that is gone or changed.
func (s *server) compare(exchanges []exchange) {
	s.t.Helper()
	for _, e := range exchanges {
		if time.Now().Before(e.NotBefore) {
			s.t.Logf("%s is left out: the clock is before %s", e.Request, e.NotBefore)
			continue
		}
		for _, change := range e.Answer.changedIn(s.ask(e.call)) {
			s.t.Errorf("%s: %s", e.Request, change)
		}
	}
}

// eachWithData runs a parallel subtest for every release that TestRecord has recorded
// whole. Data of 8e3049b needs coffer upgrade, and has tests of its own.
func eachWithData(t *testing.T, test func(t *testing.T, folder string)) {
	t.Parallel()
	eachFixture(t, "reports.json.gz", func(t *testing.T, path string) { test(t, filepath.Dir(path)) })
}

func TestAStoppedDirectoryHasEverything(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		programFor(t, folder).serveAndCompare(folder, unpack(t, filepath.Join(folder, "stopped.tar.gz")))
	})
}

func TestAStateThatIsSalvagedWithoutItsLogVerifies(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		p := programFor(t, folder)
		dir := unpack(t, filepath.Join(folder, "stopped.tar.gz"))
		check(t, os.Remove(filepath.Join(dir, "raft.db")))
		backup := filepath.Join(t.TempDir(), "backup")
		p.run("backup", "salvage", backup, "--data-dir", dir)
		if report := p.run("backup", "verify", backup); member(t, report, "keyedHashesVerified") != "true" {
			t.Errorf("the copy is not verified: %s", report)
		}
	})
}

func TestAKilledDirectoryHasEverything(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		dir := unpack(t, filepath.Join(folder, "killed.tar.gz"))
		p := programFor(t, folder)
		state := p.run("recover", "--inspect", "--data-dir", dir)
		if member(t, state, "applied") == member(t, state, "lastIndex") {
			t.Fatalf("the log has no tail: %s", state)
		}
		p.serveAndCompare(folder, dir)
	})
}

// The command line also gives its reason here, by the one variable that no node reads.
func TestAFinalizedDirectoryHasEverything(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		dir := unpack(t, filepath.Join(folder, "stopped.tar.gz"))
		p := programFor(t, folder).with("COFFER_DATA_DIR="+dir, "COFFER_REASON=all-nodes-are-upgraded")
		s := p.serveRelease(folder, dir)
		p.finalize(s, dir)
		if record := p.run("audit", "list"); versionOf(t, folder) < fsm.NewestVersion && !finalized.Match(record) {
			t.Errorf("the record of operators has no upgrade with its reason:\n%s", record)
		}
		p.compareAndVerify(s, dir, answersOf(t, folder, true))
	})
}

// expectErasureEntry moves the chain's head in a release's answers by the one entry in which version 5 records earlier erasures.
func expectErasureEntry(t *testing.T, answers []exchange, signs bool) {
	for _, e := range answers {
		if !strings.HasPrefix(e.Request, "GET /api/veilnetx-ledger/chain/") {
			continue
		}
		for name, value := range e.Answer {
			if name == "checkpointSize" && !signs {
				continue
			}
			switch name {
			case "hash", "headHash", "rootHash":
				delete(e.Answer, name)
			case "height", "treeSize", "checkpointSize", "to":
				size, err := strconv.Atoi(value)
				check(t, err)
				e.Answer[name] = strconv.Itoa(size + 1)
			}
		}
	}
}

var finalized = regexp.MustCompile(`finalize_upgrade.*all-nodes-are-upgraded`)

// unpackBackup returns the path of a release's backup as the release wrote it.
func unpackBackup(t *testing.T, folder string) string {
	path := filepath.Join(t.TempDir(), "backup.coffer")
	check(t, os.WriteFile(path, read(t, filepath.Join(folder, "backup.coffer.gz")), 0o600))
	return path
}

func TestARestoredBackupHasEverything(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		dir := filepath.Join(shortDir(t), "restored")
		p := programFor(t, folder)
		p.run("backup", "restore", unpackBackup(t, folder), "--data-dir", dir, "--take-over")
		p.serveRestoredAndCompare(folder, dir)
	})
}

func TestACompactedDirectoryHasEverything(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		dir := unpack(t, filepath.Join(folder, "killed.tar.gz"))
		p := programFor(t, folder)
		p.run("compact", "--data-dir", dir)
		p.serveAndCompare(folder, dir)
	})
}

// reports runs the commands that read a release's files without a node. Each must
// exit with 0. It returns what they print, by a name for each run.
func reports(t *testing.T, folder string) map[string]answer {
	p, all := programFor(t, folder), map[string]answer{}
	report := func(name string, arguments ...string) []byte {
		out := p.run(arguments...)
		all[name] = flatten(decode[any](t, out))
		return out
	}
	for _, name := range []string{"stopped", "killed"} {
		dir := unpack(t, filepath.Join(folder, name+".tar.gz"))
		report("verify "+name, "verify", "--json", "--data-dir", dir)
		report("check "+name, "check", "--json", "--data-dir", dir)
		report("inspect "+name, "recover", "--inspect", "--data-dir", dir)
		p.run("compact", "--data-dir", dir)
		report("inspect compacted "+name, "recover", "--inspect", "--data-dir", dir)
	}

	survivor := unpack(t, filepath.Join(folder, "survivor.tar.gz"))
	cluster := member(t, report("inspect survivor", "recover", "--inspect", "--data-dir", survivor), "clusterId")
	report("recover", "recover", "--i-have-lost-quorum", "--cluster-id", cluster, "--data-dir", survivor)
	report("inspect recovered", "recover", "--inspect", "--data-dir", survivor)
	report("verify recovered", "verify", "--json", "--data-dir", survivor)

	report("backup verify", "backup", "verify", unpackBackup(t, folder))
	policy := filepath.Join(folder, "policy.txt")
	report("verify snapshot", "verify", "snapshot", "--json", "--policy", policy, unpack(t, filepath.Join(folder, "export.tar.gz")))
	report("verify receipt", "verify", "receipt", "--json", "--policy", policy, filepath.Join(folder, "receipt.tlog-proof"))
	return all
}

var uncoveredTable = regexp.MustCompile(`^(.*notCovered\.\d+\.tables\.)(\d+|#)$`)

// withTablesByName makes sets of the lists of tables that a verification does not cover, because each version adds tables to them.
func (a answer) withTablesByName() answer {
	byName := answer{}
	for path, value := range a {
		parts := uncoveredTable.FindStringSubmatch(path)
		if parts == nil {
			byName[path] = value
		} else if parts[2] != "#" {
			byName[parts[1]+value] = "listed"
		}
	}
	return byName
}

func TestOfflineCommandsReportWhatTheReleaseReported(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		today := reports(t, folder)
		for name, released := range decode[map[string]answer](t, read(t, filepath.Join(folder, "reports.json.gz"))) {
			for _, change := range released.withTablesByName().withoutWording().changedIn(today[name].withTablesByName().withoutWording()) {
				t.Errorf("%s: %s", name, change)
			}
		}
	})
}
