package admin

import (
	"fmt"
	"strings"

	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/store"
)

// describeFile summarizes a bank file for the second operator who is asked to approve its import.
func describeFile(f payment.WantedFile) string {
	var content []string
	for _, sum := range f.Sums {
		content = append(content, fmt.Sprintf("credits of %s and debits of %s %s",
			money.Format(sum.Credits, sum.Currency), money.Format(sum.Debits, sum.Currency), sum.Currency))
	}
	if f.Outcomes > 0 {
		content = append(content, fmt.Sprintf("outcomes of payouts (%d)", f.Outcomes))
	}
	if f.Reports > 0 {
		content = append(content, fmt.Sprintf("status reports (%d)", f.Reports))
	}
	if len(content) == 0 {
		content = append(content, "nothing to book")
	}
	words := fmt.Sprintf("let the requester import the bank file with the SHA-256 %s into the ledger %s by repeating their command; the file has %s", f.SHA256, describeTenant(f.Tenant), strings.Join(content, ", "))
	if f.Columns != "" {
		words += fmt.Sprintf(", read with the columns %q", f.Columns)
	}
	return words
}

// describeDismissal says which line an operator wants to close without a booking, and why.
func describeDismissal(v *store.View, people *personal.Reader, c payment.Ending) string {
	u := payment.UnmatchedByID(v, c.ID)
	return fmt.Sprintf("dismiss the unmatched statement line %s of %s %s for %s without a booking, because: %q",
		c.ID, money.Format(signed(u.Amount, u.Debit), u.Currency), u.Currency, describeTenant(u.Tenant), people.Text(c.Reason))
}
