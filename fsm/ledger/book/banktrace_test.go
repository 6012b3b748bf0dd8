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

// tracedTo returns the bank's references of a transaction's lines.
func (s *shop) tracedTo(transaction string) (references []string) {
	s.Read(func(v *store.View) {
		for _, l := range payment.TracedLines(v, ledger.HeightOf(transaction)) {
			references = append(references, l.External)
		}
	})
	return references
}

func TestAMatchThatIsUndoneAndMadeAgainIsTracedToItsLastTransaction(t *testing.T) {
	s := boundShop(t)
	wrong, right := s.Book(move("cash", "bob", 70)), s.Book(move("cash", "ann", 70))
	first, second := s.StateLine(30, payment.Receipt{External: "A"}), s.StateLine(40, payment.Receipt{External: "B"})
	s.Equal(s.Traces(), []string(nil))
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: first, OtherLines: []store.ID{second}, Transaction: wrong.ID})
	s.Equal(s.tracedTo(wrong.ID), []string{"A", "B"})
	s.undo(second)
	s.Equal(s.Traces(), []string(nil))
	s.staffBooks(book.LineBooking{Line: first, OtherLines: []store.ID{second}, Transaction: right.ID})
	s.Equal([][]string{s.Traces(), s.tracedTo(right.ID)}, [][]string{{"posting A B"}, {"A", "B"}})
}

func TestAnUndoneBookingAndItsReversalKeepTheirLine(t *testing.T) {
	s := boundShop(t)
	line := s.StateLine(70, payment.Receipt{External: "A"})
	fsmtest.Must(s.Machine, book.BookLine, posting(line, move("cash", "bob", 70)))
	booking := s.undo(line)
	s.staffBooks(book.LineBooking{Line: line, Transaction: booking.ID})
	s.undo(line)
	s.Equal(s.Traces(), []string{"posting A", "posting A"})
	s.Equal([][]string{s.tracedTo(booking.ID), s.tracedTo(booking.ReversedBy)}, [][]string{{"A"}, {"A"}})
}

func TestOneDebitIsTracedToEachOfItsPayoutsAndAReturnToItsOwnPosting(t *testing.T) {
	s := boundShop(t)
	first, second := s.batchOfTwo()
	s.settleByHand(first, "X1")
	s.Equal(s.Traces(), []string(nil))
	fsmtest.Must(s.Machine, book.BookLine, paying(s.StateLine(-30, payment.Receipt{External: "SUM"}), first, second))
	returned := bank.Naming(second, true)
	returned.External = "BACK"
	s.StateLine(20, returned)
	s.Equal(s.Traces(), []string{"posting SUM#1", "posting SUM#2", "posting BACK"})
}

func TestThePiecesOfALineAreTracedToTheirPostings(t *testing.T) {
	s := boundShop(t)
	earlier := s.Book(move("cash", "bob", 30))
	line := s.StateLine(70, payment.Receipt{External: "A"})
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: line, Cut: true, Transactions: []string{earlier.ID}, Postings: []book.Posting{move("cash", "ann", 40)}})
	s.Equal(s.Traces(), []string{"posting A+1", "posting A+2"})
}
