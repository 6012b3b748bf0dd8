package books_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/ledger"
	"coffer/http/service/bank/statement"
	"coffer/http/service/books"
)

func camtCases() map[string]books.Statement {
	long := madeStatement(ledger.Liability, 0, lineOf(1, strings.Repeat("я", 200), strings.Repeat("ж", 300)+strings.Repeat(" слово", 100)))
	long.Name, long.From = "customers:"+strings.Repeat("a", 190), 0
	yen, never := madeStatement(ledger.Liability, 7, lineOf(-7, "", "")), madeStatement(ledger.Liability, 0)
	yen.Currency, yen.Decimals, never.From = "JPY", 0, 0
	return map[string]books.Statement{
		"overdrawn, with equal lines": madeStatement(ledger.Liability, -50, lineOf(-250, "", "Coffee"), lineOf(-250, "", "Coffee"), lineOf(100, "order-17", "")),
		"an asset":                    madeStatement(ledger.Asset, 1000, lineOf(500, "", "Deposit")),
		"markup and controls":         madeStatement(ledger.Liability, 0, lineOf(1, "<&\x00\">", "]]></Ustrd>\x1b\uFFFE\xff\n😀"), lineOf(1, "\x01", " \x02")),
		"empty":                       madeStatement(ledger.Liability, 5),
		"long texts":                  long, "no decimals": yen, "never used": never,
	}
}

func importedCamt(t *testing.T, s books.Statement) statement.Statement {
	t.Helper()
	file, err := statement.Read(bytes.NewReader(statementFile(t, "camt.053", s)), statement.Options{})
	if err != nil || len(file.Statements) != 1 {
		t.Fatal(file, err)
	}
	return file.Statements[0]
}

func TestTheImporterReadsOurCamt(t *testing.T) {
	for name, s := range camtCases() {
		t.Run(name, func(t *testing.T) {
			read := importedCamt(t, s)
			got, want := []string{fmt.Sprint(read.Opening.Amount, read.Closing.Amount)}, []string{fmt.Sprint(int64(s.Opening), int64(s.Closing))}
			for _, e := range read.Entries {
				got = append(got, fmt.Sprintln(e.Reference, e.ValueDay, e.Amount, e.Currency))
			}
			for l, err := range s.Lines {
				if err != nil {
					t.Fatal(err)
				}
				want = append(want, fmt.Sprintln(l.ID, 20261102, int64(l.Amount), s.Currency))
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestCamtKeepsTextsWhole(t *testing.T) {
	words, reference := strings.Repeat("слово ", 50)+"<&>", strings.Repeat("r", 36)
	read := importedCamt(t, madeStatement(ledger.Liability, 0, lineOf(1, "order-17", words), lineOf(1, reference, "Rent")))
	first, second := read.Entries[0], read.Entries[1]
	got := []string{read.Accounts[0], first.EndToEnd, strings.ReplaceAll(first.Text, "\n", " "), second.EndToEnd, second.Text}
	if diff := cmp.Diff([]string{"CUSTOMERS:ANN", "order-17", words, "", "Rent\n" + reference}, got); diff != "" {
		t.Error(diff)
	}
}

func TestCamtTellsLongNamesApart(t *testing.T) {
	one, other := madeStatement(ledger.Liability, 0), madeStatement(ledger.Liability, 0)
	one.Name, other.Name = strings.Repeat("a", 199)+"1", strings.Repeat("a", 199)+"2"
	if a, b := importedCamt(t, one), importedCamt(t, other); a.Accounts[0] == b.Accounts[0] || a.ID == b.ID {
		t.Errorf("both are %s, %s", a.Accounts, a.ID)
	}
}

func TestCamtFollowsThePublishedSchema(t *testing.T) {
	cases, schema := camtCases(), camtSchema(t)
	largest := madeStatement(ledger.Liability, 0, lineOf(1e18-1, "", ""), lineOf(1-1e18, "", ""), lineOf(1e18-1, "", ""))
	largest.Currency, largest.Decimals = "PTS", 5
	cases["18 digits with 5 decimals"] = largest
	for name, s := range cases {
		if said, err := readWith(t, statementFile(t, "camt.053", s), "xmllint", "--noout", "--nonet", "--schema", schema, "-"); err != nil {
			t.Errorf("%s: %v: %s", name, err, said)
		}
	}
	wrong := bytes.ReplaceAll(statementFile(t, "camt.053", largest), []byte("PTS"), []byte("POINTS"))
	if _, err := readWith(t, wrong, "xmllint", "--noout", "--nonet", "--schema", schema, "-"); err == nil {
		t.Error("the schema takes anything")
	}
}

func TestCamtRefusesWhatTheSchemaCannotSay(t *testing.T) {
	points, coins := madeStatement(ledger.Liability, 0), madeStatement(ledger.Liability, 0)
	points.Currency, coins.Currency, coins.Decimals = "POINTS", "BTC", 8
	refusesStatement(t, "camt.053", points, "three letters")
	refusesStatement(t, "camt.053", coins, "5 decimals")
	refusesStatement(t, "camt.053", madeStatement(ledger.Liability, -1e18), "18 digits")
	refusesStatement(t, "camt.053", madeStatement(ledger.Liability, 0, lineOf(1, "", ""), lineOf(1e18, "", ""), lineOf(-1e18, "", "")), "18 digits")
}
