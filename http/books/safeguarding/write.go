package safeguarding

import (
	"encoding/csv"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/http/books"
)

// Write writes the report as "json", as "csv" with decimal amounts, or else as tables for a terminal.
// CSV has the figures without their entries, and without the ledgers that are not covered.
func (r Report) Write(to io.Writer, format string) error {
	switch format {
	case "json":
		text, err := json.Marshal(r, jsontext.WithIndent("  "), jsontext.AllowInvalidUTF8(true))
		if err == nil {
			_, err = to.Write(append(text, '\n'))
		}
		return err
	case "csv":
		rows := [][]string{{"api", "account", "currency", "bank", "owed", "own", "unmatched", "inTransit", "difference", "shortfall", "shortfallNow"}}
		for i := range r.Items {
			rows = append(rows, r.Items[i].cells(""))
		}
		return csv.NewWriter(to).WriteAll(rows)
	}
	out := tabwriter.NewWriter(to, 0, 0, 2, ' ', 0)
	if _, err := io.WriteString(out, r.tables()+r.remarks()); err != nil {
		return err
	}
	return out.Flush()
}

func (i *Item) cells(unstated string) []string {
	cells := []string{i.API, i.Account, i.Currency}
	for _, amount := range [...]*ledger.Amount{i.Bank, &i.Owed, &i.Own, &i.Unmatched, &i.InTransit, i.Difference, i.Shortfall, i.ShortfallNow} {
		if amount == nil {
			cells = append(cells, unstated)
		} else {
			cells = append(cells, money.Format(*amount, i.Currency))
		}
	}
	return cells
}

// tables separates its cells by tabs.
func (r Report) tables() string {
	if len(r.Items) == 0 {
		return "No bank account has a statement or holds money at the end of " + r.Date + ".\n"
	}
	var text strings.Builder
	fmt.Fprintf(&text, "At the end of %s\n\nAPI\tACCOUNT\tCURRENCY\tBANK\tOWED\tOWN\tUNMATCHED\tIN TRANSIT\tDIFFERENCE\tSHORTFALL\tSHORTFALL NOW\n", r.Date)
	for i := range r.Items {
		fmt.Fprintln(&text, strings.Join(r.Items[i].cells("-"), "\t"))
	}
	for _, i := range r.Items {
		if len(i.Between) > 0 {
			fmt.Fprintf(&text, "\nBetween the bank and %s, in %s\n\nDATE\tFIGURE\tKIND\tAMOUNT\tREFERENCE\n", i.API, i.Currency)
		}
		for _, e := range i.Between {
			fmt.Fprintf(&text, "%s\t%s\t%s\t%s\t%s\n", e.Date, e.Figure, e.Kind, money.Format(e.Amount, i.Currency), books.OneLine(e.Reference+" "+string(e.Payment)))
		}
		if i.Omitted > 0 {
			fmt.Fprintf(&text, "and %d more\n", i.Omitted)
		}
	}
	return text.String()
}

// remarks says in words what must not be overlooked among the figures.
func (r Report) remarks() string {
	var text strings.Builder
	for _, i := range r.Items {
		if i.IsShort() {
			fmt.Fprintf(&text, "\nThe bank now holds %s %s less than %s owes.\n", money.Format(*i.ShortfallNow, i.Currency), i.Currency, i.API)
		}
	}
	if len(r.NotCovered) > 0 {
		fmt.Fprintf(&text, "\n%s\nGive a ledger one with coffer payment bind.\n", r.NotCoveredText())
	}
	return text.String()
}

// NotCoveredText is the sentence that names the ledgers in NotCovered.
func (r Report) NotCoveredText() string {
	return "Not covered, because the ledger has no bank account: " + strings.Join(r.NotCovered, ", ") + "."
}
