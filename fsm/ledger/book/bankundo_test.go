package book_test

import (
	"testing"

	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// booksCredit states a credit without a reference, and books it to an account.
func (s *shop) booksCredit(account string, amount ledger.Amount) store.ID {
	s.Helper()
	line := s.StateLine(amount, payment.Receipt{})
	fsmtest.Must(s.Machine, book.BookLine, posting(line, move("cash", account, amount)))
	return line
}

// undo returns the transaction that the line had, as it is afterwards.
func (s *shop) undo(line store.ID) book.Transaction {
	s.Helper()
	id := s.line(line).State.Transaction
	fsmtest.Must(s.Machine, book.UndoLine, book.Undoing{Line: line})
	return s.transaction(id)
}

func (s *shop) transaction(id string) (t book.Transaction) {
	s.Read(func(v *store.View) {
		t = book.TransactionOf(v, new(ledger.FactAt(v, ledger.HeightOf(id)-1)))
	})
	return t
}

// staffBooks books a line as the console does it for a member of staff.
func (s *shop) staffBooks(booking book.LineBooking) {
	s.Helper()
	defer s.As(s.Actor)
	treasurer := s.Register("tess@example.org")
	role := identity.RoleChange{Subject: identity.Subject{Tenant: treasurer.Tenant, User: store.ID(treasurer.ID)}, Role: identity.Treasurer}
	bank.By(s.Bank, bank.Root, identity.GrantRole, role)
	bank.By(s.Bank, treasurer, clerk.Do, clerk.TaskOf("shop", book.BookLine, booking))
}

func undoRefusals() []bank.Refusal {
	return refusals(book.UndoLine, "read_only", whenBound(cases[book.Undoing]{
		"line_not_found":  func(*shop) book.Undoing { return book.Undoing{Line: "lin_0"} },
		"line_not_booked": func(s *shop) book.Undoing { return book.Undoing{Line: s.StateLine(5, payment.Receipt{})} },
		"line_is_final": func(s *shop) book.Undoing {
			return book.Undoing{Line: s.StateLine(-5, bank.Naming(s.submitted("ann", 5), false))}
		},
		"recall_has_ended": func(s *shop) book.Undoing {
			credit := s.withID(60)
			fsmtest.Must(s.Machine, book.BookLine, posting(credit, move("cash", "bob", 60)))
			fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(-60), move("bob", "cash", 60)))
			return book.Undoing{Line: credit}
		},
		"account_frozen": func(s *shop) book.Undoing { // by screening
			line := s.booksCredit("bob", 5)
			s.party("bob", "Bob", "bob")
			return book.Undoing{Line: line}
		},
		"account_closed": func(s *shop) book.Undoing {
			line := s.booksCredit("owner", 5)
			s.Book(move("owner", "ann", 5))
			s.status("owner", ledger.Closed)
			return book.Undoing{Line: line}
		},
		"amount_overflow": func(s *shop) book.Undoing {
			line := s.StateLine(-5, payment.Receipt{})
			s.OpenAccounts(ledger.Expense, "EUR", book.Unlimited, "fees", "sink")
			fsmtest.Must(s.Machine, book.BookLine, posting(line, move("fees", "cash", 5)))
			s.BookSum("sink", "fees", most)
			return book.Undoing{Line: line}
		},
	}))
}

func TestUndoingABookingReversesItOnItsDay(t *testing.T) {
	s := boundShop(t)
	line := s.booksCredit("bob", 70)
	s.Advance(3 * store.Day)
	booking := s.undo(line)
	reversal := s.transaction(booking.ReversedBy)
	s.Equal([]any{reversal.Postings, reversal.Day, reversal.Forced}, []any{[]book.Posting{move("bob", "cash", 70)}, booking.Day, false})
	s.Equal(s.fate(line), "waiting no_match")
	s.Equal(s.unstated(ofAmount(70)), []uint64(nil))
	s.Equal(s.unstated(ofAmount(-70)), []uint64(nil))

	s.refusesBooking(posting(line, move("cash", "bob", 70)), book.ErrLineUndone)
	s.staffBooks(posting(line, move("cash", "ann", 70)))
	s.has("ann", 1070, 300)
	s.has("bob", 0, 0)
	var statuses []payment.LineStatus
	s.Read(func(v *store.View) {
		listed, _ := book.FindLine(v, "shop", line)
		for _, step := range listed.Steps(v) {
			statuses = append(statuses, step.After.Status)
		}
	})
	s.Equal(statuses, []payment.LineStatus{payment.LineBooked, payment.LineWaiting, payment.LineBooked})
}

func TestUndoingAMatchPostsNothingAndFreesTheTransaction(t *testing.T) {
	s := boundShop(t)
	posted := s.Book(move("cash", "bob", 70))
	first, second := s.StateLine(30, payment.Receipt{}), s.StateLine(40, payment.Receipt{})
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: first, OtherLines: []store.ID{second}, Transaction: posted.ID})
	s.Equal(s.undo(second).ReversedBy, "")
	s.Equal([]string{s.fate(first), s.fate(second)}, []string{"waiting no_match", "waiting no_match"})
	s.has("bob", 70, 0)
	s.Equal(s.unstated(ofAmount(70)), []uint64{ledger.HeightOf(posted.ID)})
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: s.StateLine(70, payment.Receipt{}), Transaction: posted.ID})
}

func TestNoImportBooksAnUndoneLineAgain(t *testing.T) {
	s := boundShop(t)
	receipt := s.payIn("bob")
	stated := payment.Line{Number: 1, Day: payment.DayOf(s.Clock), Amount: 50, Currency: "EUR"}
	line := s.ImportLine(stated, receipt)
	s.has("bob", 50, 0)
	s.undo(line)
	again := payment.Stated{Line: stated, Receipt: receipt, Known: true, Certain: true}
	bank.By(s.Bank, bank.Root, payment.RecordLines, payment.Step{Tenant: "shop", After: 1, Lines: []payment.Stated{again}})
	s.has("bob", 0, 0)
	s.Equal(s.fate(line), "waiting no_match")
}

func TestUndoingSpentMoneyInAClosedMonthOverdrawsOnTheFirstOpenDay(t *testing.T) {
	s := boundShop(t)
	line := s.booksCredit("bob", 70)
	s.Book(move("bob", "ann", 50))
	s.Advance(5 * store.Day)
	closed := s.CloseThrough("shop", s.paid.Day+1).Through
	reversal := s.transaction(s.undo(line).ReversedBy)
	s.Equal([]any{reversal.Day, reversal.Forced}, []any{closed + 1, true})
	s.has("bob", -50, 0)
}

func TestUndoingAMatchWithTheReversedBookingReversesNothingTwice(t *testing.T) {
	s := boundShop(t)
	line := s.booksCredit("bob", 70)
	booking := s.undo(line)
	s.staffBooks(book.LineBooking{Line: line, Transaction: booking.ID})
	s.Equal(s.undo(line).ReversedBy, booking.ReversedBy)
	s.has("bob", 0, 0)
}

func TestAnOpenRecallFollowsItsCreditThroughAnUndoing(t *testing.T) {
	s := boundShop(t)
	credit := s.withID(60)
	fsmtest.Must(s.Machine, book.BookLine, posting(credit, move("cash", "bob", 60)))
	s.withID(-60)
	s.Equal(s.transaction(s.undo(credit).ReversedBy).Forced, false)
	s.Equal(s.recalled("ann", "bob"), []ledger.Amount{0, 0})
	s.staffBooks(posting(credit, move("cash", "ann", 60)))
	s.Equal(s.recalled("ann", "bob"), []ledger.Amount{60, 0})
}

func TestAnUndoneRecallWithholdsItsMoneyAgainAndCountsOnce(t *testing.T) {
	s := boundShop(t)
	fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(60), move("cash", "bob", 60)))
	recall := s.withID(-60)
	fsmtest.Must(s.Machine, book.BookLine, posting(recall, move("ann", "cash", 60)))
	s.undo(recall)
	s.has("ann", 1000, 300)
	s.Equal(s.recalled("bob"), []ledger.Amount{60})

	s = boundShop(t)
	credit, recall := s.withID(60), s.withID(-20)
	fsmtest.Must(s.Machine, book.BookLine, posting(recall, move("ann", "cash", 20)))
	s.undo(recall)
	s.staffBooks(posting(recall, move("owner", "cash", 20)))
	s.Read(func(v *store.View) { s.Equal(payment.UnmatchedByID(v, credit).TakenBack, ledger.Amount(20)) })
}

func TestALineThatHasEndedAPayoutOrSplitARecallIsFinal(t *testing.T) {
	lines := map[string]func(s *shop) store.ID{
		"a debit with charges": func(s *shop) store.ID {
			line := s.StateLine(-52, bank.Naming(s.submitted("ann", 50), false))
			fsmtest.Must(s.Machine, book.BookLine, posting(line, move("ann", "cash", 50), move("owner", "cash", 2)))
			return line
		},
		"a debit of two payouts": func(s *shop) store.ID {
			first, second := s.batchOfTwo()
			sum := s.payout(first).State.Amount + s.payout(second).State.Amount
			booking := paying(s.StateLine(-sum, payment.Receipt{}), first, second)
			booking.Postings = []book.Posting{move("ann", "cash", sum)}
			fsmtest.Must(s.Machine, book.BookLine, booking)
			return booking.Line
		},
		"a return less charges": func(s *shop) store.ID {
			p := s.submitted("ann", 50)
			s.StateLine(-50, bank.Naming(p, false))
			line := s.StateLine(48, bank.Naming(p, true))
			fsmtest.Must(s.Machine, book.BookLine, posting(line, move("cash", "ann", 48)))
			return line
		},
		"a piece of a recall": func(s *shop) (piece store.ID) {
			booking := posting(s.withID(-60), move("ann", "cash", 60))
			booking.Cut = true
			fsmtest.Must(s.Machine, book.BookLine, booking)
			s.Read(func(v *store.View) {
				l, _ := payment.LineAt(v, "shop", 2)
				piece = l.ID()
			})
			return piece
		},
	}
	for name, line := range lines {
		t.Run(name, func(t *testing.T) {
			s := boundShop(t)
			_ = fsmtest.Rejects(s.Machine, book.UndoLine, book.Undoing{Line: line(s)}, book.ErrLineFinal)
		})
	}
}

func TestOnlyABookingThatStandsIsAPrecedent(t *testing.T) {
	s := boundShop(t)
	fromPayer := func(amount ledger.Amount, r payment.Receipt) store.ID {
		s.Advance(store.Day)
		return s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: amount, Currency: "EUR", Party: 9}, r)
	}
	accountsFor := func(id store.ID) (names []string) {
		s.Read(func(v *store.View) {
			l, _ := payment.LineByID(v, "shop", id)
			for _, p := range l.Precedents(v).OfParty {
				names = append(names, ledger.NameOf(v, p.Account))
			}
		})
		return names
	}
	byReference, byHand := fromPayer(10, s.payIn("bob")), fromPayer(20, payment.Receipt{})
	s.Advance(store.Day)
	fsmtest.Must(s.Machine, book.BookLine, posting(byHand, move("cash", "owner", 20)))
	next := fromPayer(30, payment.Receipt{})
	s.Equal(accountsFor(next), []string{"owner", "bob"})
	s.Equal(accountsFor(fromPayer(-30, payment.Receipt{})), []string(nil))
	s.undo(byHand)
	s.undo(byReference)
	s.Equal(accountsFor(next), []string(nil))
}

func TestACreditIsNotUndoneAfterItsUnmarkedRecallIsBooked(t *testing.T) {
	s := boundShop(t)
	receipt := s.payIn("bob")
	credit := s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: 50, Currency: "EUR", Names: 7}, receipt)
	recall := s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: -50, Currency: "EUR", Names: 7}, receipt)
	s.Equal(s.recalled("bob"), []ledger.Amount{50})
	fsmtest.Must(s.Machine, book.BookLine, posting(recall, move("bob", "cash", 50)))
	_ = fsmtest.Rejects(s.Machine, book.UndoLine, book.Undoing{Line: credit}, payment.ErrRecallEnded)
	s.undo(recall)
	s.undo(credit)
	s.has("bob", 0, 0)
}
