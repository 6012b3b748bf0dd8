//go:build linux

package release

import (
	"errors"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/node/tools/rig"
)

func TestASiteHasSortedRuns(t *testing.T) {
	t.Parallel()
	eachFixture(t, siteDataFixture, func(t *testing.T, path string) {
		file, err := bbolt.Open(filepath.Join(unpack(t, path), "state.db"), 0o600, &bbolt.Options{ReadOnly: true})
		check(t, err)
		err = file.View(func(tx *bbolt.Tx) error {
			runs := tx.Bucket([]byte("store.runs"))
			if runs == nil || runs.Stats().KeyN == 0 {
				return errors.New("the state has no sorted runs, so no test reads those of this release")
			}
			return nil
		})
		check(t, errors.Join(err, file.Close()))
	})
}

func TestUnfinishedWorkGoesOnAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	eachFixture(t, siteDataFixture, func(t *testing.T, path string) {
		n := serveSite(t, filepath.Dir(path))
		n.aroundFinalizing(func() {
			n.expectSaid("payout_in_doubt", "alarm", "list")
			n.expectSaid(n.kept["APPROVAL"], "approval", "list")
		})
		n.approveAsStaff()
		n.openBackupWithRecoveryFolder()
		n.settleDoubtedPayout()
		n.stop()
		n.program.run("verify", "--data-dir", n.dir)
	})
}

func skipUnlessOperatorsCanLogIn(t *testing.T) {
	_, err := program{t: t}.loggedIn(1).try("version")
	if err != nil {
		t.Skip("only root can log in as two operators")
	}
}

// importAsTwo imports a statement at a site. Its release let one operator do so despite dual control, which version 7 does not.
func (p program) importAsTwo(ledger, path string) {
	p.t.Helper()
	skipUnlessOperatorsCanLogIn(p.t)
	command := []string{"payment", "import", "--ledger", ledger, path}
	_, said := p.loggedIn(1).refusal(command...)
	p.loggedIn(2).run("approval", "approve", approvalID.FindString(said))
	p.loggedIn(1).run(command...)
}

var approvalID = regexp.MustCompile(`apr_\w+`)

func TestASecondOperatorApprovesAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	skipUnlessOperatorsCanLogIn(t)
	eachFixture(t, siteDataFixture, func(t *testing.T, path string) {
		n := serveSite(t, filepath.Dir(path))
		n.finalize()
		n.program.loggedIn(1).refusal("approval", "approve", n.kept["APPROVAL"])
		n.program.loggedIn(2).run("approval", "approve", n.kept["APPROVAL"])
		n.expectSaid("777", "settings", "get", "QPAYNET_FEE_PPM")
	})
}

// said returns what a command prints, whatever its exit code.
func (n *boundNode) said(arguments ...string) string {
	out, _ := n.program.try(arguments...)
	return string(out)
}

func (n *boundNode) expectSaid(want string, arguments ...string) {
	n.t.Helper()
	got := n.said(arguments...)
	if !strings.Contains(got, want) {
		n.t.Errorf("coffer %v lacks %q:\n%s", arguments, want, got)
	}
}

// expectRefused makes a call by which an author would approve their own request.
func (n *boundNode) expectRefused(c call) {
	n.t.Helper()
	status, body, _ := n.try(c)
	if status != http.StatusForbidden && status != http.StatusConflict {
		n.t.Errorf("%s by its author answers %d: %s", c.Request, status, body)
	}
}

// approveAsStaff lets a second person carry out each request that is not an operator's.
func (n *boundNode) approveAsStaff() {
	limit := call{Request: "POST /api/v1/admin/qash/entries/$LIMIT/decision", Header: qashStaff("ana"), Body: `{"approve":true}`}
	n.expectRefused(limit)
	limit.Header = qashStaff("ben")
	n.compare([]exchange{{call: limit, Answer: answer{"data.entry.status": "APPROVED"}}})

	n.expectRefused(n.resolutionBy("olga"))
	n.compare([]exchange{{call: n.resolutionBy("otto"), Answer: answer{"status": "resolved"}}})

	credit := call{Request: "POST /be/api/v1/bank-entries/$CREDIT/decision", Body: `{"status":"APPROVED"}`}
	credit.Header = n.enterVaultsPay("operator", vaultsPaySecret)
	n.expectRefused(credit)
	credit.Header = n.enterVaultsPay("$CLIENT", "$CLIENT_SECRET")
	// The first credential has issued the second one, so since version 7 they count as one, and staff must decide.
	if status, body, _ := n.try(credit); status != http.StatusConflict || member(n.t, body, "type") != "SECOND_PERSON_REQUIRED" {
		n.t.Errorf("the second credential's approval answers %d: %s", status, body)
	}

	n.expect("/accounts/customers:blocked", answer{"balance": "10090"})
	n.enterConsole("abe")
	n.press("/console/waiting", "(Approve|Book)")
	n.expect("/accounts/customers:blocked", answer{"balance": "10790"})
}

// settleDoubtedPayout lets the bank pay what it had called a duplicate.
func (n *boundNode) settleDoubtedPayout() {
	statement := n.boundStatement(":28C:2", ":60F:C251201EUR300,00",
		":61:251202D5,00NTRFNONREF//OUT-1", ":86:EREF+$PAYOUT",
		":62F:C251202EUR295,00")
	n.program.importAsTwo("rent", tempFile(n.t, "bank.sta", statement))
	n.expect("/payouts/po_$PAYOUT", answer{"status": "settled"})
	n.expect("/accounts/customers:ann", answer{"balance": "9500", "held": "0"})
	rig.Eventually(n.t, "the doubt ends", func() bool { return !strings.Contains(n.said("alarm", "list"), "payout_in_doubt") })
}

func (n *boundNode) openBackupWithRecoveryFolder() {
	backup := filepath.Join(n.t.TempDir(), "backup")
	n.program.run("backup", "create", backup)
	recovery := filepath.Join(filepath.Dir(n.dir), "site", "recovery", "environment")
	program{t: n.t}.run("backup", "verify", backup, "--config", recovery)
}
