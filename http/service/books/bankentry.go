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
	if undone := undoneLineOf(v, f); undone != "" {
		return "Reversal of the booking of the bank line " + undone
	}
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

// undoneLineOf returns the bank's reference of the line whose booking an entry reverses. It is empty for any other entry, and
// if the booking is in an archive that cannot be read.
func undoneLineOf(v *store.View, f *ledger.Fact) (reference string) {
	var unreadable error
	defer store.CatchArchiveError(&unreadable)
	if original := book.OriginalOf(f); original != "" {
		_, line := book.OriginOf(v, new(ledger.FactAt(v, ledger.HeightOf(original)-1)))
		return line.External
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
