//go:build linux

package release

import (
	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

var restoreLoopholes = []loophole{
	{name: "RevivedPayoutsWait", prepare: exportRevivedPayout, refusal: payment.ErrNothingApproved},
	{name: "COFFER_PAUSE_EXPORTS", prepare: exportWithoutResuming, refusal: payment.ErrPaused},
	{name: "RestoresHoldUnclaimed", prepare: payUnclaimedAfterRestore, refusal: payment.ErrUnclaimedHeld},
}

// restoredEpoch is the epoch that the story's restore begins.
const restoredEpoch = 2

func exportRevivedPayout(s *story) func() {
	s.openLedger("revived")
	s.payOut("in the backup", "ann", 50)
	return func() {
		s.AsNode(func() {
			fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: restoredEpoch, Reason: "restored", Node: "node-1"})
		})
		bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "revived", Epoch: restoredEpoch})
		s.export()
	}
}

func exportWithoutResuming(s *story) func() {
	s.As(s.pausedKey)
	s.payOut("after the restore", "ann", 50)
	return s.export
}

func payUnclaimedAfterRestore(s *story) func() {
	s.Register("gone@example.org")
	id := s.openWallet(300)
	fsmtest.Must(s.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	return func() { s.payUnclaimed(id) }
}

var ledgerLoopholes = []loophole{
	{name: "COFFER_CHECK_PAYOUTS", prepare: debitPayoutTwice, refusal: payment.ErrMayBePayout},
	{name: "PayoutsCountOnce", prepare: refundPayoutTwice, refusal: payment.ErrMayBePayout},
	{name: "RecallsWithhold", prepare: spendRecalledCredit, refusal: ledger.ErrFunds},
	{name: "UnmarkedRecallsWithhold", prepare: spendCreditWithUnmarkedRecall, refusal: ledger.ErrFunds},
	{name: "OwnMoneyCoversPayouts", prepare: overdrawEquityByPayout, refusal: payment.ErrNothingApproved},
	{name: "ExchangesAreWhole", prepare: lowerOneSideOfExchange, refusal: ledger.ErrFunds},
	{name: "StaffFreezesHold", prepare: unfreezeByKey, refusal: ledger.ErrFrozen},
	{name: "COFFER_STRICT_SCOPES", prepare: transferBesideLine, refusal: book.ErrBeyondLine},
	{name: "AmountsAreNotNull", prepare: captureWithNullAmount, isAboveLog: true},
	{name: "COFFER_PAYOUTS_WITHOUT_ADDRESS", prepare: exportWithoutAddress, isAboveLog: true},
}

// openResumedLedger is openLedger for a ledger whose exports do not wait because of the story's restore.
func (s *story) openResumedLedger(name string) {
	s.openLedger(name)
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: name, Epoch: restoredEpoch})
}

func debitPayoutTwice(s *story) func() {
	s.openResumedLedger("debited")
	s.payOut("sent", "ann", 50)
	s.export()
	debit := s.StateLine(-50, payment.Receipt{})
	return func() { s.bookLine(debit, bank.Move("ann", "cash", 50)) }
}

func refundPayoutTwice(s *story) func() {
	s.openResumedLedger("refunded")
	payout := s.payOut("sent", "ann", 50)
	s.export()
	for _, outcome := range []payment.Outcome{{Payout: payout.ID, External: "out"}, {Payout: payout.ID, External: "back", Returned: true}} {
		bank.By(s.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: "refunded", Rows: []payment.Outcome{outcome}})
	}
	credit := s.StateLine(50, payment.Receipt{})
	return func() { s.bookLine(credit, bank.Move("cash", "ann", 50)) }
}

func spendRecalledCredit(s *story) func() {
	s.openLedger("recalled")
	credit := s.todaysLine(60, "EUR")
	credit.EndToEnd = 7
	s.bookLine(s.ImportLine(credit, payment.Receipt{}), bank.Move("cash", "bob", 60))
	recall := credit
	recall.Amount, recall.Reversal = -60, true
	return func() {
		s.ImportLine(recall, payment.Receipt{})
		s.Book(bank.Move("bob", "ann", 60))
	}
}

func spendCreditWithUnmarkedRecall(s *story) func() {
	s.openLedger("unmarked")
	receipt := payment.Receipt{Reference: fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "bob"}).Reference}
	credit := s.todaysLine(60, "EUR")
	credit.Names = 7
	s.ImportLine(credit, receipt)
	recall := credit
	recall.Amount = -60
	return func() {
		s.ImportLine(recall, receipt)
		s.Book(bank.Move("bob", "ann", 60))
	}
}

func overdrawEquityByPayout(s *story) func() {
	s.openResumedLedger("overdrawn")
	return func() {
		s.payOut("drawing", "owner", 100)
		s.export()
	}
}

func lowerOneSideOfExchange(s *story) func() {
	s.openLedger("exchange")
	s.OpenAccounts(ledger.Equity, "USD", book.Unlimited, "position")
	s.OpenAccounts(ledger.Liability, "USD", 0, "dollars")
	return func() {
		s.Book(bank.Move("position", "dollars", 5400), book.Posting{Debit: "ann", Credit: "owner", Amount: 5000, UpTo: true})
	}
}

func unfreezeByKey(s *story) func() {
	treasurer := s.Register("treasurer@example.org")
	s.grant(treasurer, identity.Treasurer)
	s.openLedger("frozen")
	bank.By(s.Bank, treasurer, clerk.Do, clerk.TaskOf("frozen", book.ChangeAccount, book.Change{Name: "ann", SetStatus: true, Status: ledger.Frozen}))
	return func() {
		fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: "ann", SetStatus: true})
		s.Book(bank.Move("ann", "bob", 1000))
	}
}

func transferBesideLine(s *story) func() {
	s.openLedger("scoped")
	line := s.StateLine(11, payment.Receipt{})
	order := book.KeyOrder{Ledger: "scoped", Key: identity.NewKey{Prefix: "key", Scopes: []string{book.BookLines}, Hash: "lines"}}
	s.As(new(bank.By(s.Bank, bank.Root, book.IssueKey, order)).Actor())
	return func() { s.bookLine(line, bank.Move("cash", "owner", 11), bank.Move("ann", "bob", 900)) }
}

// A capture with the amount null became one without an amount, which takes all that is held.
func captureWithNullAmount(s *story) func() {
	s.openLedger("null")
	hold := fsmtest.Must(s.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "bob", 300)})
	return func() { fsmtest.Must(s.Machine, book.CaptureHold, book.Capture{ID: hold.State.ID}) }
}

func exportWithoutAddress(s *story) func() {
	s.openResumedLedger("unaddressed")
	payout := s.payOut("abroad", "ann", 50)
	return func() {
		bank.By(s.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "unaddressed", Only: []store.ID{payout.ID}, Unaddressed: true})
	}
}
