package books

import (
	"bufio"
	"cmp"
	"encoding/csv"
	"encoding/json/v2"
	"fmt"

	"coffer/fsm/ledger"
	"coffer/store/visible"
)

// FigureView is a Figure in JSON.
type FigureView struct {
	Name     string        `json:"name"`
	Type     string        `json:"type"`
	Currency string        `json:"currency"`
	Amount   ledger.Amount `json:"amount" doc:"Positive on the account's normal side"`
}

// IncomeTotal is the bottom line of an income statement in one currency.
type IncomeTotal struct {
	Currency string        `json:"currency"`
	Revenue  ledger.Amount `json:"revenue"`
	Expenses ledger.Amount `json:"expenses"`
	Result   ledger.Amount `json:"result" doc:"Revenue less expenses"`
}

// BalanceTotal is the bottom line of a balance sheet in one currency.
type BalanceTotal struct {
	Currency    string        `json:"currency"`
	Assets      ledger.Amount `json:"assets" doc:"The sum of the other four"`
	Liabilities ledger.Amount `json:"liabilities"`
	Equity      ledger.Amount `json:"equity"`
	Retained    ledger.Amount `json:"retained" doc:"Revenue less expenses before from"`
	Result      ledger.Amount `json:"result" doc:"Revenue less expenses since from"`
}

// IncomeStatementView describes the JSON of an income statement, which is written while it is read.
type IncomeStatementView struct {
	From   string        `json:"from"`
	To     string        `json:"to"`
	Items  []FigureView  `json:"items" doc:"By name, without those of 0"`
	Totals []IncomeTotal `json:"totals"`
}

// BalanceSheetView is the same for a balance sheet.
type BalanceSheetView struct {
	From   string         `json:"from"`
	Date   string         `json:"date"`
	Items  []FigureView   `json:"items" doc:"By name, without those of 0"`
	Totals []BalanceTotal `json:"totals"`
}

func ofFinancial(write func(*bufio.Writer, Financial) error) writer {
	return func(out *bufio.Writer, books Source, r Request) error {
		f, err := r.Financial(books)
		if err != nil {
			return err
		}
		return write(out, f)
	}
}

func financialJSON(out *bufio.Writer, f Financial) (failed error) {
	last := "date"
	if f.isIncome() {
		last = "to"
	}
	_, _ = fmt.Fprintf(out, `{"from":"%s","%s":"%s","items":`, f.From, last, f.To) // The next write reports a failure.
	var totals BottomLines
	view := func(g Figure) (FigureView, error) { return FigureView{g.Name, g.Type(), g.Currency, g.Amount}, nil }
	err := json.MarshalWrite(out, streamed[Figure, FigureView]{f.Figures(&totals), view, &failed})
	if err != nil {
		return cmp.Or(failed, err)
	}
	views := make([]any, len(totals))
	for i, b := range totals {
		views[i] = BalanceTotal{b.Code, b.Assets, b.Liabilities, b.Equity, b.Retained, b.Result}
		if f.isIncome() {
			views[i] = IncomeTotal{b.Code, b.Revenue, b.Expenses, b.Result}
		}
	}
	encoded, err := json.Marshal(views)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, `,"totals":%s}`+"\n", encoded)
	return err
}

// financialCSV ends with the totals, as rows of the type total.
func financialCSV(out *bufio.Writer, f Financial) error {
	var totals BottomLines
	err := writeCSV(out, f.Figures(&totals), []string{"name", "type", "currency", "amount"}, func(g Figure) [][]string {
		return [][]string{{g.Name, g.Type(), g.Currency, g.Decimal(g.Amount)}}
	})
	file := csv.NewWriter(out) // It shares the buffer, so only the caller flushes.
	for _, b := range totals {
		for _, s := range f.sections() {
			for _, t := range s.totals {
				if err == nil && t.name != "" {
					err = file.Write([]string{t.name, "total", b.Code, Account{Decimals: b.Decimals}.Decimal(t.of(&b))})
				}
			}
		}
	}
	return err
}

func financialTable(out *bufio.Writer, f Financial) error {
	_, _ = visible.Fprintf(out, "%s of %s, %s\n", f.Title(), cmp.Or(f.Ledger, "all ledgers"), f.Period()) // The next write reports a failure.
	t := table{out: out, sides: "lrl"}
	for l, err := range f.Lines() {
		switch {
		case err != nil:
		case l.IsHeading:
			err = cmp.Or(t.add(), t.add(l.Name))
		case l.IsTotal:
			err = t.add(l.Name, l.Decimal(l.Amount), l.Currency)
		default:
			err = t.add("  "+l.Name, l.Decimal(l.Amount), l.Currency)
		}
		if err != nil {
			return err
		}
	}
	return t.flush()
}
