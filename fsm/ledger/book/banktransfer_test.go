package book_test

import (
	"math/rand/v2"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// leaves and arrives import the two lines of a transfer from main to savings.
func (s *shop) leaves(amount ledger.Amount) store.ID {
	return s.StateTransfer("main", "savings", -amount)
}
func (s *shop) arrives(amount ledger.Amount) store.ID {
	return s.StateTransfer("savings", "main", amount)
}

// hasMoved checks how much the books have moved from main to savings.
func (s *shop) hasMoved(amount ledger.Amount) {
	s.Helper()
	s.has("cash", 1000-amount, 0)
	s.has("savings", amount, 0)
}

// shareTransaction checks that two lines are booked by one transaction, and returns its id.
func (s *shop) shareTransaction(first, second store.ID) string {
	s.Helper()
	s.Equal(s.fate(first), "booked")
	s.Equal(s.line(second).State, s.line(first).State)
	return s.line(first).State.Transaction
}

func TestATransferIsPostedOnceBothLinesAreThere(t *testing.T) {
	s := boundShop(t).withSavings()
	debit := s.leaves(100)
	s.Equal(s.fate(debit), "waiting own_transfer")
	s.hasMoved(0)
	s.shareTransaction(debit, s.arrives(100))
	s.hasMoved(100)

	credit := s.arrives(100)
	s.Equal(s.fate(credit), "waiting own_transfer")
	s.shareTransaction(credit, s.leaves(100))
	s.hasMoved(200)
}

func TestAPostedTransferIsMatchedOnBothStatements(t *testing.T) {
	s := boundShop(t).withSavings()
	posted := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("savings", "cash", 100)}, Reference: reference("sweep", 1)})
	quoting := payment.Receipt{Transactions: []string{"sweep"}}
	s.Equal(s.shareTransaction(s.lineAt("main", -100, quoting), s.lineAt("savings", 100, quoting)), posted.ID)
	s.Equal(s.fate(s.lineAt("savings", 100, quoting)), "waiting no_match")

	early := s.arrives(50)
	posted = fsmtest.Must(s.Machine, book.Post, draft(move("savings", "cash", 50)))
	s.Equal(s.shareTransaction(early, s.leaves(50)), posted.ID)
	s.hasMoved(150)
}

func TestStaffBookOneSideOfATransferAndTheOtherFollows(t *testing.T) {
	s := boundShop(t).withSavings()
	debit, credit := s.lineAt("main", -100, payment.Receipt{}), s.arrives(100) // Only one bank names the counterparty.
	s.Equal([]string{s.fate(debit), s.fate(credit)}, []string{"waiting no_match", "waiting own_transfer"})
	fsmtest.Must(s.Machine, book.BookLine, posting(debit, move("savings", "cash", 100)))
	s.shareTransaction(debit, credit)
	s.hasMoved(100)
}

func TestStaffCannotBookBothSidesOfATransfer(t *testing.T) {
	s := boundShop(t).withSavings()
	debit, credit := s.lineAt("main", -100, payment.Receipt{}), s.lineAt("savings", 100, payment.Receipt{})
	transaction := fsmtest.Must(s.Machine, book.BookLine, posting(debit, move("savings", "cash", 100))).State.Transaction
	reason, _ := fsmtest.Rejects(s.Machine, book.BookLine, posting(credit, move("savings", "cash", 100)), book.ErrLineMismatch).Detail("reason")
	s.contains(reason.Text, transaction)
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: credit, Transaction: transaction})
	s.shareTransaction(debit, credit)
	s.hasMoved(100)
}

func TestNoTransferIsPostedThatTheBooksMayHaveInAnotherForm(t *testing.T) {
	for name, prepare := range map[string]func(*shop){
		"through a clearing account": func(s *shop) { s.Book(move("till", "cash", 100)) },
		"as a payout":                func(s *shop) { s.submitted("ann", 100) },
	} {
		t.Run(name, func(t *testing.T) {
			s := boundShop(t).withSavings()
			prepare(s)
			debit, credit := s.leaves(100), s.arrives(100)
			s.Equal([]string{s.fate(debit), s.fate(credit)}, []string{"waiting own_transfer", "waiting own_transfer"})
			s.has("savings", 0, 0)
		})
	}
}

func TestLinesThatAreFarApartAreNoTransfer(t *testing.T) {
	s := boundShop(t).withSavings()
	old := payment.Line{Day: payment.DayOf(s.Clock).Plus(-payment.TransferDays - 1), Amount: -100, Currency: "EUR", Counterpart: savingsTenant}
	s.ImportLine(old, payment.Receipt{})
	s.Equal(s.fate(s.arrives(100)), "waiting own_transfer")
}

func TestATransferIsPostedOnTheFirstOpenDay(t *testing.T) {
	s := boundShop(t).withSavings()
	s.CloseThrough("shop", s.paid.Day-2)
	day := payment.DayOf(s.Clock).Plus(-4)
	debit := s.ImportLine(payment.Line{Day: day, Amount: -9, Currency: "EUR", Counterpart: savingsTenant}, payment.Receipt{})
	s.ImportLineAt("savings", payment.Line{Day: day, Amount: 9, Currency: "EUR", Counterpart: "shop"}, payment.Receipt{})
	s.Equal(s.line(debit).PostedOn, s.paid.Day-1)
}

func TestATransferWaitsForTheScreeningOfItsCredit(t *testing.T) {
	s := boundShop(t).withSavings()
	s.listed()
	credit, debit := s.arrives(100), s.leaves(100)
	s.Equal([]string{s.fate(credit), s.fate(debit)}, []string{"waiting screening", "waiting own_transfer"})
	subject := s.Subject(credit)
	s.RecordChecks(screening.Check{Ref: subject.Ref, Asked: subject.Asked})
	s.shareTransaction(credit, debit)
}

func TestUndoingATransferFreesBothLinesOnlyIfItWasPostedForThem(t *testing.T) {
	s := boundShop(t).withSavings()
	debit, credit := s.leaves(100), s.arrives(100)
	s.Equal(s.undo(debit).ReversedBy != "", true)
	s.Equal([]payment.LineStatus{s.line(debit).State.Status, s.line(credit).State.Status}, []payment.LineStatus{payment.LineWaiting, payment.LineWaiting})
	s.hasMoved(0)

	posted := fsmtest.Must(s.Machine, book.Post, draft(move("savings", "cash", 30)))
	debit, credit = s.leaves(30), s.arrives(30)
	s.Equal(s.undo(credit).ReversedBy, "")
	s.Equal([]payment.LineStatus{s.line(debit).State.Status, s.line(credit).State.Status}, []payment.LineStatus{payment.LineBooked, payment.LineWaiting})
	_ = fsmtest.Rejects(s.Machine, book.Reverse, book.Reversal{ID: posted.ID}, book.ErrHasLine)
	s.Equal(s.line(s.arrives(30)).State.Transaction, posted.ID)
}

func TestTransfersOfEqualAmountsCountOnceInAnyOrder(t *testing.T) {
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	s := boundShop(t).withSavings()
	var imports []func() store.ID
	var moved ledger.Amount
	for range 20 {
		amount := ledger.Amount(1+random.IntN(3)) * ledger.Amount(1-2*random.IntN(2))
		moved += amount
		if random.IntN(2) == 0 {
			s.Book(transferOf(amount))
		}
		imports = append(imports, func() store.ID { return s.leaves(amount) }, func() store.ID { return s.arrives(amount) })
	}
	random.Shuffle(len(imports), func(i, j int) { imports[i], imports[j] = imports[j], imports[i] })
	var lines []store.ID
	for _, importLine := range imports {
		lines = append(lines, importLine())
	}
	for _, line := range lines {
		s.Equal(s.fate(line), "booked")
	}
	s.hasMoved(moved)
}

func transferOf(toSavings ledger.Amount) book.Posting {
	if toSavings < 0 {
		return bank.Move("cash", "savings", -toSavings)
	}
	return bank.Move("savings", "cash", toSavings)
}

func TestATransferThatQuotesADepositReferenceIsNeitherADepositNorARecall(t *testing.T) {
	s := boundShop(t).withSavings()
	quoted := s.payIn("bob")
	today := payment.DayOf(s.Clock)
	s.ImportLine(payment.Line{Day: today, Amount: 60, Currency: "EUR", Names: 1}, quoted)
	debit := s.ImportLine(payment.Line{Day: today, Amount: -60, Currency: "EUR", Names: 1, Counterpart: savingsTenant}, quoted)
	s.Equal(s.line(debit).Recall, payment.RecallTarget{})
	credit := s.ImportLineAt("savings", payment.Line{Day: today, Amount: 60, Currency: "EUR", Names: 1, Counterpart: "shop"}, quoted)
	s.shareTransaction(debit, credit)
	s.has("bob", 60, 0)
}
