//go:build linux

package release

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/snapshot/audit"
)

// booksTable runs coffer books. Of a description it keeps what an export has: the kind of a built-in entry.
func booksTable(p program, arguments ...string) [][]string {
	p.t.Helper()
	rows, err := csv.NewReader(bytes.NewReader(p.run(slices.Concat([]string{"books"}, arguments, []string{"--format", "csv"})...))).ReadAll()
	check(p.t, err)
	if at := slices.Index(rows[0], "description"); at >= 0 {
		for _, row := range rows {
			row[at], _, _ = strings.Cut(row[at], ": ")
		}
	}
	return rows
}

// sameBooks wants the same report from the running node and from an export, and returns it.
func sameBooks(p program, export []string, arguments ...string) [][]string {
	p.t.Helper()
	live := booksTable(p, arguments...)
	if diff := cmp.Diff(live, booksTable(p, slices.Concat(arguments, export)...)); diff != "" {
		p.t.Errorf("%v: the node (-) and its export (+) differ:\n%s", arguments, diff)
	}
	return live
}

func releasedExport(t *testing.T, folder string) []string {
	return []string{"--snapshot", unpack(t, filepath.Join(folder, "export.tar.gz")), "--policy", filepath.Join(folder, "policy.txt")}
}

// bookOnLedgerAPI books two currencies, one of them the ledger's own, and dates a later transaction earlier.
func bookOnLedgerAPI(p program, s *server) {
	s.kept["KEY"] = strings.TrimSpace(string(p.run("ledger", "create", "shop")))
	send := func(request, body string) { s.send(call{Request: request, Header: bearer("KEY"), Body: body}) }
	send("PUT /ledger/v1/currencies/POINTS", `{"decimals":0}`)
	for _, account := range []string{"bank asset EUR", "customers:ann liability EUR", "points liability POINTS", "points-given expense POINTS"} {
		facts := strings.Fields(account)
		send("POST /ledger/v1/accounts", fmt.Sprintf(`{"name":%q,"type":%q,"currency":%q}`, facts[0], facts[1], facts[2]))
	}
	for i, date := range []string{"2025-02-10", "2025-01-05", "2025-02-01"} {
		send("POST /ledger/v1/transactions", fmt.Sprintf(`{"date":%q,"reference":"order-%d","postings":[`+
			`{"debit":"bank","credit":"customers:ann","amount":%d},{"debit":"points-given","credit":"points","amount":3}]}`, date, i, 1000+i))
	}
}

// payTokensOut repeats the release's payout of MyPayVerse as a new one. Version 1 did not note that two
// administrators have issued the key, so this payout waits for an approval, and no token leaves the hot wallet.
func payTokensOut(t *testing.T, s *server, folder string) {
	for _, e := range decode[[]exchange](t, read(t, filepath.Join(folder, "answers.json.gz"))) {
		if strings.HasSuffix(e.Request, "/WithdrawAsset") {
			e.Header["Idempotency-Key"] = "after-the-upgrade"
			s.send(e.call)
		}
	}
}

func TestAnExportGivesTheBooksOfItsNode(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(releases, "b52b99c")
	p, dir := stoppedNode(t)
	s := p.serveRelease(folder, dir)
	defer s.stop()
	awaitBooks := func() {
		for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); {
			if _, err := p.try("books", "trial-balance"); err == nil { // Each try waits a second for the index.
				return
			}
		}
	}
	awaitBooks()
	sameBooks(p, releasedExport(t, folder), "trial-balance")
	sameBooks(p, releasedExport(t, folder), "journal")

	p.run("settings", "set", "COFFER_TIMEZONE", "Pacific/Kiritimati")
	awaitBooks()
	bookOnLedgerAPI(p, s)
	payTokensOut(t, s, folder)
	export := []string{"--snapshot", filepath.Join(t.TempDir(), "export"), "--policy", filepath.Join(folder, "policy.txt")}
	p.run("audit", "export", export[1])

	sameBooks(p, export, "journal")
	sameBooks(p, export, "journal", "--ledger", "shop", "--month", "2025-02")
	sameBooks(p, export, "trial-balance", "--month", "2025-02")
	sameBooks(p, export, "trial-balance", "--depth", "2", "--from", "2025-02-02")
	sameBooks(p, export, "statement", "bank", "--ledger", "shop", "--from", "2025-02-01", "--to", "2025-02-09")
	var ledgers []string
	tokens := map[string]string{}
	for _, row := range sameBooks(p, export, "trial-balance")[1:] {
		name, account, _ := strings.Cut(row[0], ":")
		if !slices.Contains(ledgers, name) {
			ledgers = append(ledgers, name)
			sameBooks(p, export, "trial-balance", "--ledger", name)
			sameBooks(p, export, "statement", account, "--ledger", name)
		}
		if strings.HasSuffix(account, ":hot") {
			tokens[account] = row[6]
		}
	}
	if diff := cmp.Diff(map[string]string{"settlement:TOKEN:hot": "0.000000", "settlement:TEST:hot": "-999950.000000"}, tokens); diff != "" || len(ledgers) != 6 {
		t.Errorf("the ledgers are %v, want one of each API; the tokens:\n%s", ledgers, diff)
	}
}

func TestAChangedExportGivesNoBooks(t *testing.T) {
	eachWithData(t, func(t *testing.T, folder string) {
		p, export := programFor(t, folder), releasedExport(t, folder)
		report := slices.Concat([]string{"books", "trial-balance"}, export)
		p.run(report...)
		if code, text := p.refusal(append(slices.Clone(report), "--ledger", "nobody")...); code != audit.ExitUsage || !strings.Contains(text, "nobody") {
			t.Errorf("an unknown ledger ends with %d: %s", code, text)
		}
		tiles, err := filepath.Glob(filepath.Join(export[1], "openings", "*.p", "*"))
		check(t, err)
		check(t, os.WriteFile(tiles[0], bytes.Replace(read(t, tiles[0]), []byte("250000"), []byte("150000"), 1), 0o600))
		out, _ := p.try(report...) // The failure is judged below.
		if code, text := p.refusal(report...); code != audit.ExitChain || !strings.Contains(text, "REFUSED") || len(out) > 0 {
			t.Errorf("it ends with %d and prints %q: %s", code, out, text)
		}
	})
}
