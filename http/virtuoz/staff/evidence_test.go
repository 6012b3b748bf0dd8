package staff_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/books"
	"coffer/http/service/page/pagetest"
	"coffer/node"
)

type reportExport struct {
	Frozen  bool
	Subject struct {
		KYC struct {
			Status   string
			FullName string `json:"full_name"`
		}
	}
	Transactions []struct {
		ID     string `json:"tx_id"`
		Status string
		Entry  *struct {
			Hash string `json:"entry_hash"`
		}
	}
	Totals []struct{ Currency, Amount string }
}

func (h house) exports(who pagetest.Person, report, format string) string {
	return string(h.Send("GET", who, "/api/v1/admin/compliance/reports/"+report+"/export?format="+format, nil))
}

func (h house) exportOf(who pagetest.Person, report string) (out reportExport) {
	h.T.Helper()
	err := json.Unmarshal([]byte(h.exports(who, report, "json")), &out)
	if err != nil {
		h.T.Fatal(err)
	}
	return out
}

func TestAFiledReportKeepsItsEvidence(t *testing.T) {
	h := open(t)
	b := h.trades()
	officer := h.joins("cora", rbac.Compliance)
	opening := pagetest.Read[struct{ Items []body }](h.Bank, b.buyer, "/api/v1/wallet/activity").Items[1]["tx_id"]
	report := body{
		"jurisdiction": "US", "type": "SAR", "status": "filed", "narrative": "=cmd|' /C calc'!A0\n" + hostile, "subject_user_id": b.buyer.ID,
		"transaction_ids": []any{b.entry, opening, opening},
	}
	filed := h.post(officer, "/compliance/reports", report, "report_id")
	before := []string{h.exports(officer, filed, "json"), h.exports(officer, filed, "csv")}

	got := h.exportOf(officer, filed)
	listed := got.Transactions
	if !got.Frozen || got.Subject.KYC.FullName != "Zarina "+hostile || len(listed) != 2 || listed[0].Entry != nil || len(listed[1].Entry.Hash) != 64 {
		t.Errorf("the export is %s", before[0])
	}
	if len(got.Totals) != 1 || got.Totals[0].Amount != "10000.00" {
		t.Errorf("the totals are %+v, want the opening balance once, and nothing that is pending", got.Totals)
	}
	rows, err := csv.NewReader(strings.NewReader(before[1])).ReadAll()
	if err != nil || slices.ContainsFunc(slices.Concat(rows...), func(cell string) bool { return strings.HasPrefix(cell, "=") }) {
		t.Errorf("the CSV is unreadable (%v), or has a formula:\n%s", err, before[1])
	}

	h.post(officer, "/admin/kyc/"+b.buyer.ID+"/decision", body{"decision": "reject", "note": "The passport is forged."}, "")
	h.post(officer, "/admin/transactions/"+b.entry+"/resolve", body{"outcome": "declined", "note": "No such line."}, "")
	report["supersedes_report_id"] = filed
	later := h.exportOf(officer, h.post(officer, "/compliance/reports", report, "report_id"))
	if later.Subject.KYC.Status != "rejected" || later.Transactions[0].Status != "declined" {
		t.Errorf("a later report says %+v", later)
	}
	if diff := cmp.Diff(before, []string{h.exports(officer, filed, "json"), h.exports(officer, filed, "csv")}); diff != "" {
		t.Errorf("the first report has changed: %s", diff)
	}
	h.enters(officer).Get(root + "/reports/" + filed).Follows("CSV")
	h.enters(b.admin).Get(root).Follows("Audit log").Reads("exported a report as csv")
}

// hledgerDebits returns the sum of all debits in each currency from a day on, as hledger reads them from a journal.
func hledgerDebits(t *testing.T, journal, from string) (totals []string) {
	t.Helper()
	_, err := exec.LookPath("hledger")
	if err != nil {
		t.Skip("hledger is not installed")
	}
	command := exec.CommandContext(t.Context(), "hledger", "-f", "-", "balance", "amt:>+0", "date:"+from+"..", "--depth", "0", "--no-total", "-O", "csv")
	command.Env = []string{"LC_ALL=C.UTF-8", "HOME=" + t.TempDir()}
	command.Stdin = strings.NewReader(journal)
	out, err := command.Output()
	if err != nil {
		t.Fatalf("hledger: %v", err)
	}
	rows, err := csv.NewReader(strings.NewReader(string(out))).ReadAll()
	if err != nil || len(rows) != 2 {
		t.Fatalf("hledger has printed %s", out)
	}
	return strings.Split(rows[1][1], ", ")
}

func TestTheTotalsOfAPeriodicReportAreHledgers(t *testing.T) {
	h := open(t, "VIRTUOZ_OPENING_BALANCE", "USD:10000.00,JPY:500000", "VIRTUOZ_ESCROW_FEE_BPS", "150")
	var days []string
	for _, name := range []string{"before", "first", "last", "after"} {
		days = append(days, h.Clock.Now().UTC().Format(time.DateOnly))
		buyer, seller := h.joins(name+"-buyer", rbac.Customer), h.joins(name+"-seller", rbac.Customer)
		for currency, amount := range map[string]string{"USD": "123.45", "JPY": "6789"} {
			contract := h.post(buyer, "/escrow", body{"title": "Goods", "amount": amount, "currency": currency, "counterparty_email": seller.Email}, "escrow_id")
			h.post(buyer, "/escrow/"+contract+"/fund", body{}, "")
			h.post(buyer, "/escrow/"+contract+"/release", body{}, "")
		}
		h.Clock.Advance(24 * time.Hour)
	}
	officer := h.joins("cora", rbac.Compliance)
	report := h.post(officer, "/compliance/reports", body{
		"jurisdiction": "DE", "type": "PERIODIC", "status": "filed", "narrative": "Two days", "period_from": days[1], "period_to": days[2],
	}, "report_id")
	var got []string
	for _, total := range h.exportOf(officer, report).Totals {
		got = append(got, total.Amount+" "+total.Currency)
	}
	var journal strings.Builder
	query := books.ReportQuery{Report: books.JournalReport, Format: "hledger", Ledger: identity.VirtuOZ, From: days[1], To: days[2]}
	err := h.Operator.Books(t.Context(), query.Request(), &journal)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(hledgerDebits(t, journal.String(), days[1]), got); diff != "" || len(got) != 2 {
		t.Errorf("the totals are %v: %s", got, diff)
	}
}

func TestAFiledReportOutlastsItsSubject(t *testing.T) {
	h := open(t, "VIRTUOZ_OPENING_BALANCE", "")
	subject, admin := h.joins("zarina", rbac.Customer), h.joins("aigul", rbac.Admin)
	report := h.post(admin, "/compliance/reports", body{
		"jurisdiction": "US", "type": "SAR", "status": "filed", "narrative": "Layering", "subject_user_id": subject.ID,
	}, "report_id")
	before := h.exports(admin, report, "json")
	for _, status := range []string{"closed", "erased"} {
		h.post(admin, "/admin/users/"+subject.ID+"/status", body{"status": status, "reason": "She has asked for it."}, "")
	}
	after := h.exports(admin, report, "json")
	if after != before || !strings.Contains(after, subject.Email) {
		t.Errorf("the export was\n%s\nand is\n%s", before, after)
	}
}

func TestALongPeriodIsExportedWholeOrNotAtAll(t *testing.T) {
	const customers, currencies = 150, 7
	h := open(t, append(pagetest.Secrets(), "VIRTUOZ_OPENING_BALANCE", "USD:1,EUR:1,GBP:1,CHF:1,CAD:1,AUD:1,JPY:1")...)
	day := h.Clock.Now().UTC().Format(time.DateOnly)
	for i := range customers - 2 { // The officer and the demo user have balances too.
		h.registers(fmt.Sprint("customer", i), rbac.Customer)
	}
	officer := h.joins("cora", rbac.Compliance)
	report := h.post(officer, "/compliance/reports", body{
		"jurisdiction": "DE", "type": "PERIODIC", "status": "filed", "narrative": "A day", "period_from": day, "period_to": day,
	}, "report_id")
	whole := h.exportOf(officer, report)
	if len(whole.Transactions) != customers*currencies || len(whole.Totals) != currencies || whole.Totals[0].Amount != "150.00" {
		t.Fatalf("%d transactions with the totals %v", len(whole.Transactions), whole.Totals)
	}

	h.Clock.Advance(48 * time.Hour)
	archive := t.TempDir()
	h = house{h.Restored(h.BacksUp(), func(c *node.Config) { c.ArchiveDir = archive })}
	h.archives(day)
	officer.Token = h.post(officer, "/auth/login", body{"email": officer.Email, "password": pagetest.Password}, "access_token")
	check(t, os.Rename(archive, archive+".away"))
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, h.URL+"/api/v1/admin/compliance/reports/"+report+"/export", http.NoBody)
	check(t, err)
	request.Header.Set("Authorization", "Bearer "+officer.Token)
	response, err := http.DefaultClient.Do(request)
	check(t, err)
	check(t, response.Body.Close())
	if response.StatusCode != http.StatusServiceUnavailable {
		t.Errorf("without the archive the export answers %s", response.Status)
	}
	check(t, os.Rename(archive+".away", archive))
	if diff := cmp.Diff(whole, h.exportOf(officer, report)); diff != "" {
		t.Errorf("a restore and the archive have changed the export: %s", diff)
	}
}

// archives closes the books through a day, and moves their history into the archive.
func (h house) archives(day string) {
	through, _ := ledger.ParseDay(day)
	_, err := h.Operator.CloseAll(h.T.Context(), through, nil)
	check(h.T, err)
	_, err = h.Operator.Seal(h.T.Context())
	check(h.T, err)
	check(h.T, h.Operator.Archive(h.T.Context(), false, io.Discard, nil))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestADeadlineFollowsItsJurisdiction(t *testing.T) {
	h := open(t, "VIRTUOZ_FILING_DAYS", "US:30,DE:1,CA.CTR:20")
	officer := h.joins("cora", rbac.Compliance)
	for filing, want := range map[string]string{
		"US SAR": "01-31", "US CTR": "01-16", "DE STR": "01-02", "DE CTR": "01-02", "CA CTR": "01-21", "CA STR": "01-31", "FR CTR": "01-16",
	} {
		report := body{"jurisdiction": filing[:2], "type": filing[3:], "narrative": "Late", "detected_at": "2020-01-01T10:00:00Z"}
		if got := h.post(officer, "/compliance/reports", report, "filing_deadline"); got != "2020-"+want+"T10:00:00.000Z" {
			t.Errorf("%s is due at %s, want %s", filing, got, want)
		}
	}
}
