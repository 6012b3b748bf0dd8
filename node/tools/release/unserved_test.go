//go:build linux

package release

import (
	"bytes"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/node/exit"
	"coffer/node/tools/testenv"
)

const finalizeCommand = "coffer cluster finalize-upgrade"

var unservedLine = regexp.MustCompile(`"msg":"this node serves nothing yet: [^"]*` + finalizeCommand + `","url":"([^"]+)"`)

// isServed reports whether a node serves the data of a release before the upgrade is finalized.
func isServed(t *testing.T, folder string) bool { return versionOf(t, folder) >= fsm.OldestServed }

// startUnserved runs coffer serve on data that it does not serve, and waits until the node has said so.
func (p program) startUnserved(dir string, flags ...string) *server {
	p.t.Helper()
	s := p.launch("serve", dir, flags...)
	s.url = s.await(unservedLine)
	return s
}

// serveRelease returns a ready node on the data of a release. If that needs finalizing, it first checks that nothing is served.
func (p program) serveRelease(folder, dir string, flags ...string) *server {
	p.t.Helper()
	if isServed(p.t, folder) {
		return p.start("serve", dir, flags...)
	}
	s := p.startUnserved(dir, flags...)
	s.expectNothingServed()
	p.finalize(s, dir)
	return s
}

// finalize finalizes the upgrade unless that is done, and waits until the node is ready.
func (p program) finalize(s *server, dir string) {
	p.t.Helper()
	p.run("cluster", "finalize-upgrade", "--data-dir", dir)
	s.await(readyLine)
}

func (s *server) expectNothingServed() {
	s.t.Helper()
	for _, request := range []string{"GET /readyz", "GET /readyz?role=stale-read", "GET /", "GET /console", "GET /ledger/v1/accounts", "POST /api/auth/login"} {
		status, body, _ := s.try(call{Request: request})
		if status != http.StatusServiceUnavailable || !bytes.Contains(body, []byte("on every node")) || !bytes.Contains(body, []byte(finalizeCommand)) {
			s.t.Errorf("before finalizing, %s answers %d: %s", request, status, body)
		}
	}
	s.send(call{Request: "GET /livez"})
}

func TestOnOldDataAnOperatorCanOnlyPrepareTheUpgrade(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(releases, "6d008242")
	dir := unpack(t, filepath.Join(folder, boundFixture))
	p := boundProgram(t, folder, dir)
	before := p.run("recover", "--inspect")
	s := p.startUnserved(dir)
	for _, command := range [][]string{
		{"ledger", "list"}, {"ledger", "create", "shop"}, {"audit", "seal"}, {"user", "list"},
		{"payment", "export", "--ledger", "rent", "--format", "pain.001"},
	} {
		if code, text := p.refusal(command...); code != exit.ExitRefused || !strings.Contains(text, finalizeCommand) {
			t.Errorf("coffer %v ends with %d: %s", command, code, text)
		}
	}
	if _, text := p.refusal("status"); !strings.Contains(text, "finalize-upgrade") {
		t.Errorf("the status does not name the next step: %s", text)
	}
	p.run("cluster", "members")
	p.run("approval", "list")
	p.run("settings", "set", "QPAYNET_FEE_PPM", "777")
	backup := filepath.Join(t.TempDir(), "backup")
	p.run("backup", "create", backup)
	if version := member(t, p.run("backup", "verify", backup), "version"); version != "5" {
		t.Errorf("the backup has version %s, so its own release could not restore it", version)
	}
	s.stop()
	if said := unservedLine.FindAll(read(t, s.output), -1); len(said) != 1 {
		t.Errorf("the log says %d times that nothing is served", len(said))
	}

	// The ledger has a sanctions list, so the daily round of screening is due, and would extend the hash chain.
	if got, want := member(t, p.run("recover", "--inspect"), "ledgerEntries"), member(t, before, "ledgerEntries"); got != want {
		t.Errorf("the hash chain has grown from %s to %s entries", want, got)
	}
	s = p.startUnserved(dir)
	p.finalize(s, dir)
	p.run("ledger", "create", "shop")
	s.stop()
}

func TestEveryNodeServesOnceOneOfThemHasFinalized(t *testing.T) {
	t.Parallel()
	n := unpackBound(t, filepath.Join(releases, "6d008242", boundFixture))
	address, joinersAddress := testenv.Address(t), testenv.Address(t)
	n.program.run("init")
	n.runOn(n.program.startUnserved(n.dir, "--cluster-addr", address))

	dir := filepath.Join(shortDir(t), "joined")
	p := boundProgram(t, n.folder, dir)
	token := tempFile(t, "token", string(n.program.run("token", "create")))
	p.run("join", "--token-file", token, "--node-id", "b", "--peer", address, "--cluster-addr", joinersAddress)
	joined := p.startUnserved(dir, "--cluster-addr", joinersAddress)
	joined.kept = n.kept
	joined.expectNothingServed()

	n.program.run("cluster", "finalize-upgrade")
	for _, s := range []*server{joined, n.server} {
		s.expect("/payouts/po_$PAYOUT_submitted", answer{"status": "submitted"})
		s.await(readyLine)
		s.stop()
	}
}

func TestOnOldDataASecondOperatorApprovesASetting(t *testing.T) {
	t.Parallel()
	skipUnlessOperatorsCanLogIn(t)
	n := launchSite(t, filepath.Join(releases, "6d008242"))
	n.program.loggedIn(2).run("approval", "approve", n.kept["APPROVAL"])
	n.expectSaid("777", "settings", "get", "QPAYNET_FEE_PPM")
}
