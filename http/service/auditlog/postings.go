package auditlog

import (
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/store"
)

// writePostings names the amounts and the accounts of a transaction that staff have booked.
func writePostings(s *sentence, path string) {
	postings, _ := s.in.value(path).([]book.Posting)
	var texts []string
	for _, p := range postings[:min(len(postings), maxNamed)] {
		texts = append(texts, s.amountOf(p)+" from "+p.Debit+" to "+p.Credit)
	}
	s.aside(texts)
	s.unnamed(len(postings))
}

// amountOf is in the currency of the posting's accounts, which may be the ledger's own.
func (s *sentence) amountOf(p book.Posting) string {
	name := usable(s.in.text("Ledger"))
	debit, _ := ledger.Named(s.View, name, usable(p.Debit))
	decimals, _ := book.Decimals(s.View, name, debit.Currency)
	if decimals == money.Decimals(debit.Currency) {
		return money.Text(p.Amount, debit.Currency)
	}
	return money.FormatDecimal(int64(p.Amount), decimals) + " " + debit.Currency
}

func writeLedgerLine(s *sentence, path string) {
	l, found := payment.LineInLedger(s.View, usable(s.in.text("Ledger")), s.id(path))
	if !found {
		s.plain("the bank line " + string(s.id(path)))
		return
	}
	s.plain("the bank line " + l.External + " of " + money.Text(l.Amount, l.Currency))
	s.atBankAccount(l.Tenant)
}

// writeLineBooking says what stands for a line in the books.
func writeLineBooking(s *sentence, path string) {
	writePostings(s, path)
	if id := s.in.text("Transaction"); id != "" {
		s.plain(" as transaction ")
		s.object("transaction", usable(id), id)
	}
	if ids := s.in.text("Transactions"); ids != "" {
		s.plain(" as the transactions " + ids)
	}
	if ids, _ := s.in.value("OtherLines").([]store.ID); len(ids) > 0 {
		s.plain(", together with ")
		writeCount("other line", "other lines")(s, "OtherLines")
	}
	if s.in.number("Payouts") > 0 {
		s.plain(" as ")
		writeCount("payout", "payouts")(s, "Payouts")
	}
}
