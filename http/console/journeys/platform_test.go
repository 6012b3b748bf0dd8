package journeys_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
	"coffer/node"
	"coffer/node/envelope"
	"coffer/node/offline"
)

func operatorSets(b *pagetest.Bank, name, value string) {
	b.T.Helper()
	if _, err := b.Operator.Change(b.T.Context(), name, &value); err != nil {
		b.T.Fatal(err)
	}
}

func TestAnAuditorVerifiesAndReadsTheRecord(t *testing.T) {
	b := pagetest.Open(t, "AEVION_CHAIN_VERIFY_INTERVAL", "0")
	dana := b.Hires("dana", identity.Auditor)
	b.Wallet(dana, 100)
	operatorSets(b, "COFFER_HOST_QASH", pagetest.Hostile)
	_, recipient := backupKey(t)
	b.Enters(dana).Get("/console/ledger").Presses("Download the full backup", "reason", "Year end "+pagetest.Hostile, "recipient", recipient)

	r := pagetest.NewReader(t)
	r.Open(b.URL + "/console/ledger")
	r.SignsIn(dana)
	r.Reads("The history is not verified yet")
	r.Presses("Verify now")
	r.Reads("The history is intact", "No fault in", "Signed root", "No witness is configured")
	r.Looks("ledger")
	r.Presses("Cluster")
	r.Reads("The only node is healthy", "Writes per second", "Last completed backup")
	r.Looks("cluster")
	r.Presses("Settings")
	r.Reads("use their defaults", pagetest.Hostile)
	r.Looks("settings")
	r.Presses("COFFER_HOST_QASH")
	r.Reads("coffer settings set COFFER_HOST_QASH", pagetest.Hostile)
	r.Looks("setting")
	r.Presses("Audit log")
	r.Reads("no fault up to entry", "role auditor", "Year end "+pagetest.Hostile)
	r.Looks("record")
	r.Writes("Words or ids", "DANA "+pagetest.Hostile)
	r.Presses("Show")
	r.Reads("2 actions with “DANA " + pagetest.Hostile)
}

func backupKey(t *testing.T) (secret, recipient string) {
	t.Helper()
	secret, recipient, err := envelope.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	return secret, recipient
}

func TestADownloadedBackupVerifiesAndIsOnTheRecord(t *testing.T) {
	b := pagetest.Open(t)
	dana := b.Hires("dana", identity.Auditor)
	b.Wallet(dana, 100)
	c := b.Enters(dana)
	ledger := c.Get("/console/ledger")
	if refused := ledger.Presses("Download the full backup", "recipient", "nobody").Reads("No backup was made", "invalid_recipient"); refused.Header.Get("Content-Disposition") != "" {
		t.Error("a refusal is saved as a backup")
	}
	ledger.Presses("Download the full backup", "reason", "Year end", "recipient", " ").Reads("No backup was made", "invalid_recipient")
	c.Get("/console/cluster").Reads("not completed a backup file", "makes no scheduled backups").Lacks("Step 1")

	secret, recipient := backupKey(t)
	file := filepath.Join(t.TempDir(), "backup")
	if err := os.WriteFile(file, []byte(ledger.Presses("Download the full backup", "reason", "Year end", "recipient", recipient).Body), 0o600); err != nil {
		t.Fatal(err)
	}
	report, err := offline.VerifyBackup(t.Context(), file, envelope.Keys{Secrets: []string{secret}}, offline.Verification{}, nil)
	if err != nil || report.Entries == 0 || !report.Encrypted || report.DataKey != "" {
		t.Fatalf("the backup has %d entries: %v", report.Entries, err)
	}
	c.Get("/console/record?q="+report.SHA256).Reads("1 action with", "Year end", dana.ID)
}

func TestTheClusterPageTellsOfScheduledBackups(t *testing.T) {
	b := pagetest.Open(t, pagetest.Secrets()...)
	saule, backup := b.Hires("saule", identity.OnCall), b.BacksUp()
	for dir, says := range map[string]string{t.TempDir(): " kept. Newest: ", filepath.Join(t.TempDir(), "missing"): "The scheduled backup has failed"} {
		c := b.Restored(backup, func(c *node.Config) { c.Backups = node.BackupPlan{Dir: dir, Every: 24 * time.Hour, Keep: 1} }).Enters(saule)
		for end := time.Now().Add(time.Minute); time.Now().Before(end) && !strings.Contains(c.Get("/console/cluster").Body, says); {
			time.Sleep(50 * time.Millisecond)
		}
		c.Get("/console/cluster").Reads(says)
	}
}

func TestPlatformPagesKeepToRoles(t *testing.T) {
	b := pagetest.Open(t)
	ann, timur := b.Joins("ann"), b.Hires("timur", identity.MoneyAdmin)
	wallet := b.Wallet(ann, 100)
	b.Send(http.MethodPost, timur, "/api/qpaynet/admin/wallets/"+wallet+"/freeze", map[string]string{"reason": pagetest.Hostile})
	operatorSets(b, "QPAYNET_RATE_TIERS", ann.Email+":5")
	operatorSets(b, "QPAYNET_ALERT_URL", "https://chat.example.org/its-credential")
	admin, onCall, auditor := b.Enters(timur), b.Enters(b.Hires("saule", identity.OnCall)), b.Enters(b.Hires("dana", identity.Auditor))

	for c, requests := range map[*pagetest.Client][]string{
		admin:   {"GET cluster", "GET settings", "GET ledger", "POST backup", "POST cluster"},
		onCall:  {"GET ledger", "POST ledger", "POST backup"},
		auditor: {"POST cluster"},
	} {
		for _, request := range requests {
			method, path, _ := strings.Cut(request, " ")
			c.Do(method, "/console/"+path, nil).Reads("You do not have a role that can open this page")
		}
	}
	for _, path := range []string{"/console/settings", "/console/record"} {
		onCall.Get(path).Reads("chat.example.org", "1 address").Lacks("its-credential", ann.Email, timur.ID)
	}
	onCall.Get("/console/record?q=its-credential").Reads("0 actions")
	onCall.Get("/console/record?of=administrators").Reads("There is no such page")
	admin.Get("/console/record?of=operators").Reads("There is no such page")
	admin.Get("/console/record").Reads("1 action by staff", "timur froze ann’s wallet", pagetest.Hostile)
	auditor.Get("/console/settings").Reads(ann.Email)
	auditor.Get("/console/record").Reads(timur.ID)

	for i := range 51 {
		operatorSets(b, "QASH_FX_LIMIT", strconv.Itoa(100+i))
	}
	onCall.Get("/console/record?q=fx_limit").Reads("50 actions", "to 150", "to 101").Follows("Older").Reads("1 action by", "to 100").Lacks("Older")
	onCall.Get("/console/settings/QASH_FX_LIMIT").Reads("149 150", "Older changes")
}
