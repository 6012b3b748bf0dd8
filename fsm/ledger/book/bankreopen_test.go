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

func (s *shop) dismissAll(lines ...store.ID) {
	s.Helper()
	for _, line := range lines {
		bank.By(s.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: line, Reason: "sealed"})
	}
}

func (s *shop) reopen(line store.ID) error {
	defer s.As(s.Actor)
	s.As(bank.Root)
	return bank.Submit(s.Bank, payment.ReopenLine, payment.Reopening{ID: line})
}

func TestAReopenedRepeatIsBookedByAPersonAndByNoImport(t *testing.T) {
	s := boundShop(t)
	receipt := s.payIn("bob")
	repeat := payment.Line{Number: 1, Day: payment.DayOf(s.Clock), Amount: 50, Currency: "EUR", Doubt: payment.Doubtful}
	line := s.ImportLine(repeat, receipt)
	s.dismissAll(line)
	s.Equal(s.fate(line), "dismissed maybe_repeat")
	s.Equal(s.reopen(line), nil)
	s.Equal(s.fate(line), "waiting maybe_repeat")

	provenNew := payment.Stated{Line: repeat, Receipt: receipt, Known: true, Certain: true}
	bank.By(s.Bank, bank.Root, payment.RecordLines, payment.Step{Tenant: "shop", After: 1, Lines: []payment.Stated{provenNew}})
	s.has("bob", 0, 0)

	fsmtest.Must(s.Machine, book.BookLine, posting(line, move("cash", "bob", 50)))
	s.has("bob", 50, 0)
	s.Equal(payment.ErrNotDismissed.Is(s.reopen(line)), true)
}

func TestARecalledCreditIsReopenedOnlyAfterItsRecall(t *testing.T) {
	s := boundShop(t)
	credit, recall := s.withID(60), s.withID(-60)
	s.dismissAll(credit, recall)
	s.Equal(payment.ErrRecallEnded.Is(s.reopen(credit)), true)
	s.Equal(s.reopen(recall), nil)
	s.Equal(s.reopen(credit), nil)
	fsmtest.Must(s.Machine, book.BookLine, posting(credit, move("cash", "bob", 60)))
	s.Equal(s.recalled("bob"), []ledger.Amount{60})
}

func TestAReopenedRecallWithholdsItsMoneyAgain(t *testing.T) {
	s := boundShop(t)
	fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(60), move("cash", "bob", 60)))
	recall := s.withID(-60)
	undoing := s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: 60, Currency: "EUR", EndToEnd: 7, Reversal: true}, payment.Receipt{})
	s.dismissAll(undoing, recall)
	s.Equal(s.recalled("bob"), []ledger.Amount{0})
	s.Equal(payment.ErrRecallEnded.Is(s.reopen(undoing)), true)
	s.Equal(s.reopen(recall), nil)
	s.Equal(s.recalled("bob"), []ledger.Amount{60})
}
