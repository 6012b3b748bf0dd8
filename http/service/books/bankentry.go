package books

import (
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/store"
)

// Origin is the statement line or the payout for which a transaction was posted.
type Origin struct {
	Line, Payout store.ID
	Description  string // see DescribeBankEntry
}

// OriginOf returns the origin of a transaction, which is zero for one that a program or a person has posted.
func OriginOf(v *store.View, people *personal.Reader, t *book.Transaction) Origin {
	if !t.HasOrigin {
		return Origin{}
	}
	f := ledger.FactAt(v, ledger.HeightOf(t.ID)-1)
	payout, line := book.OriginOf(v, &f)
	origin := Origin{Payout: payout.ID}
	if book.IsDescribed(v, &f) {
		origin.Description = describeOrigin(v, people, &f, &payout, &line)
	}
	if line.Number != 0 {
		origin.Line = line.ID()
	}
	return origin
}

// DescribeBankEntry says what a transaction is that was posted for a payout or a statement line. Without keys, and once the
// transaction is erased, it names neither party nor text. It is empty for any other transaction.
func DescribeBankEntry(v *store.View, keys *personal.Keys, f *ledger.Fact) string {
	if undone := undoneLineOf(v, f); undone != "" {
		return "Reversal of the booking of the bank line " + undone
	}
	var people *personal.Reader
	if keys != nil {
		people = keys.In(v)
	}
	payout, line := book.OriginOf(v, f)
	return describeOrigin(v, people, f, &payout, &line)
}

func describeOrigin(v *store.View, people *personal.Reader, f *ledger.Fact, payout *payment.Payment, line *payment.Line) string {
	open := func(sealed string) string {
		if people == nil || sealed == "" || book.HidesParty(v, f) {
			return ""
		}
		return people.Text(sealed)
	}
	to := personal.Parse[payment.BankAccount](open(payout.Destination))
	said := personal.Parse[payment.Details](open(line.Details))
	switch {
	case book.FeeOf(f) != "" && book.Summary(v, f).Hold == "":
		return sentence("Fee given back for the returned payout", " to ", to.Owner, to.Note)
	case book.FeeOf(f) != "":
		return sentence("Fee for the payout", " to ", to.Owner, to.Note)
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
