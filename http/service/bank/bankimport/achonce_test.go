package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/bank/payee"
	"coffer/http/service/screening/cases"
	"coffer/store"
)

// bringBack has the bank pay some amounts and return them all. It returns the file of returns and the statement with their sum.
func (s *usShop) bringBack(amounts ...ledger.Amount) (returns, statement string) {
	s.send(double.Handling{}, amounts...)
	s.takeAll(s.night()...)
	for i := range amounts {
		s.bank.BringBack(s.id(i))
	}
	files := s.night()
	return files[0], files[1]
}

func TestASumOfReturnsGoesNeitherToACustomerNorBack(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	_, statement := s.bringBack(10, 20)
	external := s.takeAll(statement).Waiting[0].Reference
	var line payment.Line
	s.Read(func(v *store.View) {
		line, _ = payment.LineOf(v, "shop", external)
		waiting, _ := payment.FindUnmatched(v, "shop", payment.Bank, external)
		s.Equal(waiting.MayGoBack(v), false)
	})
	booking := book.LineBooking{Line: line.ID(), Postings: []book.Posting{{Debit: "cash", Credit: "ann", Amount: 30}}}
	_ = fsmtest.Rejects(s.Machine, book.BookLine, booking, payment.ErrMayBePayout)
}

func TestALateReturnDoesNotGoToItsCustomerBeforeItsFile(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	s.send(double.Handling{}, 10)
	s.takeAll(s.night()...)
	for range 100 {
		s.night()
	}
	s.bank.BringBack(s.id(0))
	external := s.takeAll(s.night()[1]).Waiting[0].Reference
	var line payment.Line
	s.Read(func(v *store.View) { line, _ = payment.LineOf(v, "shop", external) })
	booking := book.LineBooking{Line: line.ID(), Postings: []book.Posting{{Debit: "cash", Credit: "ann", Amount: 10}}}
	_ = fsmtest.Rejects(s.Machine, book.BookLine, booking, payment.ErrMayBePayout)
}

func TestASecondCreditOfAReturnsAmountGoesToItsCustomerOnlyOnPurpose(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.takeAll(s.bringBack(10))
	s.bank.Book(double.Movement{Amount: 10, Code: "257", Text: "ACH RETURN"})
	external := s.takeAll(s.night()...).Waiting[0].Reference
	var line payment.Line
	s.Read(func(v *store.View) { line, _ = payment.LineOf(v, "shop", external) })
	booking := book.LineBooking{Line: line.ID(), Postings: []book.Posting{{Debit: "cash", Credit: "ann", Amount: 10}}}
	_ = fsmtest.Rejects(s.Machine, book.BookLine, booking, payment.ErrMayBePayout)
	booking.NoPayout = true
	fsmtest.Must(s.Machine, book.BookLine, booking)
	s.has("ann", 10)
}

// bookWaiting imports a statement, and books the line that waits to an account.
func (s *usShop) bookWaiting(statement, account string) {
	external := s.takeAll(statement).Waiting[0].Reference
	var line payment.Line
	s.Read(func(v *store.View) { line, _ = payment.LineOf(v, "shop", external) })
	postings := []book.Posting{{Debit: "cash", Credit: account, Amount: line.Amount}}
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: line.ID(), Postings: postings})
}

func TestAReturnWhoseCreditPeopleHaveBookedMovesNoMoney(t *testing.T) {
	const alarm = " " + payment.ACHReturnUnclear
	for name, c := range map[string]struct {
		amounts       []ledger.Amount
		code, account string
		want          string
		cash          ledger.Amount
	}{
		"a plain credit to the owner":   {[]ledger.Amount{10}, "165", "ann", "settled" + alarm, 0},
		"a plain credit to another":     {[]ledger.Amount{10}, "165", "suspense", "returned", -10},
		"a credit for returns, parked":  {[]ledger.Amount{10}, "168", "suspense", "settled" + alarm, 0},
		"the sum of two returns parked": {[]ledger.Amount{10, 20}, "168", "suspense", "settled settled" + alarm + alarm, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newUSShop(t, double.US{SumsReturns: true})
			s.OpenAccounts(ledger.Liability, "USD", book.Unlimited, "suspense")
			returns, statement := s.bringBack(c.amounts...)
			s.bookWaiting(strings.Replace(statement, "16,168,", "16,"+c.code+",", 1), c.account)
			s.takeAll(returns)
			s.shows(c.want)
			s.has("cash", c.cash)
		})
	}
}

func TestASingleCreditFindsItsReturnInEveryFormat(t *testing.T) {
	for _, isBAI2 := range []bool{true, false} {
		s := newUSShop(t, double.US{})
		s.bank.BAI2 = isBAI2
		returns, statement := s.bringBack(10)
		s.takeAll(returns, statement)
		s.shows("returned")
		s.has("ann", 0)
	}
}

func TestASumOfReturnsDoesNotWaitForScreening(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	returns, statement := s.bringBack(10, 20)
	s.ImportList()
	s.takeAll(returns, statement)
	s.shows("returned returned")
}

func TestAReturnThatLooksLikeADepositCountsOnce(t *testing.T) {
	for want, isCreditFirst := range map[string]bool{"settled " + payment.ACHReturnUnclear: true, "returned maybe_repeat:10": false} {
		s := newUSShop(t, double.US{SumsReturns: true})
		reference := fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "ann"}).Reference
		s.sendTo(reference, 10)
		s.takeAll(s.night()...)
		s.bank.Credit(10, reference)
		credit := s.night()
		s.bank.BringBack(s.id(0))
		returns := s.night()[0]
		if isCreditFirst {
			s.takeAll(credit...)
		}
		s.takeAll(returns)
		s.takeAll(credit...)
		s.shows(want)
		s.has("ann", 0)
	}
}

func TestAPayoutThatPeopleHaveFailedStillTakesItsDebitAndItsCredit(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	s.send(double.Handling{AsOneSum: true}, 10, 20)
	failed := payment.Outcome{Payout: s.payouts[0], Returned: true, External: "PORTAL"}
	bank.By(s.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: "shop", Rows: []payment.Outcome{failed}})
	s.bank.BringBack(s.id(0))
	s.takeAll(s.night()...)
	s.shows("failed settled")
	s.has("ann", -20)
}

func TestAFileThatRepeatsEarlierReturnsHasTheSumOfItsNewOnes(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	s.send(double.Handling{}, 10, 20, 40)
	s.takeAll(s.night()...)
	s.bank.BringBack(s.id(0))
	earlier := s.bank.US.Answers
	s.takeAll(s.night()...)
	s.bank.US.Answers = earlier
	s.bank.BringBack(s.id(1))
	s.bank.BringBack(s.id(2))
	s.takeAll(s.night()...)
	s.shows("returned returned returned")
}

func TestOnlyAUsableCorrectionStopsAnAccountUntilTheBankTakesItBack(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10)
	isStoppedAfter := func(c double.Correction) (isStopped bool) {
		s.bank.Correct(s.id(0), c)
		s.takeAll(s.night()...)
		order := bankfile.Payout{Amount: 1, Currency: "USD", Method: payment.ToAccount, To: usPayee(10)}
		s.Read(func(v *store.View) {
			isStopped = payment.ErrPayeeCorrected.Is(payee.CheckOrder(v, s.importer.Personal, "shop", &order, ""))
		})
		return isStopped
	}
	s.Equal(isStoppedAfter(double.Correction{Routing: "555555551"}), false)
	s.Equal(isStoppedAfter(double.Correction{Account: "0" + usPayee(10).Number}), true)
	s.Equal(isStoppedAfter(double.Correction{Account: usPayee(10).Number}), false)
}

func TestACreditThatNamesAPayoutsWholeIDWaitsForTheFileOfReturns(t *testing.T) {
	s := newUSShop(t, double.US{})
	returns, statement := s.bringBack(10)
	s.ImportList()
	s.takeAll(strings.Replace(statement, "IND ID "+s.id(0), string(s.payouts[0]), 1))
	s.shows("settled ach_return:10")
	s.has("ann", -10)
	s.takeAll(returns)
	s.shows("returned")
	s.has("ann", 0)
}

func TestScreeningKeepsPeopleFromBookingASumOfReturnsAndCannotMoveItsMoney(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	returns, statement := s.bringBack(10, 20)
	s.ImportList()
	external := s.takeAll(statement).Waiting[0].Reference
	var waiting payment.Unmatched
	var line payment.Line
	s.Read(func(v *store.View) {
		line, _ = payment.LineOf(v, "shop", external)
		waiting, _ = payment.FindUnmatched(v, "shop", payment.Bank, external)
	})
	booking := book.LineBooking{Line: line.ID(), NoPayout: true, Postings: []book.Posting{{Debit: "cash", Credit: "ann", Amount: 30}}}
	_ = fsmtest.Rejects(s.Machine, book.BookLine, booking, payment.ErrLineScreened)
	open := s.Stop(waiting.Ref())
	_ = fsmtest.Rejects(s.Machine, book.BookLine, booking, payment.ErrLineScreened)
	for _, verdict := range []screening.Verdict{screening.Block, screening.Reject} {
		_, err := s.DecideAs(bank.Root, bank.Decision(open, verdict))
		s.Equal(screening.ErrUnfit.Is(err), true)
	}
	s.Read(func(v *store.View) { s.Equal(cases.Takes(v, &open), []screening.Verdict{screening.FalseAlarm}) })
	s.takeAll(returns)
	s.shows("returned returned")
	s.has("ann", 0)
}

func TestACreditThatNamesSeveralPayoutsIsRefusedInTheWordsOfVersion4(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10, 20)
	s.takeAll(s.night()...)
	s.bank.Credit(30, "for nobody")
	external := s.takeAll(s.night()...).Waiting[0].Reference
	var line payment.Line
	s.Read(func(v *store.View) { line, _ = payment.LineOf(v, "shop", external) })
	booking := book.LineBooking{Line: line.ID(), Payouts: []payment.Share{{Payout: s.payouts[0]}, {Payout: s.payouts[1]}}}
	refusal := fsmtest.Rejects(s.Machine, book.BookLine, booking, book.ErrLineMismatch)
	reason, _ := refusal.Detail("reason")
	s.Equal(reason, fsm.Text("reason", "must name up to 5000 payouts for a debit, and one for a credit"))
}

func TestAnEarlierEventShowsNeitherALaterCorrectionNorTheCodeOfAReturn(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10)
	s.takeAll(s.night()...)
	s.bank.Correct(s.id(0), double.Correction{Account: "99"})
	s.bank.BringBack(s.id(0))
	s.takeAll(s.night()...)
	s.Equal([]string{s.payout(0).Out.ACH.Correction.Code, s.payout(0).Out.Report.Reason}, []string{"C01", "R02"})
	paid := outbox.Event{Kind: payment.PaidEvent, Facts: []fsm.Detail{fsm.Text("payoutId", string(s.payouts[0]))}}
	s.Read(func(v *store.View) {
		then := payment.OfEvent(v, &paid)
		s.Equal([]any{then.Status, then.Out.ACH.Correction.Code, then.Out.Report.Reason}, []any{payment.Settled, "", ""})
	})
}

func TestAnExportOfOnlyCorrectedPayoutsDoesNotBlameTheFormat(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10)
	s.order(10)
	s.bank.Correct(s.id(0), double.Correction{Account: "99"})
	s.takeAll(s.night()...)
	s.Equal(payment.ErrNothingApproved.Is(s.plan(bankfile.NACHA).NoneFit), true)
}
