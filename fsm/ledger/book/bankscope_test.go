package book_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
)

// actForLinesOnly goes on with a key that has only the scope bank.
func (s *shop) actForLinesOnly() {
	key := bank.By(s.Bank, bank.Root, book.IssueKey, book.KeyOrder{Ledger: "shop", Key: identity.NewKey{Prefix: "key", Scopes: []string{book.BookLines}, Hash: "lines"}})
	s.As(key.Actor())
}

func TestWithoutWriteABookingMovesOnlyWhatItsLineExplains(t *testing.T) {
	for name, c := range map[string]struct {
		line      ledger.Amount
		isPayout  bool
		postings  []book.Posting
		explained bool
	}{
		"a deposit is shared":             {11, false, []book.Posting{move("cash", "ann", 6), move("cash", "bob", 5)}, true},
		"a fee is taken from a deposit":   {11, false, []book.Posting{move("cash", "bob", 11), move("bob", "owner", 1)}, true},
		"a payout has charges":            {-53, true, []book.Posting{move("ann", "cash", 50), move("owner", "cash", 3)}, true},
		"the bank debits less":            {-49, true, []book.Posting{move("ann", "cash", 50), move("cash", "owner", 1)}, true},
		"a transfer stands beside it":     {11, false, []book.Posting{move("cash", "owner", 11), move("ann", "bob", 1)}, false},
		"it goes through the bank":        {11, false, []book.Posting{move("ann", "cash", 900), move("cash", "bob", 911)}, false},
		"it is in another currency":       {11, false, []book.Posting{move("cash", "owner", 11), move("dollars", "more-dollars", 1)}, false},
		"a cent stands for a payout":      {-1, true, []book.Posting{move("ann", "cash", 1), move("ann", "owner", 49)}, false},
		"a payout goes to a customer":     {-20, true, []book.Posting{move("ann", "cash", 20), move("ann", "bob", 30)}, false},
		"it takes more than a payout has": {-50, true, []book.Posting{move("ann", "cash", 50), move("ann", "bob", 1)}, false},
	} {
		prepare := func(t *testing.T) (*shop, book.LineBooking) {
			s := boundShopOfVersion6(t, settings.LegacyStrictScopes.Name, "0")
			s.OpenAccounts(ledger.Liability, "USD", 0, "more-dollars")
			booking := book.LineBooking{Line: s.StateLine(c.line, payment.Receipt{}), Postings: c.postings, Force: true}
			if c.isPayout {
				booking.Payouts = []payment.Share{{Payout: s.submitted("ann", 50).ID}}
			}
			s.actForLinesOnly()
			return s, booking
		}
		t.Run(name, func(t *testing.T) {
			s, booking := prepare(t)
			s.FinalizeUpgrade()
			if !c.explained {
				s.refusesBooking(booking, book.ErrBeyondLine)
				s, booking = prepare(t) // Version 6 books it while its switch is off.
			}
			fsmtest.Must(s.Machine, book.BookLine, booking)
		})
	}
}
