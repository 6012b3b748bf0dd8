package bankimport

import (
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// This file builds what a recorded line carries besides its amount and its ids: its encrypted details, the check of its
// parties, and what it names.

// screen adds the check of its payer and its text to a credit.
func (r *recorder) screen(stated *payment.Stated, it *item) {
	if r.credits == nil || it.amount() <= 0 {
		return
	}
	check, bytes := r.credits.Check(r.Tenant, stated.Line.Number, r.detailsOf(it))
	stated.Check = check
	r.step.Basis = r.credits.Basis()
	r.bytes += bytes
}

// detailsOf adds to a credit the further parties that it names, for screening. The holder of the account is none of them.
func (r *recorder) detailsOf(it *item) payment.Details {
	d := it.detail()
	details := detailsOf(d)
	if it.amount() > 0 {
		isHolder := func(name string) bool { return strings.EqualFold(name, r.holder) }
		details.OtherNames = strings.Join(slices.DeleteFunc(strings.Split(d.OtherNames, "\n"), isHolder), "\n")
		details.OtherIDs = d.OtherIDs
	}
	return details
}

func detailsOf(d *statement.Detail) payment.Details {
	text := strings.TrimSpace(strings.Join(slices.DeleteFunc([]string{d.Structured, d.Text, d.Reason}, func(t string) bool { return t == "" }), "\n"))
	return payment.Details{Name: d.Name, Account: d.Account, Text: text, EndToEnd: d.EndToEnd, UETR: d.UETR, Code: d.Code, Creditor: d.Credited}
}

// receipt is what an item names. A reason that is about no payout stays in the line's details.
func (r *recorder) receipt(it *item) payment.Receipt {
	receipt := payment.Receipt{External: it.former(), Reversal: it.reversal(), Transactions: it.transactions}
	if n := it.named; n != nil {
		receipt.Reference = n.reference
		receipt.Account = n.account
		receipt.Payout = n.payout
		if n.several {
			receipt.Reference = ""
		}
		if reason := it.detail().Reason; n.payout != "" && reason != "" {
			receipt.Reason = r.ownerKeys[n.owner].Seal(reason)
		}
	}
	return receipt
}
