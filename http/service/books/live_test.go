package books_test

import (
	"encoding/csv"
	"fmt"
	"io"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/wallet"
	"coffer/http/service/books"
	"coffer/store"
)

// wholeReports are the trial balance, the journal and the statement of one account.
func wholeReports(s books.Scope, account string) []books.Request {
	return []books.Request{
		{Scope: s, Report: books.TrialBalanceReport, Format: "json"},
		{Scope: s, Report: books.JournalReport, Format: "hledger"},
		{Scope: s, Report: books.StatementReport, Format: "csv", Account: account},
	}
}

func TestAReportInSeveralPartsIsTheBooksAtItsStart(t *testing.T) {
	o := newOffice(t)
	o.CreateLedger("shop")
	o.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "bank")
	customers := 0
	join := func(count int) {
		var batch book.Batch
		for range count {
			customers++
			name := fmt.Sprint("customers:", customers*7919%10007)
			o.OpenAccounts(ledger.Liability, "EUR", 0, name)
			postings := []book.Posting{bank.Move("bank", name, ledger.Amount(customers)), bank.Move("bank", "customers:7919", 1)}
			batch.Drafts = append(batch.Drafts, book.Draft{Postings: postings, Day: ledger.DayOf(o.Clock) - ledger.Day(customers%3)})
		}
		fsmtest.Must(o.Machine, book.PostBatch, batch)
	}
	join(1100)
	for i, r := range wholeReports(books.Scope{Ledger: "shop"}, "bank") {
		want, before := o.file(o.open("shop"), r), customers
		o.Equal(strings.Count(want, []string{`"name"`, "\n2026-", "\n"}[i]), before+[]int{1, 0, 1}[i])
		source := o.open("shop")
		o.beforePart = func() { join(3) }
		got := o.file(source, r)
		if o.beforePart = nil; got != want || customers < before+6 {
			t.Errorf("the %s has changed while %d customers came", r.Report, customers-before)
		}
	}
}

// pay transfers an amount between two wallets, and returns the entry.
func (o *office) pay(from, to store.ID, amount ledger.Amount, memo string) (entry string) {
	fsmtest.Must(o.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: amount, Memo: memo})
	o.Bank.Read(func(v *store.View) { entry = ledger.FactAt(v, ledger.Size(v)-1).ID })
	return entry
}

func TestAnErasureTakesOnlyTextsOutOfTheReports(t *testing.T) {
	const text = "for the doctor"
	o := newOffice(t)
	o.Register("ann@example.org")
	from, to := o.Open("KZT", "from", 100_000), o.Open("KZT", "to", 0)
	entries := []string{o.pay(from, to, 5000, text), o.pay(from, to, 7000, text)}
	o.pay(from, to, 9000, "")
	o.CreateLedger("shop")
	o.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "ann", "bob")
	entries = append(entries, fsmtest.Must(o.Machine, book.Post, book.Draft{Postings: []book.Posting{bank.Move("ann", "bob", 5)}, Texts: o.described(text)}).Entry)
	day := ledger.DayOf(o.Clock)
	o.Advance(store.Day)
	o.CloseThrough(identity.AEVION, day)
	all := func() (files string) {
		for _, of := range [][2]string{{identity.AEVION, "customers:" + string(to)}, {"shop", "bob"}} {
			for _, r := range wholeReports(books.Scope{Ledger: of[0], From: day, To: day}, of[1]) {
				files += o.file(o.open(of[0]), r)
			}
		}
		return files
	}
	before := all()
	o.Equal(strings.Count(before, text), 6)
	for _, entry := range entries {
		o.Erase(entry)
	}
	o.Equal(all(), strings.NewReplacer(": "+text, "", " "+text, "", text, "").Replace(before))
}

func TestAReportFailsOnceItsHistoryIsDatedAnew(t *testing.T) {
	o := newOffice(t)
	o.Register("ann@example.org")
	from, to := o.Open("KZT", "from", 100_000), o.Open("KZT", "to", 0)
	for range 1030 { // These are more than one step dates.
		o.pay(from, to, 1, "")
	}
	o.CreateLedger("shop")
	builtIn, own := o.open(identity.AEVION), o.open("shop")
	for _, zone := range []string{"Asia/Almaty", "UTC"} { // The second is the report's own, but its sums are not whole yet.
		o.SetZone(zone)
		for _, r := range wholeReports(books.Scope{Ledger: identity.AEVION}, "funding:KZT") {
			o.Equal(ledger.ErrNotReady.Is(r.Write(io.Discard, builtIn)), true)
		}
		o.Equal(o.file(own, wholeReports(books.Scope{Ledger: "shop"}, "")[0]), `{"items":[],"totals":[]}`+"\n")
	}
}

func TestASumBeyond63BitsIsRefusedAndNeverWrapsAround(t *testing.T) {
	o := newOffice(t)
	o.CreateLedger("shop")
	o.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "a:1", "a:2", "b:1", "b:2")
	o.BookSum("a:1", "b:1", 1<<62)
	o.BookSum("a:2", "b:2", 1<<62)
	r := books.Request{Scope: books.Scope{Ledger: "shop"}, Report: books.TrialBalanceReport, Format: "csv"}
	o.Equal(strings.Count(o.file(o.open("shop"), r), "46116860184273879.04"), 8)
	for format, depth := range map[string]int{"csv": 1, "json": 0, "table": 0} {
		r.Format, r.Depth = format, depth
		o.Equal(ledger.ErrTooLarge.Is(r.Write(io.Discard, o.open("shop"))), true)
	}
}

func TestCSVKeepsFormulasAsTextAndAmountsAsNumbers(t *testing.T) {
	o := newOffice(t)
	o.CreateLedger("shop")
	o.OpenAccounts(ledger.Liability, "KWD", book.Unlimited, "ann", "bob")
	cells := func(report string) []string {
		rows, err := csv.NewReader(strings.NewReader(o.file(o.open("shop"), books.Request{Scope: books.Scope{Ledger: "shop"}, Report: report, Format: "csv", Account: "ann"}))).ReadAll()
		o.Equal(err, nil)
		return rows[len(rows)-1]
	}
	for text, want := range map[string]string{
		"=1+1": "'=1+1", "+49 30": "'+49 30", "-5": "'-5", "@SUM(A1)": "'@SUM(A1)", " =1": " '=1", "a;=1": "a;'=1", "a\n=1": "a\n'=1", `Аренда, "май" 1+1`: `Аренда, "май" 1+1`,
	} {
		fsmtest.Must(o.Machine, book.Post, book.Draft{
			Postings: []book.Posting{bank.Move("ann", "bob", 1050)}, Texts: o.described(text), Reference: book.Reference{Text: text, Facts: []byte{1}},
		})
		o.Equal(cells(books.JournalReport)[2:], []string{want, want, "bob", "KWD", "", "1.050"})
		o.Equal(cells(books.StatementReport)[2:5], []string{want, want, "-1.050"})
	}
}
