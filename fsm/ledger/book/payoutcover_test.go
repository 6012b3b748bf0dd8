package book_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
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

func TestFinalizingAsksForTheApprovalOfAnOverdrawingPayoutThatNobodyHasApproved(t *testing.T) {
	s := boundShopOfVersion6(t, settings.LegacyGuardLevel.Name, "5")
	drawing, covered := s.PayOut("drawing", "owner", 10), s.PayOut("rent", "ann", 10)
	large := s.PayOut("above the daily limit", "owner", 1000)
	bank.By(s.Bank, bank.Root, book.ApprovePayout, large)
	s.FinalizeUpgrade()
	var statuses []payment.Status
	s.Read(func(v *store.View) {
		for _, ordered := range []book.OfPayout{drawing, covered, large} {
			p, _ := payment.LedgerPayout(v, ordered.ID)
			statuses = append(statuses, p.Status)
		}
	})
	s.Equal(statuses, []payment.Status{payment.Requested, payment.Approved, payment.Approved})
	s.Equal(bank.By(s.Bank, bank.Root, book.ApprovePayout, drawing).State.Status, payment.Approved)
}
