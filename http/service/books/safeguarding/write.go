package safeguarding

import (
	"encoding/csv"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/store/visible"
)

// Write writes the report as "json", as "csv" with decimal amounts, or else as tables for a terminal.
// CSV has the figures without their entries and single bank accounts, without the cover, and without the ledgers that are not covered.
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
	amounts := amountCells(i.Currency, unstated, i.Bank, &i.Owed, &i.Own, &i.Unmatched, &i.InTransit, i.Difference, i.Shortfall, i.ShortfallNow)
	return append([]string{i.API, i.Account, i.Currency}, amounts...)
}

func amountCells(currency, unstated string, amounts ...*ledger.Amount) (cells []string) {
	for _, amount := range amounts {
		if amount == nil {
			cells = append(cells, unstated)
		} else {
			cells = append(cells, money.Format(*amount, currency))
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
		cells := r.Items[i].cells("-")
		if len(r.Items[i].BankAccounts) > 0 {
			cells[1] = "see below"
		}
		table.Row(cells...)
	}
	for _, i := range r.Items {
		i.addBankAccounts(table)
		i.addEntries(table)
	}
}

func (i *Item) addBankAccounts(table *visible.Table) {
	if len(i.BankAccounts) == 0 {
		return
	}
	table.Printf("\nBank accounts of %s, in %s\n\nNAME\tACCOUNT\tHOLDS\tBANK\tBOOKS\tUNMATCHED\tIN TRANSIT\tDIFFERENCE\n", i.API, i.Currency)
	for _, b := range i.BankAccounts {
		amounts := amountCells(i.Currency, "-", b.Bank, &b.Books, &b.Unmatched, &b.InTransit, b.Difference)
		table.Row(append([]string{b.Name, b.Account, b.Purpose()}, amounts...)...)
	}
}

// Purpose says in a few words whose money the bank account holds, and whether it is retired.
func (b *BankAccountItem) Purpose() string {
	purpose := "own money"
	if b.CoversCustomers {
		purpose = "customers' money"
	}
	if b.Retired {
		purpose += ", retired"
	}
	return purpose
}

func (i *Item) addEntries(table *visible.Table) {
	addRow := func(bankAccount string, cells ...string) {
		if len(i.BankAccounts) > 0 {
			cells = slices.Insert(cells, 1, bankAccount)
		}
		table.Row(cells...)
	}
	if len(i.Between) > 0 {
		table.Printf("\nBetween the bank and %s, in %s\n\n", i.API, i.Currency)
		addRow("BANK ACCOUNT", "DATE", "FIGURE", "KIND", "AMOUNT", "REFERENCE")
	}
	for _, e := range i.Between {
		addRow(e.BankAccount, e.Date, string(e.Figure), string(e.Kind), money.Format(e.Amount, i.Currency), strings.TrimSpace(e.Reference+" "+string(e.Payment)))
	}
	if i.Omitted > 0 {
		table.Printf("and %d more\n", i.Omitted)
	}
}

// BankAccountRemarks are the sentences about single bank accounts that the ledger's sums do not show.
func (i *Item) BankAccountRemarks() (remarks []string) {
	for _, b := range i.BankAccounts {
		subject := fmt.Sprintf("bank account %s of %s", b.Name, i.API)
		switch {
		case b.Differs():
			remarks = append(remarks, fmt.Sprintf("The balance of %s differs from the books by %s %s.", subject, money.Format(*b.Difference, i.Currency), i.Currency))
		case b.Bank == nil && b.CoversCustomers:
			remarks = append(remarks, fmt.Sprintf("No statement gives the balance of %s in %s on this day, so the sum at the banks is unknown.", subject, i.Currency))
		}
		if b.CarriedFrom != "" && !b.Retired {
			remarks = append(remarks, fmt.Sprintf("The balance of %s in %s is carried over from %s, with the lines booked since.", subject, i.Currency, b.CarriedFrom))
		}
	}
	covers := func(b BankAccountItem) bool { return b.CoversCustomers }
	if len(i.BankAccounts) > 0 && i.Owed > 0 && !slices.ContainsFunc(i.BankAccounts, covers) {
		remarks = append(remarks, fmt.Sprintf("%s owes its customers %s, but has only bank accounts for its own money in that currency.", i.API, i.Currency))
	}
	return remarks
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
		for _, remark := range i.BankAccountRemarks() {
			table.Printf("\n%s\n", remark)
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
