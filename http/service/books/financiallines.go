package books

import (
	"iter"

	"coffer/fsm/ledger"
)

// FinancialLine is a line of a financial statement as people read it. A heading has only a name.
type FinancialLine struct {
	Figure
	IsHeading bool
	IsTotal   bool // its name says of what, and it has no type
}

// section is the accounts of one type, and the totals below them.
type section struct {
	title  string
	kind   ledger.Kind
	totals []total
}

// total is one member of the bottom line, with its name in JSON and CSV and its words for people.
// One without a name is for people only.
type total struct {
	name, words string
	of          func(*Bottom) ledger.Amount
}

// noAccounts is the kind of a section that has only totals.
const noAccounts ledger.Kind = 0

var (
	incomeSections = []section{
		{"Revenue", ledger.Revenue, []total{{"revenue", "Total revenue", func(b *Bottom) ledger.Amount { return b.Revenue }}}},
		{"Expenses", ledger.Expense, []total{{"expenses", "Total expenses", func(b *Bottom) ledger.Amount { return b.Expenses }}}},
		{"Profit or loss", noAccounts, []total{resultTotal}},
	}
	balanceSections = []section{
		{"Assets", ledger.Asset, []total{{"assets", "Total assets", func(b *Bottom) ledger.Amount { return b.Assets }}}},
		{"Liabilities", ledger.Liability, []total{{"liabilities", "Total liabilities", func(b *Bottom) ledger.Amount { return b.Liabilities }}}},
		{"Equity", ledger.Equity, []total{
			{"equity", "Total equity accounts", func(b *Bottom) ledger.Amount { return b.Equity }},
			{"retained", "Retained earnings", func(b *Bottom) ledger.Amount { return b.Retained }},
			resultTotal,
			{"", "Total liabilities and equity", func(b *Bottom) ledger.Amount { return b.Liabilities + b.Equity + b.Retained + b.Result }},
		}},
	}
	resultTotal = total{"result", "Result of the period", func(b *Bottom) ledger.Amount { return b.Result }}
)

func (f Financial) sections() []section {
	if f.isIncome() {
		return incomeSections
	}
	return balanceSections
}

// Title names the statement for people.
func (f Financial) Title() string {
	if f.isIncome() {
		return "Income statement"
	}
	return "Balance sheet"
}

// Period says in words which days count.
func (f Financial) Period() string {
	if f.isIncome() {
		return f.From.String() + " to " + f.To.String()
	}
	return "end of " + f.To.String() + ", with the result from " + f.From.String()
}

// maxKept is how many figures Lines keeps in memory. A longer statement is read again for each section.
const maxKept = 10_000

// Lines iterates over the statement in sections. Any failure but one of reading comes before the first line.
func (f Financial) Lines() iter.Seq2[FinancialLine, error] {
	return func(yield func(FinancialLine, error) bool) {
		var totals BottomLines
		figures, err := f.rereadable(&totals)
		if err != nil {
			yield(FinancialLine{}, err)
			return
		}
		for _, s := range f.sections() {
			if !s.lines(figures, totals, yield) {
				return
			}
		}
	}
}

// rereadable adds the statement up, and returns its figures.
func (f Financial) rereadable(totals *BottomLines) (iter.Seq2[Figure, error], error) {
	var kept []Figure
	for figure, err := range f.Figures(totals) {
		if err != nil {
			return nil, err
		}
		if len(kept) <= maxKept {
			kept = append(kept, figure)
		}
	}
	return func(yield func(Figure, error) bool) {
		if len(kept) > maxKept {
			f.Figures(new(BottomLines))(yield)
			return
		}
		for _, figure := range kept {
			if !yield(figure, nil) {
				return
			}
		}
	}, nil
}

func (s section) lines(figures iter.Seq2[Figure, error], totals BottomLines, yield func(FinancialLine, error) bool) bool {
	if !yield(FinancialLine{Figure: Figure{Account: Account{Name: s.title}}, IsHeading: true}, nil) {
		return false
	}
	for figure, err := range figures {
		if s.kind == noAccounts {
			break
		}
		if err != nil {
			yield(FinancialLine{}, err)
			return false
		}
		if figure.Kind == s.kind && !yield(FinancialLine{Figure: figure}, nil) {
			return false
		}
	}
	for _, t := range s.totals {
		for _, b := range totals {
			sum := Figure{Account{Name: t.words, Currency: b.Code, Decimals: b.Decimals}, t.of(&b)}
			if !yield(FinancialLine{Figure: sum, IsTotal: true}, nil) {
				return false
			}
		}
	}
	return true
}
