package safeguarding

import (
	"encoding/csv"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/store/visible"
)

// Write writes the report as "json", as "csv" with decimal amounts, or else as tables for a terminal.
// CSV has the figures without their entries, without the cover, and without the ledgers that are not covered.
func (r Report) Write(to io.Writer, format string) error {
	switch format {
	case "json":
		text, err := json.Marshal(r, jsontext.WithIndent("  "), jsontext.AllowInvalidUTF8(true))
		if err == nil {
			_, err = to.Write(append(text, '\n'))
		}
		return err
	case "csv":
		rows := [][]string{{"api", "account", "currency", "bank", "owed", "own", "unmatched", "inTransit", "difference", "shortfall", "shortfallNow", "carriedFrom"}}
		for i := range r.Items {
			rows = append(rows, append(r.Items[i].cells(""), r.Items[i].CarriedFrom))
		}
		return csv.NewWriter(to).WriteAll(rows)
	}
	table := visible.NewTable(to)
	r.addFigures(table)
	r.addCover(table)
	r.addRemarks(table)
	return table.Flush()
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

// addFigures adds the figures of each account, and then what lies between the bank and the books.
func (r Report) addFigures(table *visible.Table) {
	if len(r.Items) == 0 {
		table.Printf("No bank account has a statement or holds money at the end of %s.\n", r.Date)
		return
	}
	table.Printf("At the end of %s\n\nAPI\tACCOUNT\tCURRENCY\tBANK\tOWED\tOWN\tUNMATCHED\tIN TRANSIT\tDIFFERENCE\tSHORTFALL\tSHORTFALL NOW\n", r.Date)
	for i := range r.Items {
		table.Row(r.Items[i].cells("-")...)
	}
	for _, i := range r.Items {
		if len(i.Between) > 0 {
			table.Printf("\nBetween the bank and %s, in %s\n\nDATE\tFIGURE\tKIND\tAMOUNT\tREFERENCE\n", i.API, i.Currency)
		}
		for _, e := range i.Between {
			table.Printf("%s\t%s\t%s\t%s\t%s\n", e.Date, e.Figure, e.Kind, money.Format(e.Amount, i.Currency), strings.TrimSpace(e.Reference+" "+string(e.Payment)))
		}
		if i.Omitted > 0 {
			table.Printf("and %d more\n", i.Omitted)
		}
	}
}

func (r Report) addCover(table *visible.Table) {
	if len(r.Cover) > 0 {
		table.Printf("\nNow, in currencies without a balance from a bank\n\nAPI\tCURRENCY\tOWED\tON CHAIN\tIN DOLLARS\tBY HAND\tUNCOVERED\n")
	}
	for _, c := range r.Cover {
		format := func(amount ledger.Amount) string { return money.Format(amount, c.Currency) }
		table.Row(c.API, c.Currency, format(c.Owed), format(c.OnChain), format(c.InDollars), format(c.ByHand), format(c.Uncovered))
	}
}

// addRemarks says in words what must not be overlooked among the figures.
func (r Report) addRemarks(table *visible.Table) {
	for _, i := range r.Items {
		if i.CarriedFrom != "" {
			table.Printf("\nNo statement in %s closes on this day for %s. The bank's balance is carried over from %s, with the lines booked since.\n", i.Currency, i.API, i.CarriedFrom)
		}
		if i.IsShort() {
			table.Printf("\nThe bank now holds %s %s less than %s owes.\n", money.Format(*i.ShortfallNow, i.Currency), i.Currency, i.API)
		}
		if i.IsShort() && i.IsHeldInDollars() {
			table.Printf("Pay the same amount in US dollars into the bank account, because dollars at the bank cover this currency.\n")
		}
		if i.BehindUSDC > 0 {
			table.Printf("\n%s\n", i.DrawableText())
		}
		if i.BehindExchange > 0 {
			table.Printf("\n%s\n", i.BehindExchangeText())
		}
	}
	for _, c := range r.Cover {
		if c.Uncovered > 0 {
			table.Printf("\nNo bank statement and no blockchain balance covers %s %s that %s owes.\n", money.Format(c.Uncovered, c.Currency), c.Currency, c.API)
		}
	}
	if len(r.NotCovered) > 0 {
		table.Printf("\n%s\nAdd a bank account to a ledger with coffer payment bind --ledger NAME.\n", r.NotCoveredText())
	}
}

// NotCoveredText is the sentence that names the ledgers in NotCovered.
func (r Report) NotCoveredText() string {
	return "Not covered, because the ledger has no bank account: " + strings.Join(r.NotCovered, ", ") + "."
}

// DrawableText is the sentence that tells the dollars behind USDC from those that may be drawn.
func (i *Item) DrawableText() string {
	const text = "%s USD must stay at the bank to cover the USDC that %s owes, so only %s USD of your own funds may be withdrawn."
	return fmt.Sprintf(text, money.Format(i.BehindUSDC, i.Currency), i.API, money.Format(i.Drawable(), i.Currency))
}

// BehindExchangeText is the sentence that says why Owed is more than the customers' balances in this currency.
func (i *Item) BehindExchangeText() string {
	const text = "Customers of %s have changed %s %s into another currency, which you do not hold in full. " +
		"This money counts as owed, not as your own, until you have bought that currency."
	return fmt.Sprintf(text, i.API, money.Format(i.BehindExchange, i.Currency), i.Currency)
}
