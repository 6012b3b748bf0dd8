//go:build linux

package release

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A bank sends old statements again, also after an upgrade whose readers see more in them.
func TestStatementsThatAReleaseImportedCountOnce(t *testing.T) {
	t.Parallel()
	eachFixture(t, "statement-*", func(t *testing.T, path string) {
		folder := filepath.Dir(path)
		dir := unpack(t, filepath.Join(folder, "stopped.tar.gz"))
		p := programFor(t, folder).with("COFFER_DATA_DIR=" + dir)
		s := p.serveRelease(folder, dir)
		defer s.stop()
		books := func() string {
			waiting := p.run("payment", "waiting", "--tenant", "qash")
			return string(waiting) + string(p.run("books", "trial-balance", "--format", "csv"))
		}
		importAgain := func(when string) {
			before := books()
			if !strings.Contains(before, "Thank you") || !strings.Contains(before, "570.00") {
				t.Fatalf("%s the books lack the lines of the statements:\n%s", when, before)
			}
			p.run("payment", "import", "--tenant", "qash", path)
			if diff := cmp.Diff(before, books()); diff != "" {
				t.Errorf("%s a second import changes the books:\n%s", when, diff)
			}
		}
		if isServed(t, folder) {
			importAgain("before finalizing")
			p.finalize(s, dir)
		}
		importAgain("after finalizing")
	})
}

// Every release that has an archive in its fixture has single sign-on too.
func TestStaffOfSingleSignOnKeepNameAndRoles(t *testing.T) {
	t.Parallel()
	eachFixture(t, archiveFixture, func(t *testing.T, path string) {
		folder := filepath.Dir(path)
		dir := unpack(t, filepath.Join(folder, "stopped.tar.gz"))
		p := programFor(t, folder).with("COFFER_DATA_DIR=" + dir)
		s := p.serveRelease(folder, dir)
		defer s.stop()
		p.finalize(s, dir)
		for tenant, role := range map[string]string{"aevion": "qpaynet-admin", "virtuoz": "admin"} {
			users := string(p.run("user", "list", "--tenant", tenant))
			listed := false
			for line := range strings.Lines(users) {
				listed = listed || strings.Contains(line, "dana@example.org") && strings.Contains(line, "sso") && strings.Contains(line, role)
			}
			if !listed {
				t.Errorf("%s has no %s who came by single sign-on:\n%s", tenant, role, users)
			}
		}
	})
}
