package node

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/wallet/limits"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/node/pki"
	"coffer/snapshot/audit"
	"coffer/store"
	"coffer/store/storetest"
)

// legacyEntries is the length of the chain in the files of dev and of serve.
var legacyEntries = map[string]uint64{operator.Development: 271, operator.Production: 270}

func mustVerify(t *testing.T, dir string) *offline.VerifyReport {
	t.Helper()
	report, err := offline.Verify(t.Context(), offline.Verification{DataDir: dir})
	succeed(t, err)
	if report.Code() != offline.VerifyOK {
		t.Fatalf("verify: %+v", report.Checks)
	}
	return report
}

func wantRefusal(t *testing.T, err error, code int, words ...string) {
	t.Helper()
	if exit.CodeOf(err) != code {
		t.Fatalf("exit code %d, not %d: %v", exit.CodeOf(err), code, err)
	}
	for _, word := range words {
		if !strings.Contains(err.Error(), word) {
			t.Errorf("%q does not say %q", err, word)
		}
	}
	if !slices.Contains(words, "damaged") && strings.Contains(err.Error(), "damaged") {
		t.Errorf("sound data is called damaged: %v", err)
	}
}

func wantUnchanged(t *testing.T, dir string, before dirImage) {
	t.Helper()
	if !reflect.DeepEqual(treeOf(t, dir), before) {
		t.Error("the files have changed")
	}
}

// goOn compares a converted directory with what 8e3049b has answered, writes to it, and verifies it.
func (l *legacyNode) goOn(t *testing.T, dir string) {
	t.Helper()
	files := treeOf(t, dir)
	state := storetest.Searchable(append(files[datadir.StateFile].content, make([]byte, os.Getpagesize())...)) // The image lacks its last zeros.
	for _, text := range []string{
		"ann@example.org", "leo@example.org", "Archer", "Departed", "Evelyn", "900101300123", "Abay", "N0123456", "passport", "Blurred",
		"Holiday", "Lisbon", "Court order", "Harbour", "referrer", "Fixture Browser", "enc:v1:",
	} {
		if bytes.Contains(state, []byte(text)) || bytes.Contains(files[datadir.LogFile].content, []byte(text)) {
			t.Errorf("%q is stored in clear", text)
		}
	}
	h, c := l.start(t, dir)
	l.compare(t, h, c)
	if got := c.verifyChain(t); !got.Valid || got.Height != legacyEntries[l.mode] {
		t.Errorf("after all retries the chain is %+v", got)
	}

	token := must[struct{ Token string }](t, c, "POST", "/api/auth/login", "", `{"email":"bob@example.org","password":"bob-second-password"}`).Token
	before := c.balances(t, token)[l.Wallets["bob"]]
	transfer := fmt.Appendf(nil, `{"fromWalletId":%q,"toWalletId":%q,"amountKzt":2000}`, l.Wallets["bob"], l.Wallets["ann"])
	for range 2 {
		if r, err := c.do("POST", "/api/qpaynet/transfer", token, "new-1", transfer); err != nil || r.status != http.StatusOK {
			t.Fatalf("a new transfer: %d %s %v", r.status, r.body, err)
		}
	}
	if paid := before - c.balances(t, token)[l.Wallets["bob"]]; paid != 2002 {
		t.Errorf("a new transfer and its retry have cost %d", paid)
	}
	caused := must[struct{ Entries []struct{ Kind string } }](t, c, "GET", "/api/veilnetx-ledger/entries?limit=3&actorUserId="+l.Users["bob"], token, "")
	if got := fmt.Sprint(caused.Entries); got != "[{transfer} {transfer} {donation}]" {
		t.Errorf("across the upgrade Bob has caused %s", got)
	}
	l.checkState(t, h)
	h.end(t)
	mustVerify(t, dir)
}

// checkState looks at what the public API does not show.
func (l *legacyNode) checkState(t *testing.T, h *hosted) {
	t.Helper()
	operator := operator.NewOperator(h.config.DataDir)
	all, err := operator.Settings(t.Context())
	succeed(t, err)
	set := map[string]string{}
	for _, s := range all.Settings {
		if s.Origin != "default" {
			set[s.Name] = s.Value
		}
	}
	for name, want := range map[string]string{
		"AEVION_REQUIRE_VERIFIED_EMAIL": "0", "QPAYNET_MAX_TRANSFER": "90000",
		"QPAYNET_ADMIN_EMAILS": "cleo@example.org", "QPAYNET_RATE_TIERS": "bob@example.org:100000",
	} {
		if set[name] != want {
			t.Errorf("%s is set to %q, not %q", name, set[name], want)
		}
	}
	record, err := operator.Audit(t.Context(), 0)
	succeed(t, err)
	if first := record.Records[0]; first.User != "uid 0" || first.Node != "" || first.Reason != "a merchant" {
		t.Errorf("the first record of operators is %+v", first)
	}

	v := h.db.Latest()
	defer v.Close()
	if faults := payment.Faults(v, identity.AEVION); len(faults) > 0 {
		t.Errorf("the books: %q", faults)
	}
	if kzt := payment.BooksOf(v, identity.AEVION)[0]; kzt.Funded != 5_007_000 || kzt.Fees < 500 || kzt.Withdrawn < 50_000 {
		t.Errorf("the books are %+v", kzt)
	}
	ann, _ := identity.Get(v, identity.AEVION, store.ID(l.Users["ann"]))
	month, _ := limits.MonthOf(ann.CreatedAt)
	if sent := limits.VolumeOf(v, ann.ID, month).Outgoing; sent != 302_270 {
		t.Errorf("Ann has used %d of her monthly limit", sent)
	}
	if key, kept := identity.DataKeyOf(v, store.ID(l.Users["dan"])); !kept || key.LockedAt == 0 || key.DestroyAt <= key.LockedAt {
		t.Errorf("the key of a verified user who has left is not retained: %+v", key)
	}
	if _, kept := identity.DataKeyOf(v, store.ID(l.Users["eve"])); kept {
		t.Error("an unverified user who has left has a key")
	}
}

func TestLegacyDataIsUpgraded(t *testing.T) {
	skipIfShort(t)
	for _, name := range []string{"dev", "serve"} {
		t.Run(name, func(t *testing.T) {
			l, dir := readLegacyNode(t, name), legacyDir(t, name)
			said, err := l.upgrade(t, dir)
			succeed(t, err)
			for _, want := range []string{"convert: ", "verify invariants", "another verified user has the same IIN", "Its state has version 2"} {
				if !strings.Contains(said, want) {
					t.Errorf("the upgrade does not say %q:\n%s", want, said)
				}
			}
			if _, made := treeOf(t, dir)[pki.SecretFile(keystore.DataKeyFile)]; made != (name == "dev") {
				t.Errorf("a data key was made: %v", made)
			}
			db, err := (&offline.Upgrading{Dir: &datadir.DataDir{Path: dir, Identity: identityIn(t, dir)}}).Inspect()
			succeed(t, err)
			applied, err := db.DurableApplied()
			succeed(t, err)
			succeed(t, db.Close())
			if applied.Version != 2 || applied.Epoch > 1 {
				t.Errorf("the state has version %d in epoch %d", applied.Version, applied.Epoch)
			}
			delete(l.Environment, "QPAYNET_ENCRYPTION_KEY")
			l.goOn(t, dir)
		})
	}
}

func identityIn(t *testing.T, dir string) datadir.Identity {
	t.Helper()
	id, err := datadir.ReadIdentity(dir)
	succeed(t, err)
	return id
}

func TestLegacyBackupsAreRestored(t *testing.T) {
	skipIfShort(t)
	t.Run("dev", func(t *testing.T) {
		l, old, dir := readLegacyNode(t, "dev"), legacyDir(t, "dev"), filepath.Join(t.TempDir(), "restored")
		backup := filepath.Join(t.TempDir(), "backup")
		succeed(t, os.WriteFile(backup, gunzipLegacy(t, "dev.backup.gz"), 0o600))
		salt, err := offline.StoredSalt(old, "", l.lookup)
		succeed(t, err)
		_, err = offline.RestoreBackup(t.Context(), offline.RestoreFlags{DataDir: dir, File: backup, Salt: salt, Lookup: l.lookup})
		succeed(t, err)
		succeed(t, os.Rename(filepath.Join(old, pki.SecretFile(keystore.TokenKeyFile)), filepath.Join(dir, pki.SecretFile(keystore.TokenKeyFile))))
		l.goOn(t, dir)
	})
	t.Run("serve, encrypted", func(t *testing.T) {
		l, dir := readLegacyNode(t, "serve"), filepath.Join(t.TempDir(), "restored")
		backup := filepath.Join(legacyFiles, "serve.backup.age")
		keys, err := offline.ReadBackupKeys(filepath.Join(legacyFiles, "serve.backup.key"))
		succeed(t, err)
		report, err := offline.VerifyBackupIn(t.Context(), t.TempDir(), backup, envelope.Keys{Secrets: keys}, offline.Verification{}, nil) // needs none of the node's secrets
		succeed(t, err)
		if !report.Verified || report.WrittenBy != "8e3049b" || report.Entries != legacyEntries[operator.Production] {
			t.Errorf("verify reports %+v", report)
		}
		flags := offline.RestoreFlags{DataDir: dir, File: backup, Secrets: keys, Lookup: l.lookup}
		delete(l.Environment, "COFFER_DATA_KEY")
		_, err = offline.RestoreBackup(t.Context(), flags)
		wantRefusal(t, err, exit.ExitUsage, "COFFER_DATA_KEY is not set")
		l.Environment["COFFER_DATA_KEY"] = legacyDataKey
		_, err = offline.RestoreBackup(t.Context(), flags)
		succeed(t, err)
		l.goOn(t, dir)
	})
}

func TestLegacyEntriesAreProvedAndShown(t *testing.T) {
	skipIfShort(t)
	l, dir := readLegacyNode(t, "dev"), legacyDir(t, "dev")
	_, err := l.upgrade(t, dir)
	succeed(t, err)
	l.Environment["COFFER_CHECKPOINT_INTERVAL"] = "20ms"
	h, c := l.start(t, dir)
	defer h.end(t)
	_, err = operator.NewOperator(dir).Seal(t.Context())
	succeed(t, err)
	var text bytes.Buffer
	eventually(t, "a policy", func() bool { return operator.ShowPolicy(t.Context(), dir, &text) == nil })
	policy, err := audit.ParsePolicy(text.Bytes())
	succeed(t, err)

	export := filepath.Join(t.TempDir(), "export")
	succeed(t, operator.ExportSnapshot(t.Context(), dir, export, 0, nil))
	report, err := offline.VerifySnapshot(t.Context(), audit.Snapshot{Dir: os.DirFS(export), Policy: policy}, filepath.Join(dir, pki.SecretFile(keystore.SaltFile)), nil)
	if err != nil || !report.OK || report.Entries <= legacyEntries[operator.Development] {
		t.Errorf("the export: %+v, %v", report, err)
	}

	type entry struct{ ID, BlindedFrom string }
	deposits := must[struct{ Entries []entry }](t, c, "GET", "/api/veilnetx-ledger/entries?kind=deposit", "", "").Entries
	if len(deposits) != 3 || deposits[0].BlindedFrom == "" || deposits[0].BlindedFrom == deposits[1].BlindedFrom {
		t.Fatalf("one payer can be followed through %+v", deposits)
	}
	for who, opened := range map[string]bool{"ann": true, "bob": false} {
		r, err := c.do("GET", "/api/veilnetx-ledger/entries/"+deposits[2].ID+"/proof?wait=true", h.legacyToken(t, l.Tokens[who]), "", nil)
		succeed(t, err)
		path := filepath.Join(t.TempDir(), "receipt")
		succeed(t, os.WriteFile(path, r.body, 0o600))
		report := audit.VerifyReceipt(policy, path)
		if shown := strings.Contains(reportText(t, report), "salary"); !report.OK || shown != opened {
			t.Errorf("the receipt of Ann's deposit for %s: %s", who, reportText(t, report))
		}
	}

	c.http.Jar, err = cookiejar.New(nil)
	succeed(t, err)
	page := func(url string) string {
		response, err := c.http.Get(url)
		succeed(t, err)
		body, err := io.ReadAll(response.Body)
		succeed(t, err)
		succeed(t, response.Body.Close())
		return string(body)
	}
	page(h.ConsoleLink())
	for path, want := range map[string]string{"/console/ledger/4": "Ann Archer sent Bob Baker", "/console/ledger/270": "External note"} {
		if got := page(h.URL() + path); !strings.Contains(got, want) || !strings.Contains(got, "proof was checked") {
			t.Errorf("%s does not show %q:\n%s", path, want, got)
		}
	}
}

func reportText(t *testing.T, report *audit.Report) string {
	t.Helper()
	var text strings.Builder
	succeed(t, display.PrintJSON(&text, report))
	return text.String()
}

func TestLegacyFollowerBecomesTheOnlyVoter(t *testing.T) {
	skipIfShort(t)
	l, dir := readLegacyNode(t, "dev"), legacyDir(t, "follower")
	said, err := l.upgrade(t, dir)
	succeed(t, err)
	if !strings.Contains(said, "only voting node of its cluster, which was restarted without the other nodes (as epoch 2)") {
		t.Errorf("the upgrade says:\n%s", said)
	}
	for _, name := range []string{pki.AuthorityFile, pki.AuthorityKeyFile, pki.NodeKeyFile, pki.CertificateFile} {
		succeed(t, os.Remove(filepath.Join(dir, pki.SecretFile(name)))) // they would expire one day
	}
	h, c := l.start(t, dir)
	must[struct{}](t, c, "POST", "/api/auth/login", "", `{"email":"ann@example.org","password":"ann-first-password"}`)
	v := h.db.Latest()
	members := fsm.Members(v)
	v.Close()
	h.end(t)
	for _, m := range members {
		if own := m.ID == h.dir.Identity.NodeID; own != (m.Removed == 0) || len(members) != 3 {
			t.Errorf("of %d members, %s is removed at %d", len(members), m.ID, m.Removed)
		}
	}
	mustVerify(t, dir)
}

func TestLegacyUpgradeSurvivesAKillAtEveryStep(t *testing.T) {
	skipIfShort(t)
	l, dir := readLegacyNode(t, "dev"), legacyDir(t, "dev")
	old := treeOf(t, dir)
	var steps []string
	left := map[string]dirImage{}
	_, err := l.upgrade(t, dir, func(f *offline.UpgradeFlags) {
		f.Reach = func(step string) { steps, left[step] = append(steps, step), treeOf(t, dir) }
	})
	succeed(t, err)
	head := mustVerify(t, dir).HeadHash
	building := filepath.Join(datadir.BuildingDir, datadir.StateFile)
	steps, left["converting"] = append([]string{"converting"}, steps...), left["converted"].with(building, fileImage{left["converted"][building].content[:5000], 5000})

	givenUp, done := slices.Index(steps, "removed "+datadir.LogFile), slices.Index(steps, "moved "+datadir.LogFile)
	if givenUp <= slices.Index(steps, "verified") || done != len(steps)-1 {
		t.Fatalf("the steps are %q", steps)
	}
	for i, step := range steps {
		t.Run(step, func(t *testing.T) {
			dir := writeTree(t, left[step])
			started := new(Config{DataDir: dir}).Complete(operator.Production, l.lookup)
			switch {
			case i < givenUp:
				wantRefusal(t, started, exit.ExitRefused, "too old")
				for name, file := range old {
					if !reflect.DeepEqual(left[step][name], file) {
						t.Errorf("the old %s has changed", name)
					}
				}
			case i < done:
				wantRefusal(t, started, exit.ExitRefused, "was interrupted", "coffer upgrade --data-dir "+dir+" again")
			}
			_, err := l.upgrade(t, dir)
			succeed(t, err)
			if got := mustVerify(t, dir).HeadHash; got != head {
				t.Errorf("the head is %s, not %s", got, head)
			}
			d := &datadir.DataDir{Path: dir}
			if d.Has(datadir.BuildingDir) || d.Has(datadir.BuiltDir) || d.Has(datadir.LogEndFile) {
				t.Error("files of the upgrade or of the old log are left")
			}
			if step == "converted" || step == "moved "+datadir.StateFile { // the data key is still the right one
				h, c := l.start(t, dir)
				defer h.end(t)
				l.compare(t, h, c)
			}
		})
	}
}

func TestLegacyDataIsCalledTooOld(t *testing.T) {
	skipIfShort(t)
	for _, name := range []string{"serve", "tail"} {
		dir := legacyDir(t, name)
		before, nothing := treeOf(t, dir), func(string) (string, bool) { return "", false }
		words := []string{"too old", "8e3049b", "coffer upgrade --data-dir " + dir}
		wantRefusal(t, new(Config{DataDir: dir}).Complete(operator.Production, nothing), exit.ExitRefused, words...)
		wantRefusal(t, new(Config{DataDir: dir}).Complete(operator.Development, nothing), exit.ExitRefused, words...)
		_, err := Init(InitFlags{DataDir: dir})
		wantRefusal(t, err, exit.ExitRefused, words...)
		_, err = offline.InspectStopped(dir)
		wantRefusal(t, err, exit.ExitRefused, words...)
		_, err = offline.Recover(t.Context(), offline.RecoverFlags{DataDir: dir, ClusterID: identityIn(t, dir).ClusterID})
		wantRefusal(t, err, exit.ExitRefused, words...)
		_, _, err = offline.Compact(t.Context(), dir, nil)
		wantRefusal(t, err, exit.ExitFailed, words...)
		var report strings.Builder
		code, err := offline.VerifyCommand(t.Context(), offline.VerifyFlags{DataDir: dir, Out: &report}, nothing)
		if code != offline.VerifyUsage {
			t.Errorf("verify ends with %d: %v", code, err)
		}
		wantRefusal(t, err, exit.ExitRefused, words...)
		wantUnchanged(t, dir, before)
	}
}

func TestLegacyUpgradeRefusesAndKeepsTheOldFiles(t *testing.T) {
	skipIfShort(t)
	flip := func(name, text string) func(*legacyNode, dirImage, *offline.UpgradeFlags) {
		return func(_ *legacyNode, files dirImage, _ *offline.UpgradeFlags) {
			changed := "\x01" + text[1:]
			files[name] = fileImage{bytes.ReplaceAll(files[name].content, []byte(text), []byte(changed)), files[name].size}
		}
	}
	setting := func(name, value string) func(*legacyNode, dirImage, *offline.UpgradeFlags) {
		return func(l *legacyNode, _ dirImage, _ *offline.UpgradeFlags) { l.Environment[name] = value }
	}
	for name, c := range map[string]struct {
		files  string
		change func(*legacyNode, dirImage, *offline.UpgradeFlags)
		code   int
		says   string
	}{
		"a tail in the log":    {"tail", setting("", ""), exit.ExitRefused, "start the node once with release 8e3049b"},
		"no data key":          {"serve", setting("COFFER_DATA_KEY", ""), exit.ExitUsage, "COFFER_DATA_KEY is not set"},
		"a short data key":     {"serve", setting("COFFER_DATA_KEY", "short"), exit.ExitUsage, "COFFER_DATA_KEY: a data key has 5 bytes"},
		"no key for KYC data":  {"serve", setting("QPAYNET_ENCRYPTION_KEY", ""), exit.ExitUsage, "set QPAYNET_ENCRYPTION_KEY"},
		"another key for it":   {"serve", setting("QPAYNET_ENCRYPTION_KEY", "another"), exit.ExitUsage, "does not decrypt"},
		"another salt":         {"serve", setting("VEILNETX_SALT", legacyDataKey), exit.ExitRefused, "hashed with another HMAC key"},
		"a damaged row":        {"serve", flip(datadir.StateFile, "Holiday savings"), exit.ExitRefused, "damaged"},
		"a damaged entry":      {"serve", flip(datadir.StateFile, "salary"), exit.ExitRefused, "damaged"},
		"a damaged table name": {"serve", flip(datadir.StateFile, "identity.kyc"), exit.ExitRefused, "damaged"},
		"a damaged log":        {"serve", flip(datadir.LogFile, "CurrentTerm"), exit.ExitRefused, "damaged"},
		"a state that is cut off": {"serve", func(_ *legacyNode, files dirImage, _ *offline.UpgradeFlags) {
			files[datadir.StateFile] = fileImage{trimZeros(files[datadir.StateFile].content[:16<<10]), 16 << 10}
		}, exit.ExitRefused, "damaged"},
		"a disk that is too small": {"serve", func(_ *legacyNode, _ dirImage, f *offline.UpgradeFlags) {
			f.Free = func(string) (int64, error) { return 1 << 20, nil }
		}, exit.ExitDiskFull, "1048576 are free"},
	} {
		t.Run(name, func(t *testing.T) {
			l, files := readLegacyNode(t, "serve"), treeOf(t, legacyDir(t, c.files))
			f := offline.UpgradeFlags{Lookup: l.lookup, Out: io.Discard}
			c.change(l, files, &f)
			f.DataDir = writeTree(t, files)
			wantRefusal(t, offline.Upgrade(t.Context(), f), c.code, c.says)
			wantUnchanged(t, f.DataDir, files)
		})
	}
}

func TestUpgradeLeavesLaterDataAlone(t *testing.T) {
	dir := t.TempDir()
	h := mustHost(t, dir)
	killed := writeTree(t, imageOf(t, dir)) // all is in the log, and nothing flushed
	nobody := &legacyNode{}
	_, err := nobody.upgrade(t, dir)
	wantRefusal(t, err, exit.ExitRefused, "in use")
	h.end(t)
	for _, dir := range []string{dir, killed} {
		succeed(t, os.RemoveAll(filepath.Join(dir, datadir.SecretsDir)))
		before := treeOf(t, dir)
		if said, err := nobody.upgrade(t, dir); err != nil || !strings.Contains(said, "nothing to upgrade") {
			t.Errorf("%s%v", said, err)
		}
		wantUnchanged(t, dir, before)
	}
}
