package book_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// paying books a line as that of some payouts.
func paying(line store.ID, payouts ...book.OfPayout) book.LineBooking {
	booking := book.LineBooking{Line: line}
	for _, p := range payouts {
		booking.Payouts = append(booking.Payouts, payment.Share{Payout: p.ID})
	}
	return booking
}

func posting(line store.ID, postings ...book.Posting) book.LineBooking {
	return book.LineBooking{Line: line, Postings: postings}
}

// batchOfTwo sends payouts of 10 and 20 from Ann's account, of which 300 are held otherwise.
func (s *shop) batchOfTwo() (first, second book.OfPayout) {
	first = s.PayOut("first", "ann", 10)
	return first, s.submitted("ann", 20)
}

func (s *shop) settleByHand(p book.OfPayout, external string) {
	bank.By(s.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: "shop", Rows: []payment.Outcome{{Payout: p.ID, External: external}}})
}

func (s *shop) refusesBooking(booking book.LineBooking, want *fsm.Rejection) {
	s.Helper()
	_ = fsmtest.Rejects(s.Machine, book.BookLine, booking, want)
}

func (s *shop) paidTwice() (count int) {
	s.Read(func(v *store.View) {
		for range payment.PaidTwice(v, "shop") {
			count++
		}
	})
	return count
}

func TestASumThatNamesItsPayoutsBecomesALineForEach(t *testing.T) {
	for name, prepare := range map[string]func(*shop, book.OfPayout){
		"both are under way":               func(*shop, book.OfPayout) {},
		"one was settled by hand":          func(s *shop, p book.OfPayout) { s.settleByHand(p, "X1") },
		"that was under the id of the sum": func(s *shop, p book.OfPayout) { s.settleByHand(p, "SUM") },
	} {
		t.Run(name, func(t *testing.T) {
			s := boundShop(t)
			first, second := s.batchOfTwo()
			sum := s.StateLine(-30, payment.Receipt{External: "SUM"})
			prepare(s, first)
			s.refusesBooking(paying(sum, first), book.ErrLineMismatch)
			s.refusesBooking(paying(sum, first, first, first), book.ErrLineMismatch)
			fsmtest.Must(s.Machine, book.BookLine, paying(sum, first, second))
			s.Equal(s.fate(sum), "dismissed split")
			s.has("ann", 970, 300)
			for _, p := range []*book.Payout{s.payout(first), s.payout(second)} {
				s.Read(func(v *store.View) {
					l, _ := book.LineOfEntry(v, ledger.HeightOf(p.State.Transaction))
					s.Equal([]any{p.Status(), l.Amount, l.State.Payout}, []any{"settled", -p.State.Amount, p.State.ID})
				})
			}
			again := s.StateLine(-10, bank.Naming(first, false))
			s.refusesBooking(paying(again, first), book.ErrLineMismatch)
			s.Equal(s.paidTwice(), 1)
		})
	}
}

func TestASumWithChargesSettlesThePayoutsThatItsPostingsCover(t *testing.T) {
	s := boundShop(t)
	first, second := s.batchOfTwo()
	booking := paying(s.StateLine(-33, payment.Receipt{}), first, second)
	booking.Postings = []book.Posting{move("ann", "cash", 29), move("owner", "cash", 4)}
	s.refusesBooking(booking, book.ErrLineMismatch)
	booking.Postings = []book.Posting{move("ann", "cash", 30), move("owner", "cash", 3)}
	fsmtest.Must(s.Machine, book.BookLine, booking)
	s.Equal([]string{s.payout(first).Status(), s.payout(second).Status()}, []string{"settled", "settled"})
	s.has("ann", 970, 300)
	s.StateLine(-20, bank.Naming(second, false))
	s.Equal(s.paidTwice(), 1)
}

func TestADebitThatMayBeAPayoutIsNotTakenFromItsAccountAgain(t *testing.T) {
	s := boundShop(t)
	first, second := s.batchOfTwo()
	for _, amount := range []ledger.Amount{9, 10, 13, 30} {
		s.refusesBooking(posting(s.StateLine(-amount, payment.Receipt{}), move("ann", "cash", amount)), payment.ErrMayBePayout)
	}
	debit := s.StateLine(-10, payment.Receipt{})
	own := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("ann", "cash", 10)}})
	s.refusesBooking(book.LineBooking{Line: debit, Transaction: own.ID}, payment.ErrMayBePayout)
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: debit, Transaction: own.ID, NoPayout: true})
	fsmtest.Must(s.Machine, book.BookLine, posting(s.StateLine(-3, payment.Receipt{}), move("ann", "cash", 3)))
	fsmtest.Must(s.Machine, book.BookLine, posting(s.StateLine(-10, payment.Receipt{Reversal: true}), move("ann", "cash", 10)))
	s.Equal(s.payout(first).Status(), "submitted")

	s.settleByHand(second, "X2")
	late := s.StateLine(-20, payment.Receipt{})
	s.refusesBooking(posting(late, move("ann", "cash", 20)), payment.ErrMayBePayout)
	fsmtest.Must(s.Machine, book.BookLine, paying(late, second))
	s.has("ann", 957, 310)
}

func TestADebitThatMayBeAPayoutIsTakenAgainOnlyUntilTheUpgrade(t *testing.T) {
	s := boundShopOfVersion6(t, settings.LegacyCheckPayouts.Name, "0")
	s.batchOfTwo()
	fsmtest.Must(s.Machine, book.BookLine, posting(s.StateLine(-10, payment.Receipt{}), move("ann", "cash", 10)))
	s.FinalizeUpgrade()
	s.refusesBooking(posting(s.StateLine(-10, payment.Receipt{}), move("ann", "cash", 10)), payment.ErrMayBePayout)
}

func TestTheSumOfABatchIsNotTakenFromOneOfItsAccounts(t *testing.T) {
	s := boundShop(t)
	s.Book(move("cash", "owner", 25))
	s.PayOut("the owner's", "owner", 25)
	s.submitted("ann", 20)
	sum := s.StateLine(-45, payment.Receipt{})
	s.refusesBooking(posting(sum, move("ann", "cash", 45)), payment.ErrMayBePayout)
	fsmtest.Must(s.Machine, book.BookLine, posting(s.StateLine(-35, payment.Receipt{}), move("ann", "cash", 35)))
}

func TestOnlyAReturnReturnsAPayout(t *testing.T) {
	for name, c := range map[string]struct {
		amount   ledger.Amount
		reversal bool
		named    bool
		want     string
	}{
		"a charge is refunded":                {30, false, false, "settled"},
		"a charge is reversed":                {30, true, false, "settled"},
		"a little comes back":                 {5, true, false, "settled"},
		"a payer writes the id":               {50, false, false, "settled"},
		"the banks keep a part of the return": {47, true, false, "returned"},
		"the program calls it the return":     {50, false, true, "returned"},
	} {
		t.Run(name, func(t *testing.T) {
			s := boundShop(t)
			p := s.submitted("ann", 50)
			s.StateLine(-50, bank.Naming(p, false))
			charge := s.StateLine(-30, bank.Naming(p, false))
			s.Equal(s.paidTwice(), 0)
			fsmtest.Must(s.Machine, book.BookLine, posting(charge, move("ann", "cash", 30)))
			credit := s.StateLine(c.amount, bank.Naming(p, c.reversal))
			booking := posting(credit, move("cash", "ann", c.amount))
			if c.amount == 50 { // Its return could follow, and refund it again.
				s.refusesBooking(booking, payment.ErrMayBePayout)
				booking.NoPayout = true
			}
			if c.named {
				booking = paying(credit, p)
			}
			fsmtest.Must(s.Machine, book.BookLine, booking)
			s.Equal(s.payout(p).Status(), c.want)
			s.has("ann", 920+c.amount, 300)
		})
	}
}

func TestAPayoutWaitsWhileARecallLeavesItsAccountShort(t *testing.T) {
	s := boundShop(t)
	today := payment.Line{Day: payment.DayOf(s.Clock), Amount: 60, Currency: "EUR", References: []string{"B-1"}}
	s.ImportLine(today, s.payIn("bob"))
	s.PayOut("rent", "bob", 50)
	today.Amount = -60
	today.Reversal = true
	recall := s.ImportLine(today, payment.Receipt{})
	s.exportsNothing()
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: recall, Postings: []book.Posting{move("bob", "cash", 60)}, Force: true})
	s.exportsNothing()
	s.StateLine(50, s.payIn("bob"))
	s.export()
}

func TestAReturnLessChargesWaitsForTheDebitOfItsPayout(t *testing.T) {
	s := boundShop(t)
	p := s.submitted("ann", 50)
	debit := s.StateLine(-50, payment.Receipt{})
	givingBack := posting(s.StateLine(45, bank.Naming(p, true)), move("cash", "ann", 45))
	s.refusesBooking(givingBack, book.ErrLineMismatch)
	fsmtest.Must(s.Machine, book.BookLine, paying(debit, p))
	fsmtest.Must(s.Machine, book.BookLine, givingBack)
	s.Equal(s.payout(p).Status(), "returned")
	s.has("ann", 995, 300)
}
