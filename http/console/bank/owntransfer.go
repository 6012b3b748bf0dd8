package bank

import (
	"slices"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// A transfer between two bank accounts of a ledger is one transaction, with a statement line at each bank. So one of its lines
// is booked, and the other is matched.

// byTransfer suggests the asset account of the other bank account, if the bank has named that as the line's counterparty.
func (s *suggester) byTransfer(l *payment.Line) {
	if !l.IsOwnTransfer() {
		return
	}
	other, err := book.BankOf(s.v.View, l.Counterpart)
	if err != nil { // The bank account has been removed since the import.
		return
	}
	bound, _ := other.In(l.Currency)
	s.add(bound.ID, console.Text("The counterparty is your own bank account %v, which this account mirrors", other.Name()))
}

// counterpart returns the tenant of the ledger's other bank account, if the line is a transfer with one.
func (f *lineForms) counterpart() string {
	l, _ := payment.LineOf(f.v.View, f.u.Tenant, f.u.External)
	if !l.IsOwnTransfer() {
		return ""
	}
	return l.Counterpart
}

// counterpartOf is like counterpart for a transaction that has moved the line's bank account.
func (f *lineForms) counterpartOf(u *book.Unstated) string {
	bank, _ := book.BankOf(f.v.View, f.u.Tenant) // A ledger with lines has a bank account.
	return bank.CounterpartAt(f.v.View, u.Height, f.u.Currency)
}

// suggestSimilarTransfers adds the transfers with the tenant counterpart whose amount differs from the line's by no more than
// a bank's charges. It leaves out the transactions at the named heights.
func (f *lineForms) suggestSimilarTransfers(counterpart string, named []uint64, suggested *[]candidate) {
	for u := range f.unstated().Near() {
		difference := max(u.Amount-f.sum(), f.sum()-u.Amount)
		isSimilar := difference != 0 && difference <= payment.MaxCharges(f.u.Amount)
		if isSimilar && f.counterpartOf(&u) == counterpart && !slices.Contains(named, u.Height) {
			*suggested = append(*suggested, f.transaction(u, isSimilarTransfer))
		}
	}
}

// checkOtherSideNotAsked warns if a line is booked to an account that mirrors another bank account, while a request waits to
// book a line of that bank account to this one. If a charge makes their amounts differ, nothing else would stop the second.
func (f *lineForms) checkOtherSideNotAsked(account store.ID, c *console.Card) {
	const warning = "Another request books the line %v of the bank account %v as a transfer too. If both lines are the same transfer, " +
		"approve only one request, and then match the other line with its transaction"
	other, mirrors := book.MirroredBank(f.v.View, f.u.Ledger(), account)
	if !mirrors || other.Tenant == f.u.Tenant {
		return
	}
	waiting, _ := store.Collect(payment.AllUnmatched(f.v.View, other.Tenant, true, nil), console.MaxExamined)
	for i := range waiting {
		u := &waiting[i]
		if u.Debit != f.u.Debit && u.Currency == f.u.Currency && f.isAskedAsTransfer(u) {
			c.Unusual = append(c.Unusual, console.Text(warning, u.External, other.Name()))
			return
		}
	}
}

// isAskedAsTransfer reports whether a request waits to book a line of another bank account to the asset account of this one.
func (f *lineForms) isAskedAsTransfer(other *payment.Unmatched) bool {
	w, waits := clerk.Waiting(f.v.View, string(other.ID), f.v.Now())
	if !waits {
		return false
	}
	bank, _ := book.BankOf(f.v.View, f.u.Tenant) // A ledger with lines has a bank account.
	bound, _ := bank.In(f.u.Currency)
	booking := clerk.InputOf(new(clerk.TaskIn(&w)), book.BookLine)
	return slices.Contains(accountsOf(f.v, f.u.Ledger(), booking.Postings), bound.ID)
}
