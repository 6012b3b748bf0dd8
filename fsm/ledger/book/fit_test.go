package book_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
)

func exchangeOffice(t *testing.T, options fsmtest.Options) *shop {
	s := openShop(bank.New(t, options), "shop")
	s.OpenAccounts(ledger.Equity, "USD", book.Unlimited, "position")
	return s
}

// selling pays 108 cents for up to some euro cents of an account. Ann has 700 available, and Bob has nothing.
func selling(name string, amount ledger.Amount) book.Draft {
	return book.Draft{Postings: []book.Posting{move("position", "dollars", 108), {Debit: name, Credit: "owner", Amount: amount, UpTo: true}}}
}

func TestUpToDoesNotLowerOneSideOfAnExchange(t *testing.T) {
	s := exchangeOffice(t, fsmtest.Options{})
	for _, name := range []string{"ann", "bob"} {
		refusal := fsmtest.Rejects(s.Machine, book.Post, selling(name, 701), ledger.ErrFunds)
		account, _ := refusal.Detail("account")
		cause, _ := refusal.Detail("cause")
		s.Equal([]string{account.Text, cause.Text}, []string{name, "exchange"})
	}
	s.has("dollars", 0, 0)

	fsmtest.Must(s.Machine, book.Post, selling("ann", 700))
	s.has("ann", 300, 300)
	s.has("dollars", 108, 0)
}

func TestBelowGuardLevel6UpToLowersOneSideOfAnExchange(t *testing.T) {
	unfinalized := exchangeOffice(t, fsmtest.Options{Version: 5})
	lowered := exchangeOffice(t, fsmtest.Options{Version: 6})
	lowered.Set(settings.LegacyGuardLevel.Name, "5")
	for _, s := range []*shop{unfinalized, lowered} {
		s.Equal(fsmtest.Must(s.Machine, book.Post, selling("ann", 701)).Amounts, []ledger.Amount{108, 700})
		s.Book(move("cash", "bob", 5))
		s.FinalizeUpgrade()
		_ = fsmtest.Rejects(s.Machine, book.Post, selling("bob", 6), ledger.ErrFunds)
	}
}
