//go:build linux

package release

import (
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"coffer/node/tools/rig"
)

// offsiteFixture is the store that the stopped directory has shipped to. Its base is older than most
// recorded writes, so those are only in its segments. Releases before 38a5aa41 have none.
const offsiteFixture = "offsite.tar.gz"

func TestATakeOverFromAnOffsiteStoreHasEverything(t *testing.T) {
	t.Parallel()
	eachFixture(t, offsiteFixture, func(t *testing.T, path string) {
		folder := filepath.Dir(path)
		dir := filepath.Join(shortDir(t), "restored")
		// The archive begins empty, so its files must come from the store too.
		p := programFor(t, folder).with("COFFER_ARCHIVE_DIR=" + shortDir(t))
		p.run("backup", "restore", "file://"+unpack(t, path), "--data-dir", dir, "--take-over")
		p.serveRestoredAndCompare(folder, dir)
	})
}

func TestACompleteMoveLeavesFinalizingToTheOperator(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(releases, "6d008242")
	store := "file://" + unpack(t, filepath.Join(folder, offsiteFixture))
	p := programFor(t, folder)
	old := p.startUnserved(unpack(t, filepath.Join(folder, "stopped.tar.gz")), "--offsite", store)
	dir := filepath.Join(shortDir(t), "moved")
	report, said := p.tell("backup", "restore", store, "--data-dir", dir, "--take-over")
	if member(t, report, "complete") != "true" || !strings.Contains(said, finalizeCommand) {
		t.Fatalf("the move reports %s, and says:\n%s", report, said)
	}
	old.stop()
	p.serveAndCompare(folder, dir)
}

func TestAnUpgradedNodeGoesOnWithItsOffsiteStore(t *testing.T) {
	t.Parallel()
	eachFixture(t, offsiteFixture, func(t *testing.T, path string) {
		folder := filepath.Dir(path)
		store := "file://" + unpack(t, path)
		dir := unpack(t, filepath.Join(folder, "stopped.tar.gz"))
		p := programFor(t, folder)
		s := p.serveRelease(folder, dir, "--offsite", store)
		p.finalize(s, dir)
		s.kept["KEY"] = strings.TrimSpace(string(p.run("ledger", "create", "shop", "--data-dir", dir)))
		_, header := s.send(call{Request: "POST /ledger/v1/accounts", Header: bearer("KEY"), Body: `{"name":"bank","type":"asset","currency":"EUR"}`})
		written := header.Get("Coffer-Index")
		rig.Eventually(t, "the store has entry "+written+" in the release's range", func() bool {
			status := p.run("backup", "status", store, "--json")
			return indexOf(t, member(t, status, "ranges.0.to")) >= indexOf(t, written)
		})
		s.stop()

		report := p.run("backup", "verify", store)
		if member(t, report, "verified") != "true" || indexOf(t, member(t, report, "at")) < indexOf(t, written) {
			t.Errorf("the store does not restore entry %s: %s", written, report)
		}
	})
}

// indexOf returns the index of a point such as 1:812.
func indexOf(t *testing.T, point string) uint64 {
	_, text, _ := strings.Cut(point, ":")
	index, err := strconv.ParseUint(text, 10, 64)
	check(t, err)
	return index
}
