package books

import (
	"bufio"
	"cmp"
	"fmt"
	"strings"

	"coffer/fsm/ledger"
)

// hledgerTypes are hledger's letters for the kinds of account.
var hledgerTypes = [...]string{ledger.Asset: "A", ledger.Liability: "L", ledger.Equity: "E", ledger.Revenue: "R", ledger.Expense: "X"}

// journalHledger declares all accounts and currencies, as hledger check --strict wants it, brings the
// balances forward, and then writes the transactions.
func journalHledger(out *bufio.Writer, books Source, r Request) error {
	declared, forward := map[string]bool{}, false
	for row, err := range books.Rows(r.Scope, "") {
		if err != nil {
			return err
		}
		if !declared[row.Currency] {
			declared[row.Currency] = true
			_, _ = fmt.Fprintf(out, "commodity 1000.%s %s\n", strings.Repeat("0", row.Decimals), commodity(row.Currency)) // The next write reports a failure.
		}
		if _, err := fmt.Fprintf(out, "account %s  ; type: %s\n", OneLine(row.Name), hledgerTypes[row.Kind]); err != nil {
			return err
		}
		forward = forward || row.Opening != 0
	}
	if forward {
		if err := bringForward(out, books, r.Scope); err != nil {
			return err
		}
	}
	for t, err := range books.Transactions(r.Scope) {
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(out, "\n%s (%s)%s\n", t.Day, t.ID, hledgerText(t.Entry))
		for _, leg := range t.Legs {
			err = cmp.Or(err, posting(out, leg))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// bringForward dates the opening balances on the day before the period, so that earlier revenue and
// expenses do not count as the period's.
func bringForward(out *bufio.Writer, books Source, s Scope) error {
	_, err := fmt.Fprintf(out, "\n%s Balances brought forward\n", max(s.From-1, 0))
	for row, unread := range books.Rows(s, "") {
		if err = cmp.Or(err, unread); err != nil {
			break
		}
		if row.Opening != 0 {
			err = posting(out, Leg{row.Account, row.Opening})
		}
	}
	return err
}

func posting(out *bufio.Writer, leg Leg) error {
	_, err := fmt.Fprintf(out, "    %s  %s %s\n", OneLine(leg.Name), leg.Decimal(leg.Debit), commodity(leg.Currency))
	return err
}

// hledgerText is the reference and the description, as hledger's payee and note. It follows the
// transaction's code, so nothing in it is read as a status. A semicolon would begin a comment with tags.
func hledgerText(e Entry) string {
	text := OneLine(e.Description)
	if reference := OneLine(e.Reference); reference != "" {
		text = strings.TrimSuffix(reference+" | "+text, " | ")
	}
	return strings.TrimRight(" "+strings.ReplaceAll(text, ";", ","), " ")
}

// commodity quotes a currency that is more than letters.
func commodity(currency string) string {
	if strings.Trim(currency, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == "" {
		return currency
	}
	return `"` + currency + `"`
}
