package books_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"coffer/http/service/books"
	"coffer/snapshot/audit"
)

func verificationText(t *testing.T, r *audit.Report) string {
	t.Helper()
	var file bytes.Buffer
	if err := books.WriteVerification(&file, r, time.Unix(0, 0)); err != nil {
		t.Fatal(err)
	}
	text, err := readWith(t, file.Bytes(), "pdftotext", "-layout", "-", "-")
	if err != nil {
		t.Fatal(err, text)
	}
	return books.OneLine(text)
}

func TestThePDFOfAVerificationHasEveryLedgerOnItsPages(t *testing.T) {
	summary := &audit.Summary{Installation: "bank.example/main", ExportedAt: time.Date(2026, 4, 1, 8, 0, 0, 0, time.UTC), Proved: []string{"It adds up."}}
	want := []string{"Installation bank.example/main", "Exported 2026-04-01 08:00:00 UTC", "Verified: no check has failed.", "It adds up.", "Page 2 of"}
	for i := range 40 {
		totals := audit.CurrencyTotals{Currency: "EUR", Debits: fmt.Sprint(i, ".50"), Credits: fmt.Sprint(i, ".50"), Assets: "7.00", Liabilities: "6.00"}
		summary.Ledgers = append(summary.Ledgers, audit.LedgerTotals{Name: fmt.Sprint("shop", i), Totals: []audit.CurrencyTotals{totals}})
		want = append(want, fmt.Sprintf("Ledger shop%d: no transactions Currency Debits Credits Assets Liabilities EUR %[1]d.50 %[1]d.50 7.00 6.00", i))
	}
	pageSays(t, verificationText(t, &audit.Report{OK: true, Snapshot: summary}), want...)
}

func TestThePDFOfARefusalSaysWhatHasFailed(t *testing.T) {
	r := &audit.Report{
		ExitCode: audit.ExitSignature, Checks: []audit.Check{{Name: "manifest", Note: "bad_signature"}}, Finding: &audit.Finding{Meaning: "It was changed."},
	}
	pageSays(t, verificationText(t, r), "REFUSED: a check has failed", "It was changed.", "manifest FAILED bad_signature")
}
