//go:build linux

package rig

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
)

// An auditor need not upgrade with the bank. The files have every kind of entry and member that this version writes.
func TestT23ThePreviousReleaseVerifiesAndWitnessesTodaysFiles(t *testing.T) {
	needsTime(t)
	previous := func(arguments ...string) string { return mustRunProgram(t, previousProgram(t), arguments...) }
	s := newInstallation(t, "", false)
	h := s.machines[0]
	h.set("AEVION_STAFF_ENTRIES", "0")
	s.up()
	save := func(name, content string) string {
		check(t, os.WriteFile(s.dir+"/"+name, []byte(content), 0o600))
		return s.dir + "/" + name
	}
	var paid, user struct{ ID, Entry, Token string }
	check(t, json.Unmarshal([]byte(h.call("/ledger/v1/transactions", s.key, s.nextPayment())), &paid))
	check(t, json.Unmarshal([]byte(h.call("/api/auth/register", "", `{"email":"ann@example.org","password":"Plum-Orchard-in-May-7"}`)), &user))
	note := h.call("/api/veilnetx-ledger/entries", user.Token, `{"module":"external","kind":"mint","fromIdentifier":"a","toIdentifier":"b","amountCents":1,"currency":"EUR"}`)
	h.must("settings", "set", "QPAYNET_BANK_ACCOUNT", "Example Ltd;DE89370400440532013000;COBADEFFXXX")
	depositByBank(t, h, user.Token, save)
	h.must("books", "close", "--ledger", "shop", "--month", "2025-11")
	h.must("audit", "seal")
	h.must("audit", "erase", paid.Entry, regexp.MustCompile(`vnx_\w+`).FindString(note))
	snapshot := s.dir + "/snapshot"
	h.must("audit", "export", snapshot)
	policy := save("policy", h.must("audit", "policy"))

	byPrevious := s.dir + "/by-previous"
	previous("audit", "export", byPrevious, "--data-dir", h.data())
	previous("verify", "snapshot", "--policy", policy, byPrevious)
	h.expect(0, "1 of 1 recomputed", "verify", "snapshot", "--policy", policy, byPrevious)

	previous("verify", "receipt", "--policy", policy, save("receipt", h.call("/ledger/v1/transactions/"+paid.ID+"/receipt", s.key, "")))
	previous("verify", "balance", "--policy", policy, save("proof", h.must("books", "proof", "bank", "--ledger", "shop", "--through", "2025-11-30")))
	journal := []string{"books", "journal", "--ledger", "shop", "--snapshot", snapshot, "--policy", policy}
	if old, current := previous(journal...), h.must(journal...); !strings.Contains(old, current) || !strings.Contains(current, paid.ID) {
		t.Errorf("the previous release reads the journal as\n%s\nand this one as\n%s", old, current)
	}

	traced := []string{"books", "journal", "--format", "audit", "--ledger", "aevion", "--snapshot", snapshot, "--policy", policy}
	if old, current := previous(traced...), h.must(traced...); !strings.Contains(old, ",deposit,") || !strings.Contains(current, ",BANK-1,") {
		t.Errorf("the previous release reads the deposit as\n%s\nand this one as\n%s", old, current)
	}

	const name = "auditor.example/w1"
	witness := "--dir=" + s.dir + "/witness"
	h.must("settings", "set", "COFFER_WITNESSES", regexp.MustCompile(name+`\+\S+`).FindString(previous("witness", "init", name, witness)))
	policy = save("policy", h.must("audit", "policy"))
	previous("witness", "follow", regexp.MustCompile(`(?m)^log (\S+)`).FindStringSubmatch(h.must("audit", "policy"))[1], witness)
	reply := save("reply", previous("witness", "cosign", save("request", h.must("witness", "request", name)), witness))
	h.expect(0, "cosigned by "+name, "witness", "accept", reply)
	verify := []string{"verify", "snapshot", "--policy", policy, "--pin", s.dir + "/pin", "--checkpoint", reply, snapshot}
	if report := previous(verify...); !strings.Contains(report, "1 erased") {
		t.Errorf("the previous release reports %s", report)
	}
	h.expect(0, "nothing that is newer than your pin", verify...)

	// The same policy ties a backup to the witness.
	h.must("backup", "create", s.dir+"/backup")
	h.expect(0, "cosigned by w1", "backup", "verify", s.dir+"/backup", "--policy", policy)
}

// depositByBank credits a new wallet of a user by the statement line BANK-1.
func depositByBank(t *testing.T, h *machine, token string, save func(name, content string) string) {
	t.Helper()
	var wallet struct{ ID string }
	check(t, json.Unmarshal([]byte(h.call("/api/qpaynet/wallets", token, `{}`)), &wallet))
	var checkout struct{ Bank struct{ Reference string } }
	order := `{"walletId":"` + wallet.ID + `","amountKzt":100000,"provider":"bank"}`
	check(t, json.Unmarshal([]byte(h.call("/api/qpaynet/deposit/checkout", token, order)), &checkout))
	statement := "reference,amount_minor,currency,details\nBANK-1,100000,KZT," + checkout.Bank.Reference + "\n"
	h.must("payment", "import", "--ledger", "aevion", save("statement.csv", statement))
}
