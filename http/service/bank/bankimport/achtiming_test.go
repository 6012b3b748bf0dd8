package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

// waitUntilDue imports the bank's statements until the day on which the newest file is due.
func (s *usShop) waitUntilDue() {
	s.Helper()
	var due payment.Day
	s.Read(func(v *store.View) {
		for b := range payment.Batches(v, "shop") {
			due = payment.DayOf(b.Date)
			break
		}
	})
	for payment.DayOf(store.TimeOf(s.bank.Today)) < due {
		s.takeAll(s.night()...)
	}
}

// newShopWithOneDebit has had a file of 7 cents debited, on the day on which it was due or else at once.
func newShopWithOneDebit(t *testing.T, isEarly bool) *usShop {
	s := newUSShop(t, double.US{})
	s.sendUndebited(7)
	if !isEarly {
		s.waitUntilDue()
	}
	s.debit("466", 7, "")
	s.takeAll(s.night()...)
	s.shows("settled")
	return s
}

func TestDailyFilesOfOneSumAreSettledOnTheDayOfTheirDebit(t *testing.T) {
	t.Run("at a bank that debits them when they are due", func(t *testing.T) {
		s := newShopWithOneDebit(t, false)
		s.sendUndebited(100)
		for day := range 7 {
			s.waitUntilDue()
			s.sendUndebited(100)
			s.debit("466", 100, "")
			s.takeAll(s.night()...)
			s.shows(strings.Repeat("settled ", day+2) + "submitted")
		}
	})
	t.Run("at a bank that debits them at once", func(t *testing.T) {
		s := newShopWithOneDebit(t, true)
		for day := range 7 {
			s.sendUndebited(100)
			s.debit("466", 100, "")
			s.takeAll(s.night()...)
			s.shows(strings.Repeat("settled ", day+1) + "settled")
			s.waitUntilDue()
		}
	})
}

func TestTheFirstDebitWaitsIfItMayBeThatOfTodaysFileOrOfTomorrows(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(100)
	s.waitUntilDue()
	s.sendUndebited(100)
	s.debit("466", 100, "")
	s.takeAll(s.night()...)
	s.shows("submitted submitted no_match:100")
	s.waitUntilDue()
	s.debit("466", 100, "")
	s.takeAll(s.night()...)
	s.shows("settled settled")
}

func TestASecondDebitDoesNotSettleTomorrowsFileOfThatSum(t *testing.T) {
	s := newShopWithOneDebit(t, false)
	s.sendUndebited(100)
	s.waitUntilDue()
	s.sendUndebited(100)
	s.debit("466", 100, "")
	s.debit("466", 100, "")
	s.takeAll(s.night()...)
	s.shows("settled settled submitted no_match:100")
	s.waitUntilDue()
	own := s.debit("466", 100, "")
	s.takeAll(s.night()...)
	s.shows("settled settled settled no_match:100")
	s.Equal(s.payout(2).External, own+"#1")
}

func TestANetDebitBeforeItsReturnsDoesNotSettleTomorrowsFile(t *testing.T) {
	s := newShopWithOneDebit(t, false)
	s.sendUndebited(107)
	s.waitUntilDue()
	s.sendUndebited(100)
	s.debit("466", 107-s.returnNet(0), "")
	files := s.night()
	s.takeAll(files[1])
	s.shows("settled submitted submitted no_match:100")
	s.takeAll(files[0])
	s.shows("returned settled submitted")
}

func TestAnEarlyDebitThatMayBeASecondOneCountsOnceItsDayHasBroughtNoOther(t *testing.T) {
	s := newShopWithOneDebit(t, false)
	s.sendUndebited(7)
	s.debit("466", 7, "")
	s.takeAll(s.night()...)
	s.shows("settled submitted no_match:7")
	s.waitUntilDue()
	s.takeAll(s.night()...)
	s.shows("settled settled")
}

func TestAnEarlyDebitThatNothingElseExplainsCountsAtOnce(t *testing.T) {
	s := newShopWithOneDebit(t, false)
	s.sendUndebited(100)
	s.debit("466", 100, "")
	s.takeAll(s.night()...)
	s.shows("settled settled")
}

func TestANetDebitThatBalancesAllThatIsOpenPaysTheWholeFile(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 30)
	s.takeAll(s.night()...)
	s.waitUntilDue()
	s.sendUndebited(51, 30)
	s.debit("447", 81-s.returnNet(0), "")
	s.takeAll(s.night()...)
	s.shows("returned settled settled")

	// The bank is now known to net, so a debit that fits an inner batch waits for the returns of its day.
	s.sendUndebited(71, 30)
	s.debit("447", 101-s.returnNet(2), "")
	files := s.night()
	s.takeAll(files[1])
	s.shows("returned settled settled submitted submitted no_match:71")
	s.takeAll(files[0])
	s.shows("returned settled returned settled settled")
}

func TestALateFileAndALateCreditDoNotMakeAPlainDebitNet(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 30, 20)
	s.bank.BringBack(s.id(0))
	s.takeAll(s.night()...)
	s.sendUndebited(20)
	s.sendUndebited(500)
	owed := s.returnNet(1)
	s.debit("466", 500, "")
	s.takeAll(s.night()...)
	s.shows("failed returned submitted submitted no_match:500")
	s.bank.Book(double.Movement{Amount: int64(owed), Code: "257", Text: "ACH RETURN"})
	s.takeAll(s.night()...)
	s.shows("failed returned submitted settled")
}

func TestStaffMatchADebitThatIsNetOfAReportedReturn(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 30)
	s.takeAll(s.night()...)
	s.sendUndebited(50, 20)
	reference := s.debit("699", 70-s.returnNet(0), "")
	files := s.night()
	s.takeAll(files[1])
	booking := book.LineBooking{Payouts: []payment.Share{{Payout: s.payouts[1]}, {Payout: s.payouts[2]}}}
	s.Read(func(v *store.View) {
		u, _ := payment.FindUnmatched(v, "shop", payment.Bank, reference)
		booking.Line = u.ID
	})
	_ = fsmtest.Rejects(s.Machine, book.BookLine, booking, book.ErrLineMismatch)

	s.takeAll(files[0])
	fsmtest.Must(s.Machine, book.BookLine, booking)
	s.takeAll(files...)
	s.shows("returned settled settled")
	s.has("cash", 70)
	s.Read(func(v *store.View) {
		returned, _ := payment.LedgerPayout(v, s.payouts[0])
		s.Equal(returned.AwaitsReturn(v), false)
	})
}

func TestANetDebitIsMatchedOnceStaffHaveConfirmedItsUnclearReturn(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 30)
	s.takeAll(s.night()...)
	s.bank.Credit(30, "from a friend")
	s.bookWaiting(s.night()[0], "ann")
	s.sendUndebited(70)
	s.debit("466", 70-s.returnNet(0), "")
	files := s.night()
	s.takeAll(files...)
	s.shows("settled submitted " + payment.ACHReturnUnclear + " no_match:40")

	confirmed := payment.Outcome{Payout: s.payouts[0], Returned: true, External: "CALL"}
	bank.By(s.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: "shop", Rows: []payment.Outcome{confirmed}})
	s.takeAll(files[0])
	s.shows("returned settled " + payment.ACHReturnUnclear)
	s.has("cash", 40)
}

func TestABankMayDebitEachPayoutUnderTheCodeOfASum(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(100, 200, 400)
	for _, amount := range []ledger.Amount{100, 200, 400} {
		s.debit("466", amount, "")
	}
	s.takeAll(s.night()...)
	s.shows("settled settled settled")
}

func TestAReturnWhoseCreditMayStillComeDoesNotMakeOneDebitPayTwoFiles(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(100)
	for range 2 {
		s.waitUntilDue()
		s.sendUndebited(100)
		s.debit("466", 100, "")
		s.takeAll(s.night()...)
	}
	s.bank.BringBack(s.id(0))
	files := s.night()
	s.takeAll(files[0])
	s.shows("failed submitted submitted no_match:100 no_match:100")
}

func TestOnceStaffHaveMatchedTheFirstOfEqualDebitsTheOthersFollow(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(100)
	var debits []string
	for range 3 {
		s.waitUntilDue()
		s.sendUndebited(100)
		debits = append(debits, s.debit("466", 100, ""))
		s.takeAll(s.night()...)
	}
	s.shows("submitted submitted submitted submitted no_match:100 no_match:100 no_match:100")
	var first payment.Unmatched
	s.Read(func(v *store.View) { first, _ = payment.FindUnmatched(v, "shop", payment.Bank, debits[0]) })
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: first.ID, Payouts: []payment.Share{{Payout: s.payouts[0]}}})
	s.takeAll(s.night()...)
	s.shows("settled settled settled submitted")
}

func TestADebitThatNamesAnotherCompanySettlesNoFile(t *testing.T) {
	const amount = ledger.Amount(100)
	for text, want := range map[string]string{
		"":                                   "settled",
		"ACH DEBIT RECEIVED":                 "settled",
		"ACH SETTLEMENT EXAMPLE IN PAYOUT":   "settled",
		"ACH OFFSET CO ID: 1999999999 ROUND": "settled",
		"ACH DEBIT CITY WATER":               "submitted no_match:100",
		"ACH DEBIT CO ID: 1234567890":        "submitted no_match:100",
		"ORIG CO NAME:CITY WATER SEC:CCD IND NAME:EXAMPLE INC": "submitted no_match:100",
	} {
		t.Run(text, func(t *testing.T) {
			s := newUSShop(t, double.US{})
			s.sendUndebited(amount)
			s.bank.Book(double.Movement{Amount: -int64(amount), Code: "451", Text: text})
			s.takeAll(s.night()...)
			s.shows(want)
		})
	}
}

func TestADebitThatWaitedInAClosedMonthIsBookedInTheOpenOne(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(100)
	s.sendUndebited(100)
	s.debit("466", 100, "")
	s.takeAll(s.night()...)
	closed := ledger.DayOf(s.Clock) - 1
	s.CloseThrough("shop", closed)
	s.debit("466", 100, "")
	s.takeAll(s.night()...)
	s.shows("settled settled")
	s.has("cash", 200)
	s.Read(func(v *store.View) {
		first, _ := payment.LedgerPayout(v, s.payouts[0])
		s.Equal(first.HasDebit(v), true)
	})
}
