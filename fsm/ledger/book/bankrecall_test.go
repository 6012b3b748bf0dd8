package book_test

import (
	"strconv"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// withID imports a line with one end-to-end id. A debit is a recall.
func (s *shop) withID(amount ledger.Amount) store.ID {
	return s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: amount, Currency: "EUR", EndToEnd: 7, Reversal: amount < 0}, payment.Receipt{})
}

func TestRecalledMoneyStaysOnItsAccountWhicheverLineComesFirst(t *testing.T) {
	for _, order := range [][]string{{"credit", "book", "recall"}, {"credit", "recall", "book"}, {"recall", "credit", "book"}} {
		s := boundShop(t)
		var credit, recall store.ID
		for _, step := range order {
			switch step {
			case "credit":
				credit = s.withID(60)
			case "recall":
				recall = s.withID(-40)
			default:
				fsmtest.Must(s.Machine, book.BookLine, posting(credit, move("cash", "bob", 60)))
			}
		}
		_ = fsmtest.Rejects(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("bob", "ann", 21)}}, ledger.ErrFunds)
		_ = fsmtest.Rejects(s.Machine, book.PlaceHold, book.Placing{Posting: move("bob", "ann", 21)}, ledger.ErrFunds)
		_ = fsmtest.Rejects(s.Machine, book.OrderPayout, bank.PayoutOrder("rent", "bob", 21), ledger.ErrFunds)
		s.Book(book.Posting{Debit: "bob", Credit: "ann", Amount: 60, UpTo: true})
		s.has("bob", 40, 0)

		fsmtest.Must(s.Machine, book.BookLine, posting(recall, move("bob", "cash", 40)))
		s.Book(move("ann", "bob", 5))
		s.Book(move("bob", "ann", 5))
		s.has("bob", 0, 0)
	}
}

func TestARecallIsDismissedOnlyAfterItsCredit(t *testing.T) {
	s := boundShop(t)
	credit, recall := s.withID(60), s.withID(-60)
	s.As(bank.Root)
	_ = fsmtest.Rejects(s.Machine, payment.EndUnmatched, payment.Ending{ID: recall}, payment.ErrRecallOpen)
	fsmtest.Must(s.Machine, payment.EndUnmatched, payment.Ending{ID: credit})
	fsmtest.Must(s.Machine, payment.EndUnmatched, payment.Ending{ID: recall})
}

func TestAtGuardLevel4ARecallWithholdsNothing(t *testing.T) {
	s := boundShopOfVersion6(t, settings.LegacyGuardLevel.Name, "4")
	fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(60), move("cash", "bob", 60)))
	recall := s.withID(-60)
	s.Book(move("bob", "ann", 60))
	bank.By(s.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: recall})
	s.has("bob", 0, 0)
}

func TestAReturnThatPeopleHaveBookedTakesOneLineAndNoRefund(t *testing.T) {
	s := boundShop(t)
	p := s.submitted("ann", 50)
	s.StateLine(-50, bank.Naming(p, false))
	bank.By(s.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: "shop", Rows: []payment.Outcome{{Payout: p.ID, Returned: true, External: "PORTAL"}}})
	nameless := s.StateLine(50, payment.Receipt{})
	s.refusesBooking(posting(nameless, move("cash", "ann", 50)), payment.ErrMayBePayout)
	fsmtest.Must(s.Machine, book.BookLine, paying(nameless, p))
	s.Equal(s.line(nameless).State.Transaction, s.payout(p).State.Out.ReturnTransaction)

	again := s.StateLine(50, bank.Naming(p, true))
	s.refusesBooking(paying(again, p), book.ErrLineMismatch)
	s.refusesBooking(posting(again, move("cash", "ann", 50)), payment.ErrMayBePayout)
	s.has("ann", 1000, 300)
}

func TestALostReferenceCreditsItsAccountBesideANewOne(t *testing.T) {
	const lost = "RF18123456789"
	s := boundShop(t)
	drawn := s.payIn("bob")
	for range 2 {
		s.Equal(fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "bob", Reference: lost}).Reference, lost)
	}
	_ = fsmtest.Rejects(s.Machine, book.GiveReference, book.OfAccount{Name: "ann", Reference: lost}, payment.ErrReferenceRefused)
	s.StateLine(1, drawn)
	s.StateLine(2, payment.Receipt{Reference: lost})
	s.has("bob", 3, 0)
}

func (s *shop) recalled(names ...string) (amounts []ledger.Amount) {
	s.Read(func(v *store.View) {
		for _, name := range names {
			a, _ := ledger.Named(v, "shop", name)
			amounts = append(amounts, a.Recalled)
		}
	})
	return amounts
}

func TestARecallOfOneOfTwoCreditsWithOneIDWithholdsBothUntilItIsBooked(t *testing.T) {
	s := boundShop(t)
	for _, name := range []string{"bob", "ann"} {
		fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(60), move("cash", name, 60)))
	}
	recall := s.withID(-60)
	s.Equal(s.recalled("ann", "bob"), []ledger.Amount{60, 60})
	fsmtest.Must(s.Machine, book.BookLine, posting(recall, move("bob", "cash", 60)))
	s.Equal(s.recalled("ann", "bob"), []ledger.Amount{0, 0})
}

func TestARecallWithChargesThatIsRepeatedAndUndone(t *testing.T) {
	s := boundShop(t)
	fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(60), move("cash", "bob", 60)))
	recall, repeat := s.withID(-65), s.withID(-65)
	undoing := s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: 65, Currency: "EUR", EndToEnd: 7, Reversal: true}, payment.Receipt{})
	s.Equal(s.recalled("bob"), []ledger.Amount{60})
	for _, line := range []store.ID{repeat, undoing, recall} {
		bank.By(s.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: line})
	}
	s.Equal(s.recalled("bob"), []ledger.Amount{0})
}

func TestALineThatNamesNoPayoutOrAFailedOneIsComparedWithTheOthers(t *testing.T) {
	s := boundShop(t)
	cancelled := s.PayOut("first try", "ann", 50)
	fsmtest.Must(s.Machine, book.CancelPayout, cancelled)
	retry := s.submitted("ann", 50)
	debit := s.StateLine(-50, bank.Naming(cancelled, false))
	s.refusesBooking(posting(debit, move("ann", "cash", 50)), payment.ErrMayBePayout)
	fsmtest.Must(s.Machine, book.BookLine, paying(debit, retry))
	s.refusesBooking(posting(s.StateLine(50, payment.Receipt{Reversal: true}), move("cash", "ann", 50)), payment.ErrMayBePayout)
}

func TestAReturnLessChargesWithoutAnIDRefundsASettledPayoutOnlyAsItsReturn(t *testing.T) {
	s := boundShop(t)
	p := s.submitted("ann", 50)
	s.StateLine(-50, bank.Naming(p, false))
	back := s.StateLine(45, payment.Receipt{Reversal: true})
	s.refusesBooking(posting(back, move("cash", "ann", 45)), payment.ErrMayBePayout)
	booking := paying(back, p)
	booking.Postings = []book.Posting{move("cash", "ann", 45)}
	fsmtest.Must(s.Machine, book.BookLine, booking)
	s.Equal(s.payout(p).State.Status, payment.Returned)
}

func TestARecallThatMayBeARepeatWithholdsUntilItIsDismissed(t *testing.T) {
	s := boundShop(t)
	fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(60), move("cash", "bob", 60)))
	s.withID(-20)
	again := payment.Line{Day: payment.DayOf(s.Clock), Amount: -20, Currency: "EUR", EndToEnd: 7, Reversal: true, Doubt: payment.Doubtful}
	doubtful := s.ImportLine(again, payment.Receipt{})
	s.Equal(s.recalled("bob"), []ledger.Amount{40})
	bank.By(s.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: doubtful})
	s.Equal(s.recalled("bob"), []ledger.Amount{20})
}

func TestTheBoundAccountGetsNoLostReference(t *testing.T) {
	s := boundShop(t)
	lost := payment.WalletReference{Tenant: "shop", Reference: "RF18123456789"}
	s.Read(func(v *store.View) { lost.Wallet, _ = ledger.OwnID(v, "shop", "cash") })
	s.As(bank.Root)
	_ = fsmtest.Rejects(s.Machine, payment.EnterReference, lost, payment.ErrReferenceRefused)
}

func TestAMarkedReturnMayBeAnyOfMorePayoutsThanAreCompared(t *testing.T) {
	s := boundShop(t)
	fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("cash", "ann", payment.MaxEndedCompared)}})
	var payouts []book.OfPayout
	for i := range payment.MaxEndedCompared + 1 {
		p := s.PayOut(strconv.Itoa(i), "ann", 1)
		if s.payout(p).State.Status == payment.Requested {
			bank.By(s.Bank, bank.Root, book.ApprovePayout, p)
		}
		payouts = append(payouts, p)
	}
	s.export()
	for _, p := range payouts[1:] {
		s.StateLine(-1, bank.Naming(p, false))
	}
	fsmtest.Must(s.Machine, book.BookLine, posting(s.StateLine(45, payment.Receipt{Reversal: true}), move("cash", "ann", 45)))
	s.StateLine(-1, bank.Naming(payouts[0], false))
	booking := posting(s.StateLine(46, payment.Receipt{Reversal: true}), move("cash", "ann", 46))
	s.refusesBooking(booking, payment.ErrMayBePayout)
	booking.NoPayout = true
	fsmtest.Must(s.Machine, book.BookLine, booking)
}

func TestARecallThatWaitsAtTheUpgradeWithholdsWhatIsLeft(t *testing.T) {
	for name, unsafe := range map[string]string{settings.LegacyGuardLevel.Name: "4", settings.LegacyCheckPayouts.Name: "0"} {
		s := boundShopOfVersion6(t, name, unsafe)
		fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(60), move("cash", "bob", 60)))
		s.withID(-60)
		s.Book(move("bob", "ann", 40))
		s.FinalizeUpgrade()
		_ = fsmtest.Rejects(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("bob", "ann", 20)}}, ledger.ErrFunds)
	}
}
