package book_test

import (
	"testing"

	"coffer/fsm"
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
	s.refusesTransfer(draft(move("till", "cash", 100)), booking)                              // It goes through a clearing account.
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
		"the other account has had the deposit": func(s *shop) { s.quoting("main", 60) },
		"the debit quotes the reference":        func(s *shop) { s.quoting("main", -60) },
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

func TestADebitIsNotMatchedWithATransferWhileItsCreditIsBookedAsADeposit(t *testing.T) {
	s := boundShop(t).withSavings()
	credit := s.quoting("savings", 60)
	posted := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("savings", "cash", 60)}, Reference: reference("sweep", 1)})
	quoted := s.payIn("bob")
	quoted.Transactions = []string{"sweep"}
	debit := s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: -60, Currency: "EUR", Names: 1}, quoted)
	s.Equal(s.line(debit).State.Status, payment.LineWaiting)
	_ = fsmtest.Rejects(s.Machine, book.BookLine, book.LineBooking{Line: debit, Transaction: posted.ID}, book.ErrLineMismatch)

	s.undo(credit)
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: debit, Transaction: posted.ID})
	s.has("bob", 0, 0)
	s.hasMoved(60)
}

func TestATransferThatWasPostedBeforeItsBankAccountWasBoundCountsOnce(t *testing.T) {
	for name, isCreditFirst := range map[string]bool{"the credit comes first": true, "the debit comes first": false} {
		t.Run(name, func(t *testing.T) {
			s := boundShop(t)
			s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "savings")
			posted := s.Book(move("savings", "cash", 100))
			bank.By(s.Bank, bank.Root, book.Bind, bank.FurtherBinding("shop", "savings"))
			if isCreditFirst {
				s.Equal(s.shareTransaction(s.arrives(100), s.leaves(100)), posted.ID)
			} else {
				s.Equal(s.shareTransaction(s.leaves(100), s.arrives(100)), posted.ID)
			}
			s.hasMoved(100)
		})
	}
}

func TestATransferIsFoundAfterItsBankAccountWasRenamed(t *testing.T) {
	s := boundShop(t).withSavings()
	posted := s.Book(move("savings", "cash", 100))
	bank.By(s.Bank, bank.Root, book.Unbind, book.Retirement{Ledger: "shop", BankAccount: "savings"})
	renamed := bank.FurtherBinding("shop", "savings")
	renamed.BankAccount = "reserve"
	bank.By(s.Bank, bank.Root, book.Bind, renamed)
	s.Equal(s.shareTransaction(s.StateTransfer("main", "reserve", -100), s.StateTransfer("reserve", "main", 100)), posted.ID)
}

func TestAnOpenTransferHoldsUpNoEqualDeposit(t *testing.T) {
	s := boundShop(t).withSavings()
	s.Book(move("savings", "cash", 60))
	s.Equal([]string{s.fate(s.leaves(60)), s.fate(s.quoting("savings", 60))}, []string{"booked", "booked"})
}

func TestADebitThatNamesTheOtherAccountWaitsWhileItsCreditIsBookedAsADeposit(t *testing.T) {
	s := boundShop(t).withSavings()
	s.quoting("savings", 60)
	s.Book(move("savings", "cash", 60))
	debit := payment.Line{Day: payment.DayOf(s.Clock), Amount: -60, Currency: "EUR", Names: 1, Counterpart: savingsTenant}
	s.Equal(s.fate(s.ImportLine(debit, payment.Receipt{})), "waiting own_transfer")
}

func TestStaffCannotBookATransferThatTheBooksHaveInAnotherForm(t *testing.T) {
	for name, postings := range map[string][]book.Posting{
		"less the bank's charge":     {move("savings", "cash", 98)},
		"with further postings":      {move("savings", "cash", 100), move("owner", "cash", 70)},
		"through a clearing account": {move("till", "cash", 100)},
	} {
		t.Run(name, func(t *testing.T) {
			s := boundShop(t).withSavings()
			posted := s.Book(postings...)
			reason, _ := fsmtest.Rejects(s.Machine, book.BookLine, posting(s.leaves(100), move("savings", "cash", 100)), book.ErrLineMismatch).Detail("reason")
			s.contains(reason.Text, posted.ID)
			fsmtest.Must(s.Machine, book.BookLine, posting(s.leaves(50), move("savings", "cash", 50)))
		})
	}
}

func TestTheCreditOfATransferFollowsADebitThatIsBookedWithItsCharge(t *testing.T) {
	s := boundShop(t).withSavings()
	debit, credit := s.leaves(100), s.arrives(98)
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: debit, Postings: []book.Posting{move("savings", "cash", 98), move("owner", "cash", 2)}})
	s.shareTransaction(debit, credit)
}

func TestATransferThatIsDatedLongBeforeItsLinesCountsOnce(t *testing.T) {
	s := boundShop(t).withSavings()
	s.StateLine(1, payment.Receipt{})
	posted := s.Book(move("savings", "cash", 100))
	s.Advance(2 * payment.TransferDays * store.Day)
	s.Equal(s.shareTransaction(s.arrives(100), s.leaves(100)), posted.ID)
	s.hasMoved(100)
}

func TestLinesThatMayBelongToAnArchivedTransferAreLeftToStaff(t *testing.T) {
	s := boundShop(t).withSavings()
	s.StateLine(1, payment.Receipt{})
	posted := s.Book(move("savings", "cash", 100))
	s.Advance(2 * payment.TransferDays * store.Day)
	mount := s.ArchiveAway()
	credit, debit := s.arrives(100), s.leaves(100)
	s.Equal([]string{s.fate(credit), s.fate(debit)}, []string{"waiting own_transfer", "waiting own_transfer"})
	s.hasMoved(100)

	mount()
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: debit, Transaction: posted.ID})
	s.Equal(s.shareTransaction(debit, credit), posted.ID)
}

// shopWithEarlyPostings books each posting as a transaction, and only then binds both bank accounts. The index of unstated
// transactions therefore lacks them.
func shopWithEarlyPostings(t *testing.T, postings ...book.Posting) *shop {
	t.Helper()
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "savings")
	for _, p := range postings {
		s.Book(p)
	}
	s.bindBoth()
	return s
}

func (s *shop) bindBoth() {
	s.Helper()
	bank.By(s.Bank, bank.Root, book.Bind, bank.Binding("shop"))
	bank.By(s.Bank, bank.Root, book.Bind, bank.FurtherBinding("shop", "savings"))
}

func TestATransferThatWasPostedBeforeBothBankAccountsWereBoundCountsOnce(t *testing.T) {
	direct := []book.Posting{move("savings", "cash", 100)}
	cleared := []book.Posting{move("till", "cash", 100), move("savings", "till", 100)}
	for name, c := range map[string]struct {
		postings   []book.Posting
		isArchived bool
		fate       string
	}{
		"in one transaction":         {postings: direct, fate: "booked"},
		"and is archived":            {postings: direct, isArchived: true, fate: "waiting own_transfer"},
		"through a clearing account": {postings: cleared, fate: "waiting own_transfer"},
	} {
		for order, isCreditFirst := range map[string]bool{"credit first": true, "debit first": false} {
			t.Run(name+", "+order, func(t *testing.T) {
				s := shopWithEarlyPostings(t, c.postings...)
				if c.isArchived {
					mount := s.ArchiveAway()
					mount()
				}
				var credit, debit store.ID
				if isCreditFirst {
					credit, debit = s.arrives(100), s.leaves(100)
				} else {
					debit, credit = s.leaves(100), s.arrives(100)
				}
				s.Equal([]string{s.fate(credit), s.fate(debit)}, []string{c.fate, c.fate})
				s.hasMoved(100)

				s.shareTransaction(s.leaves(70), s.arrives(70)) // Another amount is another transfer.
				s.hasMoved(170)
			})
		}
	}
}

func TestStaffCannotRepeatATransferThatIsArchivedOrOlderThanItsBinding(t *testing.T) {
	transfer := move("savings", "cash", 100)
	archivedAfter := func(days int64, p book.Posting) func(*testing.T) (*shop, store.ID) {
		return func(t *testing.T) (*shop, store.ID) {
			s := boundShop(t).withSavings()
			s.StateLine(1, payment.Receipt{})
			s.Book(p)
			s.Advance(days * store.Day)
			mount := s.ArchiveAway()
			mount()
			return s, s.lineAt("main", -100, payment.Receipt{})
		}
	}
	early := func(bankAccount string, amount ledger.Amount, postings ...book.Posting) func(*testing.T) (*shop, store.ID) {
		return func(t *testing.T) (*shop, store.ID) {
			s := shopWithEarlyPostings(t, postings...)
			return s, s.lineAt(bankAccount, amount, payment.Receipt{})
		}
	}
	for name, prepare := range map[string]func(*testing.T) (*shop, store.ID){
		"archived": archivedAfter(0, transfer),
		"archived and dated long before the line":   archivedAfter(2*payment.TransferDays, transfer),
		"archived and less the bank's charge":       archivedAfter(0, move("savings", "cash", 98)),
		"older, with a line of the main account":    early("main", -100, transfer),
		"older, with a line of the further account": early("savings", 100, transfer),
		"older and through a clearing account":      early("savings", 100, move("till", "cash", 100), move("savings", "till", 100)),
		"older and cleared, with a main line":       early("main", -100, move("till", "cash", 100), move("savings", "till", 100)),
		"older, less a charge, with a main line":    early("main", -100, move("savings", "cash", 98)),
	} {
		t.Run(name, func(t *testing.T) {
			s, line := prepare(t)
			reason, _ := fsmtest.Rejects(s.Machine, book.BookLine, posting(line, transfer), book.ErrLineMismatch).Detail("reason")
			s.contains(reason.Text, "would book a transfer with the bank account")
		})
	}
}

func TestStaffCanBookAnEqualTransferOnceTheOlderOneHasItsLine(t *testing.T) {
	transfer := move("savings", "cash", 100)
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "savings")
	older := s.Book(transfer)
	s.bindBoth()
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: s.lineAt("main", -100, payment.Receipt{}), Transaction: older.ID})
	fsmtest.Must(s.Machine, book.BookLine, posting(s.lineAt("main", -100, payment.Receipt{}), transfer))
	s.hasMoved(200)
}

func TestAnOlderHalfOfATransferIsFoundAfterTheOtherHalfHasItsLine(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "savings")
	first, second := s.Book(move("till", "cash", 100)), s.Book(move("savings", "till", 100))
	s.bindBoth()
	debit, credit := s.leaves(100), s.arrives(100)
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: credit, Transaction: second.ID})

	named, _ := fsmtest.Rejects(s.Machine, book.BookLine, posting(debit, move("savings", "cash", 100)), book.ErrLineMismatch).Detail("transactionId")
	s.Equal(named.Text, first.ID)
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: debit, Transaction: first.ID})
	s.hasMoved(100)
}

func TestStaffNeedTheArchiveOnlyForATransferThatItMayHave(t *testing.T) {
	s := boundShop(t).withSavings()
	s.shareTransaction(s.leaves(5), s.arrives(5)) // The index of unstated transactions starts here, long before the lines below.
	s.Advance(2 * payment.TransferDays * store.Day)
	s.Book(move("savings", "cash", 100))
	s.ArchiveAway()
	_ = fsmtest.Rejects(s.Machine, book.BookLine, posting(s.lineAt("main", -100, payment.Receipt{}), move("savings", "cash", 100)), fsm.ErrArchived)
	fsmtest.Must(s.Machine, book.BookLine, posting(s.lineAt("main", -70, payment.Receipt{}), move("savings", "cash", 70)))
	s.hasMoved(175)
}
