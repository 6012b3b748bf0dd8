package books_test

import (
	"encoding/csv"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/service/books"
)

// hledger runs the real program on a journal, and returns the rows below the header of the CSV that it prints.
func hledger(t *testing.T, journal string, arguments ...string) [][]string {
	t.Helper()
	path, err := exec.LookPath("hledger")
	if err != nil {
		t.Skip("hledger is not installed")
	}
	var complaint strings.Builder
	command := exec.CommandContext(t.Context(), path, append([]string{"-f", "-"}, arguments...)...)
	command.Env, command.Stdin, command.Stderr = []string{"LC_ALL=C.UTF-8", "HOME=" + t.TempDir()}, strings.NewReader(journal), &complaint
	out, err := command.Output()
	if err != nil {
		t.Fatalf("hledger %v: %v\n%s", arguments, err, &complaint)
	}
	file := csv.NewReader(strings.NewReader(string(out)))
	file.FieldsPerRecord = -1 // An empty total has no second field.
	rows, err := file.ReadAll()
	if err != nil {
		t.Fatalf("hledger %v: %v\n%s", arguments, err, out)
	}
	return rows[min(len(rows), 1):]
}

// awkwardTexts have a meaning in hledger's syntax, or end a line.
var awkwardTexts = []string{
	"rent\n    a  1000.00 EUR\n    B  -1000.00 EUR", "a\r\ninclude other.journal", "a\u2028b\u0085c\vd\x1be", "x ; date:2001-01-01", "; [2001-01-01]", "date:never",
	"[2001/1/1=2002/2/2]", "a | b | c", "|", "* cleared", "! pending", "(code) text", "(", ")", "=2001-01-01", "=SUM(A1)", "# comment", "comment",
	"  two  spaces\t", " ", `"quoted" \`, "Оплата за ноябрь", "\u202etxet", "家賃 🏠",
}

func TestHledgerAcceptsTheJournalAndComputesTheSameBalances(t *testing.T) {
	p := newPaperBooks(t, 60)
	for i, text := range awkwardTexts {
		p.post("", text)
		p.post(text, awkwardTexts[(i+1)%len(awkwardTexts)])
	}
	today := ledger.DayOf(p.Clock)
	for _, s := range []books.Scope{{}, {From: today - 20, To: today - 2}, {Ledger: "c1"}, {Ledger: "c10", From: today - 9}, {Ledger: "c1", To: today - 500}} {
		journal := p.file(p.open(s.Ledger), books.Request{Scope: s, Report: books.JournalReport, Format: "hledger"})
		hledger(t, journal, "check", "--strict", "ordereddates")
		var want, got []string
		for _, row := range p.trial(s, 0) {
			if row.Closing != 0 {
				want = append(want, row.Name+" "+row.Decimal(row.Closing)+" "+row.Currency)
			}
		}
		for _, row := range hledger(t, journal, "balance", "--flat", "--no-total", "-O", "csv") {
			got = append(got, row[0]+" "+strings.ReplaceAll(row[1], `"`, ""))
		}
		p.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want)))

		// No text has become a second date, a status or a comment.
		want, got = nil, nil
		for _, transaction := range p.journal(s) {
			for _, leg := range transaction.Legs {
				want = append(want, strings.Join([]string{transaction.Day.String(), "", "", transaction.ID, "", leg.Name}, ","))
			}
		}
		for _, row := range hledger(t, journal, "print", "code:.", "-O", "csv") {
			got = append(got, strings.Join(slices.Concat(row[1:5], row[6:8]), ","))
		}
		p.Equal(got, want)
	}
}

func TestTheJournalOfAPeriodGivesHledgerTheIncomeOfThatPeriod(t *testing.T) {
	o := newOffice(t)
	o.CreateLedger("shop")
	o.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	o.OpenAccounts(ledger.Revenue, "EUR", book.Unlimited, "fees")
	first := ledger.DayOf(o.Clock) - 10
	for day, amount := range map[ledger.Day]ledger.Amount{first - 1: 70000, first: 250} {
		fsmtest.Must(o.Machine, book.Post, book.Draft{Postings: []book.Posting{bank.Move("cash", "fees", amount)}, Day: day})
	}
	journal := o.file(o.open("shop"), books.Request{Scope: books.Scope{Ledger: "shop", From: first}, Report: books.JournalReport, Format: "hledger"})
	if want := (first - 1).String() + " Balances brought forward"; !strings.Contains(journal, want) {
		t.Errorf("want %q in\n%s", want, journal)
	}
	o.Equal(hledger(t, journal, "balance", "--no-total", "-O", "csv", "--begin", first.String(), "fees"), [][]string{{"fees", "-2.50 EUR"}})
	o.Equal(hledger(t, journal, "balance", "--no-total", "-O", "csv", "cash"), [][]string{{"cash", "702.50 EUR"}})
}
