package ledgerimport

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/http/api"
)

const (
	header  = "date,transaction,reference,description,account,type,currency,debit,credit\n"
	journal = header + "2026-01-15,7,,Café,cash,asset,EUR,1250.50,\n2026-01-15,7,,Café,ann,liability,EUR,,1250.50\n" +
		"2026-01-16,8,r-8,\"'=1,'-2\",ann,liability,EUR,3.00,\n2026-01-16,8,r-8,\"'=1,'-2\",fees,revenue,EUR,,3.00\n"
)

var october = Options{Date: 20757} // its last day, in 2026

func read(t *testing.T, file string, o Options) *Plan {
	t.Helper()
	p, err := Read(strings.NewReader(file), o, func(code string) (int, bool, error) { return money.Decimals(code), money.Of(code).Numeric != "", nil })
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func booked(p *Plan) (lines []string) {
	for _, t := range p.Transactions {
		lines = append(lines, fmt.Sprint(t.Day, " ", t.Reference, " ", t.Description, " ", t.Postings))
	}
	for _, problem := range p.Problems {
		lines = append(lines, fmt.Sprintf("line %d: %s", problem.Line, problem.Reason))
	}
	return lines
}

func TestAJournalIsTheSameHoweverItWasSaved(t *testing.T) {
	want := []string{"2026-01-15 import:7 Café [{cash ann 125050}]", "2026-01-16 r-8 =1,-2 [{ann fees 300}]"}
	for name, file := range map[string]string{
		"as exported": journal,
		"with a mark, CRLF and no last line break": "\uFEFF" + strings.TrimSpace(strings.ReplaceAll(journal, "\n", "\r\n")),
		"German, sorted by account, with a title": "Journal 2026;;\n\n ACCOUNT ;Type;Currency;Credit;Debit;Date;Transaction;Reference;Description\n" +
			"ann;Liabilities;eur;;3;16.01.2026;8;r-8;=1,-2\nann;;EUR;1.250,5;-;15.01.26;007;;Caf\xe9\n;;;;;;;;\ncash;Asset;EUR;0,00;1.250,50 \x80;;007;;\nfees;Income;EUR;3;;16.01.2026;8;;\n",
		"American": strings.NewReplacer("2026-01-15", "1/15/2026", "2026-01-16", "1/16/2026", "1250.50", `"1,250.50"`).Replace(journal),
	} {
		if diff := cmp.Diff(want, booked(read(t, file, Options{}))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestOpeningBalancesAreTheSameInEachForm(t *testing.T) {
	want := []string{
		"2026-10-31 opening:cash Opening balance [{cash equity:import:EUR 500}]",
		"2026-10-31 opening:ann Opening balance [{equity:import:EUR ann 500}]",
	}
	for _, file := range []string{
		"account,type,currency,balance\ncash,asset,EUR,5\nann,liability,EUR,5\nbob,liability,EUR,0\n",
		"account,type,currency,debit,credit\ncash,asset,EUR,5,\nann,liability,EUR,,5\n",
		"name,type,currency,opening,debits,credits,closing\ncash,asset,EUR,1.00,4.00,0.00,5.00\nann,liability,EUR,0.00,0.00,5.00,-5.00\n",
	} {
		if diff := cmp.Diff(want, booked(read(t, file, october))); diff != "" {
			t.Errorf("%s%s", file, diff)
		}
	}
}

func TestAFaultIsNamedWithItsLine(t *testing.T) {
	changed := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(journal) }
	for want, file := range map[string]string{
		"line 2: the transaction is not balanced: debits minus credits are 0.50 EUR": changed(",,1250.50", ",,1250"),
		"line 2: the transaction 1.23E+11 is a number that a spreadsheet":            changed(",7,", ",1.23E+11,"),
		`line 2: "01/02/2026" can be read in two ways`:                               changed("2026-01-15", "01/02/2026"),
		`line 2: "1.250" can be read in two ways`:                                    changed("1250.50", "1.250", "3.00", "3"),
		"line 4: the amount is too large, or has more than the 2 decimals":           changed("3.00", "3.001"),
		`line 4: the debit "3.00 DR" must be a number`:                               changed("3.00", "3.00 DR"),
		`line 2: the currency "EURO" is not`:                                         changed("EUR", "EURO"),
		"line 4: ann has another type or currency above":                             changed("liability,EUR,3", "asset,EUR,3"),
		"line 5: the transaction has the date 2026-01-16 above":                      changed("3.00,\n2026-01-16", "3.00,\n2026-01-17"),
		`line 4: the transaction of line 2 has the reference "r-8" too`:              changed(",7,,", ",7,r-8,"),
		"line 2: the row needs a transaction or a reference":                         changed(",7,", ",,"),
		`line 4: the transaction of line 2 has the reference "import:7" too`:         changed(",8,r-8,", ",007,,"),
		"line 6: the row has no account":                                             journal + "Total,,,,,,,1253.50,1253.50\n",
		"line 1: the amounts must be in the columns":                                 changed("debit,credit", "soll,haben"),
		"line 1: the file has no column date":                                        "account,type,currency,balance\ncash,asset,EUR,5\n",
		"line 2: the balances do not add up: debits minus credits are 5.00 EUR":      "date,account,type,currency,balance\n2026-01-01,cash,asset,EUR,5\n",
		"line 3: cash has a balance in line 2 already":                               "date,account,currency,closing\n2026-01-01,cash,EUR,5\n2026-01-01,cash,EUR,-5\n",
		"line 1: the file is not plain text":                                         "PK\x03\x04",
	} {
		if p := read(t, file, Options{}); len(p.Problems) == 0 || !strings.HasPrefix(booked(p)[len(p.Transactions)], want) {
			t.Errorf("want %s, got %q", want, booked(p))
		}
	}
}

func TestAnIDIsTheSameInEachNumberFormat(t *testing.T) {
	for id, want := range map[string]string{"01001": "1001", "1,001": "1001", "1.001,00": "1001", "1\u00a0001": "1001", "1001.0": "1001", "0": "0", "1.10": "1.10", "A007": "A007"} {
		if got := plainNumber(id); got != want {
			t.Errorf("%q is %q, want %q", id, got, want)
		}
	}
}

func large(accounts int) string {
	file := header + fmt.Sprintf("2026-01-15,big,,,cash,asset,EUR,%d,\n", accounts)
	for i := range accounts {
		file += fmt.Sprintf("2026-01-15,big,,,c%d,liability,EUR,,1\n", i)
	}
	return file
}

// checkPlan wants steps that a node takes, and returns the balances that they leave.
func checkPlan(t *testing.T, p *Plan) map[string]ledger.Amount {
	t.Helper()
	balances := map[string]ledger.Amount{}
	for step := range p.steps() {
		if wrong := step.Check(); wrong != nil {
			t.Fatalf("%+v: %v", step, wrong)
		}
		for _, one := range step.Transactions {
			for name, net := range one.nets() {
				balances[name] += net
			}
		}
	}
	return balances
}

func TestALargeTransactionLeavesNothingInEquity(t *testing.T) {
	for accounts, parts := range map[int]int{MaxLegs - 1: 1, MaxLegs: 3, 1000: 8} {
		p := read(t, large(accounts), Options{})
		b := checkPlan(t, p)
		if diff := cmp.Diff([]any{parts, "import:big", ledger.Amount(100 * accounts), ledger.Amount(-100), ledger.Amount(0)},
			[]any{len(p.Transactions), p.Transactions[0].Reference, b["cash"], b["c99"], b["equity:import:EUR"]}); diff != "" {
			t.Errorf("%d accounts: %s", accounts, diff)
		}
	}
}

// failing is a node that finds everything new, and stops answering after some steps that book.
type failing struct{ steps int }

func (*failing) Begin(Beginning) error { return nil }

func (n *failing) Take(s Step, dryRun bool) (Outcome, error) {
	if !dryRun {
		if n.steps--; n.steps < 0 {
			return Outcome{}, errors.New("gone")
		}
	}
	return Outcome{Opened: len(s.Accounts), Booked: len(s.Transactions)}, nil
}

func TestARunThatStopsCountsWhatItHasBooked(t *testing.T) {
	sum, err := read(t, large(300), Options{}).Run(&failing{steps: 1}, false, func(string, uint64, uint64) {})
	if err == nil || sum.Accounts != (Count{New: stepItems}) || sum.Transactions != (Count{}) {
		t.Errorf("got %+v, %v", sum, err)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(journal, false)
	f.Add(wholeCopy+copiedHold, false)
	f.Add("name;type;currency;overdraft\nann;liability;KWD;1,5\nbob;asset;JPY;unlimited\n", false)
	f.Add("account,type,currency,balance\ncash,asset,EUR,5\nequity:import:EUR,equity,EUR,5\n", true)
	f.Fuzz(func(t *testing.T, file string, dated bool) {
		if cell := api.Cell(file); !strings.Contains(file, "'") && api.Uncell(cell) != string([]rune(file)) {
			t.Errorf("%q comes back as %q", cell, api.Uncell(cell))
		}
		if p := read(t, file, map[bool]Options{true: october}[dated]); len(p.Problems) == 0 {
			checkPlan(t, p)
		}
	})
}
