package books_test

import (
	"bytes"
	"fmt"
	"testing"

	"coffer/http/service/books"
)

func TestThePDFOfAVerificationHasEveryLedgerOnItsPages(t *testing.T) {
	v := books.Verification{
		Facts: [][2]string{{"Installation", "bank.example/main"}}, Verdict: "Verified.", Proved: []string{"It adds up."}, NotCovered: []string{"Holds."},
		Checks: []books.VerifiedCheck{{Name: "manifest", Result: "ok", Note: "6 files", Explanation: "It is signed."}},
	}
	want := []string{"Installation bank.example/main Verified.", "It adds up.", "Holds.", "manifest ok 6 files It is signed.", "Page 2 of"}
	for i := range 40 {
		rows := [][]string{{"Currency", "Debits"}, {"EUR", fmt.Sprint(i, ".50")}}
		v.Ledgers = append(v.Ledgers, books.VerifiedLedger{Heading: fmt.Sprint("Ledger shop", i), Rows: rows})
		want = append(want, fmt.Sprintf("Ledger shop%d Currency Debits EUR %[1]d.50", i))
	}
	var file bytes.Buffer
	if err := v.WritePDF(&file); err != nil {
		t.Fatal(err)
	}
	text, err := readWith(t, file.Bytes(), "pdftotext", "-layout", "-", "-")
	if err != nil {
		t.Fatal(err, text)
	}
	pageSays(t, books.OneLine(text), want...)
}
