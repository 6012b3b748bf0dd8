package book_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
)

func (s *shop) statusOfPayout(name, debit string, amount ledger.Amount) payment.Status {
	return fsmtest.Must(s.Machine, book.OrderPayout, bank.PayoutOrder(name, debit, amount)).State.Status
}

func TestAPayoutThatOverdrawsTheFirmsOwnAccountNeedsAnApproval(t *testing.T) {
	for name, kind := range map[string]ledger.Kind{"revenue": ledger.Revenue, "equity": ledger.Equity} {
		t.Run(name, func(t *testing.T) {
			s := boundShop(t)
			s.OpenAccounts(kind, "EUR", book.Unlimited, "own")
			s.Book(move("ann", "own", 10))
			s.Equal(s.statusOfPayout("earned", "own", 7), payment.Approved)
			s.Equal(s.statusOfPayout("the rest", "own", 3), payment.Approved)
			beyond := s.PayOut("one more", "own", 1)
			s.Equal(s.statusOfPayout("one more", "own", 1), payment.Requested)
			s.Equal(s.statusOfPayout("the daily limit is not used up", "ann", 90), payment.Approved)
			s.Equal(bank.By(s.Bank, bank.Root, book.ApprovePayout, beyond).State.Status, payment.Approved)
		})
	}
}

func TestBelowGuardLevel6AnOverdrawingPayoutIsApprovedWithinTheDailyLimit(t *testing.T) {
	s := boundShopOfVersion6(t, settings.LegacyGuardLevel.Name, "5")
	s.Equal(s.statusOfPayout("drawing", "owner", 10), payment.Approved)
	s.FinalizeUpgrade()
	s.Equal(s.statusOfPayout("another", "owner", 10), payment.Requested)
}
