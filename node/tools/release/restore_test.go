//go:build linux

package release

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/node/pki"
	"coffer/node/tools/rig"
)

// weakestSettings are what an installation could have in release 0.6: the lowest guard level, and every switch off.
var weakestSettings = []string{
	"COFFER_GUARD_LEVEL=4", "COFFER_PAUSE_EXPORTS=0", "COFFER_CHECK_PAYOUTS=0", "COFFER_PAYOUTS_WITHOUT_ADDRESS=1",
	"COFFER_DUAL_CONTROL_STRICT=0", "COFFER_DUAL_CONTROL_KEYS=0", "COFFER_STRICT_SCOPES=0", "COFFER_STRICT_SCREENING=0",
	"COFFER_OIDC_TWO_FACTORS=0", "QASH_CHECK_ENTRIES=0", "VIRTUOZ_BRANCH_AFTER_RESTORE=0", "VIRTUOZ_REQUIRE_ACCOUNT_KEY=0",
}

// unpackWeakest is unpackBound for release 0.6 with weakestSettings and further ones. Today's command line does not know
// those names, so a node in this process logs the command that the release would have logged.
func unpackWeakest(t *testing.T, further ...string) *boundNode {
	n := unpackBound(t, filepath.Join(releases, "0c8e5bb7", boundFixture))
	running, stop := n.program.host(n.dir)
	defer stop()
	operator := fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: "root", From: "ann@bank"}}
	for _, setting := range slices.Concat(weakestSettings, further) {
		name, text, _ := strings.Cut(setting, "=")
		update := settings.Update{By: "root", Changes: []settings.Change{{Name: name, Text: text}}}
		_, err := settings.UpdateSettings.Submit(fsm.NewCaller(t.Context(), operator), running, update)
		check(t, err)
	}
	return n
}

// startRestored starts a node after a restore or a recovery. It must have finalized the upgrade before it became ready.
func (p program) startRestored(dir string, flags ...string) *server {
	p.t.Helper()
	s := p.start("serve", dir, flags...)
	if said := string(p.run("cluster", "finalize-upgrade", "--data-dir", dir)); !strings.HasSuffix(said, "is in force already\n") {
		p.t.Errorf("the restored node had not finalized its upgrade: %s", said)
	}
	return s
}

// backUpUnfinalized starts the node, and returns a backup in the version of its release.
func (n *boundNode) backUpUnfinalized() (path string) {
	n.runOn(n.program.launch("serve", n.dir))
	n.url = n.await(startedLine)
	path = filepath.Join(n.t.TempDir(), "backup")
	n.program.run("backup", "create", path)
	return path
}

// restoreFrom stops the node, and goes on with one that is restored from a backup. It returns what the restore has said.
func (n *boundNode) restoreFrom(backup string, serveFlags ...string) (said string) {
	n.stop()
	n.dir = filepath.Join(shortDir(n.t), "restored")
	n.program = boundProgram(n.t, n.folder, n.dir)
	report, said := n.program.tell("backup", "restore", backup, "--take-over")
	if version := member(n.t, report, "version"); version != strconv.Itoa(int(versionOf(n.t, n.folder))) {
		n.t.Fatalf("the backup has version %s", version)
	}
	n.runOn(n.program.startRestored(n.dir, serveFlags...))
	return said
}

// expectCancelledPayoutNotExported cancels the approved payout after a backup, restores that backup, and exports.
func (n *boundNode) expectCancelledPayoutNotExported() {
	backup := n.backUpUnfinalized()
	n.finalize()
	n.askLedger("POST", "/payouts/po_$PAYOUT_approved/cancel", "{}")
	said := n.restoreFrom(backup)
	if !strings.Contains(said, "finalizes the upgrade") {
		n.t.Errorf("the restore does not announce the upgrade: %s", said)
	}
	n.expect("/payouts/po_$PAYOUT_approved", answer{"status": "approved", "attention": "restored"})

	export := []string{"payment", "export", "--ledger", "rent", "--format", "pain.001"}
	if _, text := n.program.refusal(export...); !strings.Contains(text, "exports_paused") {
		n.t.Errorf("exports are not paused: %s", text)
	}
	n.program.run("payment", "resume", "--ledger", "rent", "--none-sent")
	later := strings.TrimPrefix(n.askLedger("POST", "/payouts", payoutOrder("after the restore", 1))["id"], "po_")
	batch := string(n.program.run(export...))
	if !strings.Contains(batch, later) || strings.Contains(batch, n.kept["PAYOUT_approved"]) {
		n.t.Errorf("the batch must have the new payout %s, and not the cancelled one:\n%s", later, batch)
	}
	rig.Eventually(n.t, "the operator is shown the payout", func() bool {
		return strings.Contains(n.said("payment", "waiting", "--ledger", "rent"), n.kept["PAYOUT_approved"])
	})
	n.stop()
	n.program.run("verify", "--data-dir", n.dir)
}

func TestAPayoutCancelledAfterABackupAtGuardLevel4IsNotExported(t *testing.T) {
	t.Parallel()
	unpackWeakest(t).expectCancelledPayoutNotExported()
}

func TestAPayoutCancelledAfterABackupOfAnyReleaseIsNotExported(t *testing.T) {
	t.Parallel()
	eachFixture(t, boundFixture, func(t *testing.T, path string) { unpackBound(t, path).expectCancelledPayoutNotExported() })
}

func TestARestoreFinalizesUnderDualControlAndWhileItWaitsForAStore(t *testing.T) {
	t.Parallel()
	n := unpackWeakest(t, "COFFER_DUAL_CONTROL=1")
	store := "file://" + shortDir(t)
	n.program.run("backup", "init", store)
	said := n.restoreFrom(n.backUpUnfinalized(), "--offsite", store, "--offsite-wait")
	if !strings.Contains(said, "These safety checks are then switched on: - ") {
		t.Errorf("the restore lists no safety checks: %s", said)
	}
	if log := string(read(t, n.output)); !strings.Contains(log, "the upgrade switches a safety check on") {
		t.Errorf("the log lists no safety checks:\n%s", log)
	}
	n.expect("/payouts/po_$PAYOUT_approved", answer{"attention": "restored"})
	n.expectSaid(fsm.ActsAlone, "alarm", "list")
	rig.Eventually(t, "the store has its first base, so that a write is confirmed", func() bool {
		status, _, _ := n.try(ledgerCall("POST", "/payouts", payoutOrder("after the restore", 1)))
		return status < http.StatusMultipleChoices
	})
	n.stop()
}

// The survivor's state lists itself and its lost peer with the old release, and either would keep an upgrade from being finalized.
func TestARecoveredNodeFinalizesByItself(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		dir := unpack(t, filepath.Join(folder, "survivor.tar.gz"))
		p := programFor(t, folder).with("COFFER_DATA_DIR=" + dir)
		cluster := member(t, p.run("recover", "--inspect"), "clusterId")
		if _, said := p.tell("recover", "--i-have-lost-quorum", "--cluster-id", cluster); !strings.Contains(said, "finalizes the upgrade") {
			t.Errorf("the recovery does not announce the upgrade: %s", said)
		}
		for _, name := range []string{pki.AuthorityFile, pki.AuthorityKeyFile, pki.NodeKeyFile, pki.CertificateFile} {
			check(t, os.RemoveAll(filepath.Join(dir, pki.SecretFile(name)))) // They would expire one day.
		}
		p.startRestored(dir).stop()
		p.run("verify")
	})
}
