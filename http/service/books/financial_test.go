package books_test

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/http/service/books"
	"coffer/store"
)

// figures are amounts in minor units, by a name and a currency with a space between them.
type figures map[string]int64

// ownFigures reads a statement of Coffer: its items, and its totals under their names in JSON.
func (p *paperBooks) ownFigures(s books.Scope, report string) figures {
	var read struct {
		Items  []books.FigureView
		Totals []map[string]json.RawMessage
	}
	p.Equal(json.Unmarshal([]byte(p.file(p.open(s.Ledger), books.Request{Scope: s, Report: report, Format: "json"})), &read), nil)
	all := figures{}
	for _, item := range read.Items {
		all[item.Name+" "+item.Currency] = int64(item.Amount)
	}
	for _, total := range read.Totals {
		for name, number := range total {
			var amount int64
			if name != "currency" && json.Unmarshal(number, &amount) == nil && amount != 0 {
				all["="+name+" "+strings.Trim(string(total["currency"]), `"`)] = amount
			}
		}
	}
	return all
}

// hledgerFigures reads a report of hledger. Each total takes the next of some names, and is left out for an empty one.
// The names are flattened for it, because hledger 1.25 leaves out an account below one of another type.
func hledgerFigures(t *testing.T, journal string, withAccounts bool, totals []string, arguments ...string) figures {
	all := figures{}
	for _, row := range hledger(t, journal, append(arguments, "--alias", "/:/=~", "--flat", "-O", "csv")...) {
		name := strings.ReplaceAll(row[0], "~", ":")
		isTotal := strings.EqualFold(strings.TrimSuffix(name, ":"), "total") || name == "Net:"
		if isTotal {
			name = "=" + totals[0]
			totals = totals[1:]
		}
		if name == "=" || !isTotal && !withAccounts {
			continue
		}
		for amount := range strings.SplitSeq(row[len(row)-1], ", ") {
			number, currency, isAmount := strings.Cut(strings.ReplaceAll(amount, `"`, ""), " ")
			_, fraction, _ := strings.Cut(number, ".")
			units, ok := money.ParseDecimal(strings.TrimPrefix(number, "-"), len(fraction))
			if number != "" && number[0] == '-' {
				units = -units
			}
			if isAmount && ok && units != 0 {
				all[name+" "+currency] = units
			}
		}
	}
	return all
}

func TestFinancialStatementsAreThoseOfHledger(t *testing.T) {
	p := newPaperBooks(t, 80)
	p.Advance(110 * store.Day) // The books now cross the end of a year.
	for range 80 {
		p.post("", "")
	}
	p.CloseThrough("c1", ledger.DayOf(p.Clock)-101)
	mount := p.ArchiveAway()
	mount()
	for _, name := range []string{"c1", "c10", ""} {
		journal := p.file(p.open(name), books.Request{Scope: books.Scope{Ledger: name}, Report: books.JournalReport, Format: "hledger"})
		for range 2 {
			to := ledger.DayOf(p.Clock) - ledger.Day(p.random.IntN(200))
			s := books.Scope{Ledger: name, From: (to - ledger.Day(p.random.IntN(31))) * ledger.Day(p.random.IntN(2)), To: to}
			from, end := s.From.String(), (to + 1).String()
			if s.From == 0 {
				from = to.String()[:4] + "-01-01"
			}
			income := hledgerFigures(t, journal, true, []string{"revenue", "expenses", "result"}, "incomestatement", "-b", from, "-e", end)
			p.Equal(p.ownFigures(s, books.IncomeStatementReport), income)

			sheet := hledgerFigures(t, journal, true, []string{"assets", "liabilities", "equity", ""}, "balancesheetequity", "-e", end)
			maps.Copy(sheet, hledgerFigures(t, journal, false, []string{"", "", "retained"}, "incomestatement", "-e", from))
			maps.Copy(sheet, hledgerFigures(t, journal, false, []string{"", "", "result"}, "incomestatement", "-b", from, "-e", end))
			p.Equal(p.ownFigures(s, books.BalanceSheetReport), sheet)
		}
	}
}

func TestABalanceSheetBalancesAtEveryDepth(t *testing.T) {
	p := newPaperBooks(t, 100)
	for depth := range 4 {
		s := p.someScope()
		f, err := books.Request{Scope: s, Report: books.BalanceSheetReport, Depth: depth}.Financial(p.open(s.Ledger))
		p.Equal(err, nil)
		var totals books.BottomLines
		listed := gathered(t, f.Figures(&totals))
		for _, b := range totals {
			p.Equal(b.Assets, b.Liabilities+b.Equity+b.Retained+b.Result)
		}
		lines := slices.DeleteFunc(gathered(t, f.Lines()), func(l books.FinancialLine) bool { return l.IsHeading || l.IsTotal })
		p.Equal(len(lines), len(listed))
	}
}

func TestBalanceDaysAreThoseOfTheMomentWhateverIsBookedLater(t *testing.T) {
	p := newPaperBooks(t, 100)
	today := ledger.DayOf(p.Clock)
	s := books.Scope{Ledger: "c1", From: today - 40, To: today - 10, BalanceDays: true}
	want := map[string]ledger.Amount{}
	for day := s.From; day <= s.To; day++ {
		for _, row := range p.trial(books.Scope{Ledger: "c1", To: day}, 0) {
			want[row.Name] += (&ledger.Account{Kind: row.Kind}).Signed(-row.Closing)
		}
	}
	source := p.open("c1")
	for range 30 {
		p.post("", "")
	}
	for _, row := range gathered(t, source.Rows(s, "")) {
		p.Equal(row.BalanceDays, want[row.Name])
	}
}
