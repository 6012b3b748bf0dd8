package books

import (
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/store"
)

// DescribeBankEntry says what a transaction is that was posted for a payout or a statement line. Without keys it names
// neither party nor text. It is empty for any other transaction.
func DescribeBankEntry(v *store.View, keys *personal.Keys, f *ledger.Fact) string {
	payout, line := book.OriginOf(v, f)
	open := func(sealed string) string {
		if keys == nil {
			return ""
		}
		return keys.In(v).Text(sealed)
	}
	to := personal.Parse[payment.BankAccount](open(payout.Destination))
	said := personal.Parse[payment.Details](open(line.Details))
	switch {
	case payout.ID != "" && payout.Out.ReturnTransaction == f.TransactionID():
		return sentence("Returned payout", " to ", to.Owner, to.Note)
	case payout.ID != "":
		return sentence("Payout", " to ", to.Owner, to.Note)
	case line.Amount > 0:
		return sentence("Bank credit", " from ", said.Name, said.Text)
	case line.Amount < 0 && line.Reversal:
		return sentence("Recalled credit", " from ", said.Name, said.Text)
	case line.Amount < 0:
		return sentence("Bank debit", " to ", said.Name, said.Text)
	}
	return ""
}

// sentence is one line, as in "Payout to Ann Example: Rent".
func sentence(kind, preposition, party, text string) string {
	if party != "" {
		kind += preposition + party
	}
	if text != "" {
		kind += ": " + strings.ReplaceAll(text, "\n", " ")
	}
	return kind
}
