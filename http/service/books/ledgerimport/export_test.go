package ledgerimport

import (
	"iter"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/ledger"
	"coffer/http/service/books"
	"coffer/ledgerchain"
)

var (
	dinarCash = books.Account{Name: "cash", Kind: ledger.Asset, Currency: "KWD", Decimals: 3}
	dinarFees = books.Account{Name: "fees", Kind: ledger.Revenue, Currency: "KWD", Decimals: 3}
)

// oneFee is a ledger with one transaction of 7.250 KWD.
type oneFee struct {
	books.Source
	reference, description string
}

func (f oneFee) Transactions(books.Scope) iter.Seq2[books.Transaction, error] {
	entry := books.Entry{ID: ledgerchain.TransactionID(2, 0, [8]byte{1}), Day: october.Date, Reference: f.reference, Description: f.description}
	return func(yield func(books.Transaction, error) bool) {
		yield(books.Transaction{Entry: entry, Legs: []books.Leg{{Account: dinarCash, Debit: 7250}, {Account: dinarFees, Debit: -7250}}}, nil)
	}
}

func (oneFee) Rows(books.Scope, string) iter.Seq2[books.Row, error] {
	return func(yield func(books.Row, error) bool) {
		if yield(books.Row{Account: dinarCash, Debits: 7250, Closing: 7250}, nil) {
			yield(books.Row{Account: dinarFees, Credits: 7250, Closing: -7250}, nil)
		}
	}
}

func (f oneFee) export(t *testing.T, report string) string {
	t.Helper()
	var file strings.Builder
	if err := (books.Request{Report: report, Format: "csv"}).Write(&file, f); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestAnExportedJournalIsImportedAsItIs(t *testing.T) {
	for _, text := range []string{"Fee", "'s-Hertogenbosch", "'17'", "''", "  padded ", "=1+1", `="x"`, `say "when"`, "\u200fמס", "Rows\n101,102,103,104,105,106,107,108\n"} {
		want := oneFee{reference: strings.ReplaceAll(text, "\n", " "), description: text}
		p := read(t, want.export(t, books.JournalReport), Options{})
		if diff := cmp.Diff([]string{"2026-10-31 " + want.reference + " " + text + " [{cash fees 7250}]"}, booked(p)); diff != "" {
			t.Errorf("%q: %s", text, diff)
		}
	}
}

func TestAnExportedTrialBalanceHasADecimalPoint(t *testing.T) {
	p := read(t, oneFee{}.export(t, books.TrialBalanceReport), october)
	if got := checkPlan(t, p)["cash"]; got != 7250 {
		t.Errorf("cash has %d: %q", got, booked(p))
	}
}

func TestOnlyAnExportIsTakenOnTrust(t *testing.T) {
	foreign := strings.NewReplacer(ledgerchain.TransactionID(2, 0, [8]byte{1}), "17")
	journal := oneFee{}.export(t, books.JournalReport)
	wantNamed(t, read(t, foreign.Replace(journal), Options{}).Problems, "can be read in two ways")
	wantNamed(t, read(t, strings.ReplaceAll(journal, "7.250", `"7,250"`), Options{}).Problems, "can be read in two ways")
	listing := oneFee{description: "Rows\n101,102,103,104,105,106,107,108"}.export(t, books.JournalReport)
	wantNamed(t, read(t, foreign.Replace(listing), Options{}).Problems, "looks like further rows")
}

func TestAWordKeepsItsApostropheInAnyFile(t *testing.T) {
	for written, want := range map[string]string{" 's-Hertogenbosch": "'s-Hertogenbosch", "'0042": "0042", "'=1": "=1"} {
		if got := read(t, strings.ReplaceAll(journal, "Café", written), Options{}).Transactions[0].Description; got != want {
			t.Errorf("%q is %q, want %q", written, got, want)
		}
	}
}

func TestAReferenceIsKnownWithoutItsPadding(t *testing.T) {
	if got := (&Transaction{Reference: "'order "}).aliases(); !slices.Contains(got, "order") {
		t.Errorf("got %q", got)
	}
}

func TestTheImportOfAnExportWarnsOfWhatThatLacks(t *testing.T) {
	warnings := func(file string, o Options) string {
		sum, err := read(t, file, o).Run(&failing{}, true, func(string, uint64, uint64) {})
		if err != nil {
			t.Fatal(err)
		}
		return strings.Join(sum.Warnings, "\n")
	}
	ofAccounts := warnings(oneFee{}.export(t, books.TrialBalanceReport), Options{OnlyAccounts: true})
	ofJournal := warnings(oneFee{}.export(t, books.JournalReport), Options{})
	if !strings.Contains(ofAccounts, "frozen") || !strings.Contains(ofAccounts, "unused") || !strings.Contains(ofJournal, "reversed again") {
		t.Errorf("got %q and %q", ofAccounts, ofJournal)
	}
	if got := warnings(journal, Options{}); got != "" {
		t.Errorf("another system's journal gets %q", got)
	}
}
