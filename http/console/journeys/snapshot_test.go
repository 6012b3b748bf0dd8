package journeys_test

import (
	"encoding/csv"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/snapshot/audit"
)

func TestAnAuditorTakesASnapshotWithoutAnOperator(t *testing.T) {
	b := pagetest.Open(t)
	consoletest.OpenShop(b)
	dana := b.Enters(b.Hires("dana", identity.Auditor))
	chain := dana.Get("/console/ledger")
	dir := t.TempDir()
	if err := audit.Unpack(strings.NewReader(chain.Presses("Download the snapshot", "reason", "Year end").Body), dir); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(dir + "/closings.jsonl"); err != nil {
		t.Error(err)
	}

	token := regexp.MustCompile(`Bearer (st\.[\w.~-]+)`).FindStringSubmatch(chain.Presses("Get a token").Body)[1]
	expect := func(status int, path, token string) {
		t.Helper()
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, b.URL+path, nil)
		request.Header.Set("Authorization", "Bearer "+token)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = response.Body.Close() }()
		if response.StatusCode != status {
			text, _ := io.ReadAll(response.Body)
			t.Fatalf("%s answers %d, want %d: %.300s", path, response.StatusCode, status, text)
		}
		if status == http.StatusOK && audit.Unpack(response.Body, t.TempDir()) != nil {
			t.Errorf("%s is no snapshot", path)
		}
	}
	expect(http.StatusOK, "/ledger/v1/snapshot", token)
	expect(http.StatusConflict, "/ledger/v1/snapshot?witnesses=1", token)
	expect(http.StatusUnauthorized, "/ledger/v1/snapshot", token+"0")
	expect(http.StatusUnauthorized, "/ledger/v1/accounts", token)
	dana.Get("/console/record").Reads("Year end", "/ledger/v1/snapshot")
	chain.Presses("Sign out")
	expect(http.StatusUnauthorized, "/ledger/v1/snapshot", token)
}

func TestTheAuditorsJournalNamesMakerAndApproverAndAddsUp(t *testing.T) {
	b := pagetest.Open(t, "AEVION_FOUR_EYES", "1")
	shop := consoletest.CreateLedger(b, "shop")
	shop.Opens("asset", "EUR", "bank")
	shop.Opens("revenue", "EUR", "fees")
	first := shop.Posts("/transactions", map[string]any{"postings": []any{consoletest.Posting("bank", "fees", 5)}, "reference": "=1+1"})
	shop.Posts("/transactions/"+first+"/reverse", map[string]any{})
	tess, theo := b.Hires("tess", identity.Accountant), b.Hires("theo", identity.Accountant)
	b.Enters(tess).Get("/console/ledgers/shop/correction?debit=bank&credit=fees&amount=77.31").Presses("Book 77.31", "note", "Fee of March")
	approver := b.Enters(theo)
	approver.Get("/console/waiting").Presses("Book 77.31")

	rows, err := csv.NewReader(strings.NewReader(approver.Get("/console/books/download?report=journal&format=audit&ledger=shop").Body)).ReadAll()
	if err != nil || len(rows) != 9 {
		t.Fatal(rows, err)
	}
	for row, want := range map[int]string{
		1: `^line,1,1,` + first + `,vnx_\w+,[\d-]+T[\d:.]+Z,[\d-]+,api,key_\w+,,,false,'=1\+1,,bank,asset,0.05,,EUR,,,,,,,$`,
		4: `^line,2,2,.*,api,key_\w+,,` + first + `,false,.*,bank,asset,,0.05,EUR`,
		5: `^line,3,1,.*,staff,` + tess.ID + `,` + theo.ID + `,,false,.*,77.31,,EUR`,
		7: `^total,+EUR,3,6,77.41,77.41,,,$`,
		8: `^end,+3,6,,,,,$`,
	} {
		if got := strings.Join(rows[row], ","); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("row %d is %s, want %s", row, got, want)
		}
	}
}
