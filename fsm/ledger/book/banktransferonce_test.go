package book_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// bookedTransfer lets Coffer book a transfer from its two lines, and returns the posting that would repeat it.
func (s *shop) bookedTransfer() book.Posting {
	s.Helper()
	bank.By(s.Bank, bank.Root, book.Bind, bank.Binding("shop"))
	s.withSavings()
	s.shareTransaction(s.leaves(100), s.arrives(100))
	return move("savings", "cash", 100)
}

func (s *shop) refusesTransfer(d book.Draft, booking string) {
	s.Helper()
	named, _ := fsmtest.Rejects(s.Machine, book.Post, d, book.ErrTransferBooked).Detail("transactionId")
	s.Equal(named.Text, booking)
}

func TestAnApplicationCannotRepeatATransferThatWasBookedFromItsLines(t *testing.T) {
	s := boundShop(t).withSavings()
	booking := s.shareTransaction(s.leaves(100), s.arrives(100))
	s.refusesTransfer(draft(move("savings", "cash", 100)), booking)
	s.refusesTransfer(draft(move("savings", "cash", 100), move("owner", "cash", 2)), booking) // It adds the bank's charge.
	s.hasMoved(100)

	s.Book(move("savings", "cash", 101))
	s.Book(move("cash", "savings", 100))
	fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("savings", "cash", 100)}, Day: s.paid.Day - payment.TransferDays - 1})
	s.hasMoved(201)
}

func TestAnApplicationCannotRepeatATransferThatStaffHaveBooked(t *testing.T) {
	s := boundShop(t).withSavings()
	debit := s.lineAt("main", -100, payment.Receipt{})
	booking := fsmtest.Must(s.Machine, book.BookLine, posting(debit, move("savings", "cash", 100))).State.Transaction
	s.refusesTransfer(draft(move("savings", "cash", 100)), booking)

	s.undo(debit)
	s.Book(move("savings", "cash", 100))
	s.hasMoved(100)
}

func TestOneForcedTransferLetsEqualOnesPassAgain(t *testing.T) {
	s := boundShop(t).withSavings()
	s.shareTransaction(s.leaves(100), s.arrives(100))
	forced := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("savings", "cash", 100)}, Force: true})
	s.Book(move("savings", "cash", 100))
	s.Equal(s.shareTransaction(s.leaves(100), s.arrives(100)), forced.ID)
	s.shareTransaction(s.leaves(100), s.arrives(100))
	s.Book(move("savings", "cash", 100))
	s.hasMoved(400)
}

func TestAReversalIsNoRepeatedTransfer(t *testing.T) {
	s := boundShop(t).withSavings()
	s.shareTransaction(s.leaves(100), s.arrives(100))
	mistake := s.Book(move("cash", "savings", 100))
	fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: mistake.ID})
	s.hasMoved(100)
}

// quoting imports a line of today that has the deposit reference of bob, and names no counterparty.
func (s *shop) quoting(bankAccount string, amount ledger.Amount) store.ID {
	s.Helper()
	return s.ImportLineAt(bankAccount, payment.Line{Day: payment.DayOf(s.Clock), Amount: amount, Currency: "EUR", Names: 1}, s.payIn("bob"))
}

func TestACreditWithoutAPayerIsNoDepositIfItMayBeForwarded(t *testing.T) {
	for name, prepare := range map[string]func(*shop){
		"the other account has had the deposit":   func(s *shop) { s.quoting("main", 60) },
		"the debit quotes the reference":          func(s *shop) { s.quoting("main", -60) },
		"the debit names the receiving account":   func(s *shop) { s.leaves(60) },
		"the application has posted the transfer": func(s *shop) { s.Book(move("savings", "cash", 60)) },
	} {
		t.Run(name, func(t *testing.T) {
			s := boundShop(t).withSavings()
			prepare(s)
			s.Equal(s.fate(s.quoting("savings", 60)), "waiting maybe_own_transfer")
			s.Equal(s.fate(s.quoting("savings", 61)), "booked")

			fromCustomer := payment.Line{Day: payment.DayOf(s.Clock), Amount: 60, Currency: "EUR", Names: 1, Party: 1}
			s.Equal(s.fate(s.ImportLineAt("savings", fromCustomer, s.payIn("bob"))), "booked")
		})
	}
}

func TestAForwardedDepositCountsOnce(t *testing.T) {
	s := boundShop(t).withSavings()
	s.quoting("main", 60)
	credit, debit := s.quoting("savings", 60), s.quoting("main", -60)
	transaction := fsmtest.Must(s.Machine, book.BookLine, posting(debit, move("savings", "cash", 60))).State.Transaction
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: credit, Transaction: transaction})
	s.has("bob", 60, 0)
	s.has("savings", 60, 0)
}

func TestADebitIsNoTransferWhileItsCreditIsBookedAsADeposit(t *testing.T) {
	s := boundShop(t).withSavings()
	credit, debit := s.quoting("savings", 60), s.quoting("main", -60)
	transfer := posting(debit, move("savings", "cash", 60))
	reason, _ := fsmtest.Rejects(s.Machine, book.BookLine, transfer, book.ErrLineMismatch).Detail("reason")
	s.contains(reason.Text, "is booked as a deposit")

	s.undo(credit)
	fsmtest.Must(s.Machine, book.BookLine, transfer)
	s.has("bob", 0, 0)
	s.hasMoved(60)
}
