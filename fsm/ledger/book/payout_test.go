package book_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

func (s *shop) payout(of book.OfPayout) *book.Payout {
	var p book.Payout
	s.Read(func(v *store.View) { p, _ = book.FindPayout(v, "shop", of.ID) })
	return &p
}

func (s *shop) export() {
	s.Helper()
	bank.By(s.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "shop"})
}

func (s *shop) exportsNothing() {
	s.Helper()
	defer s.As(s.Actor)
	s.As(bank.Root)
	_ = fsmtest.Rejects(s.Machine, payment.ExportPayouts, payment.Export{Tenant: "shop"}, payment.ErrNothingApproved)
}

func (s *shop) submitted(debit string, amount ledger.Amount) book.OfPayout {
	s.Helper()
	p := s.PayOut("sent", debit, amount)
	s.export()
	return p
}

func TestAPayoutHoldsItsMoneyUntilTheBankHasPaid(t *testing.T) {
	s := boundShop(t)
	p := s.PayOut("rent", "ann", 200)
	s.Equal(s.PayOut("rent", "ann", 200), p)
	s.exportsNothing()
	bank.By(s.Bank, bank.Root, book.ApprovePayout, p)
	s.export()
	s.has("ann", 1000, 500)
	debit := s.line(s.StateLine(-200, bank.Naming(p, false)))
	s.Equal(debit.State, payment.LineState{Status: payment.LineBooked, Payout: p.ID, Transaction: s.payout(p).State.Transaction})
	s.has("ann", 800, 300)
	s.StateLine(200, bank.Naming(p, true))
	s.has("ann", 1000, 300)
	s.Equal(s.bankEvents(), []string{
		"payout.created requested", "payout.updated approved", "payout.updated submitted", "payout.updated settled", "line.created booked",
		"payout.updated returned returned_by_bank", "line.created booked",
	})
	s.Equal(s.fate(s.StateLine(200, bank.Naming(p, true))), "waiting state_mismatch")
	s.Equal(s.fate(s.StateLine(-200, bank.Naming(p, false))), "waiting state_mismatch")
}

func TestTheDailyLimitCountsOnlyAutomaticApprovals(t *testing.T) {
	s := boundShop(t)
	first := s.PayOut("a", "ann", 60)
	bank.By(s.Bank, bank.Root, book.ApprovePayout, s.PayOut("b", "ann", 41))
	s.Equal(s.payout(s.PayOut("c", "ann", 40)).Status(), "approved")
	fsmtest.Must(s.Machine, book.CancelPayout, first)
	s.Equal(s.payout(first).Status(), "cancelled")
	s.Equal(s.payout(s.PayOut("d", "ann", 1)).Status(), "requested")
	s.Advance(store.Day)
	s.Equal(s.payout(s.PayOut("e", "ann", 100)).Status(), "approved")
}

func TestAReturnBeforeItsDebitPostsNothing(t *testing.T) {
	s := boundShop(t)
	p := s.submitted("ann", 50)
	unposted := payment.LineState{Status: payment.LineBooked, Payout: p.ID}
	s.Equal(s.line(s.StateLine(50, bank.Naming(p, true))).State, unposted)
	s.Equal(s.line(s.StateLine(-50, bank.Naming(p, false))).State, unposted)
	s.Equal(s.payout(p).Status(), "failed")
	s.has("ann", 1000, 300)
}

func TestAReturnToAClosedAccountWaitsUntilItIsBooked(t *testing.T) {
	s := boundShop(t)
	s.Book(move("cash", "owner", 50))
	p := s.submitted("owner", 50)
	s.StateLine(-50, bank.Naming(p, false))
	s.status("owner", ledger.Closed)
	back := s.StateLine(50, bank.Naming(p, true))
	s.Equal([]string{s.fate(back), s.payout(p).Status()}, []string{"waiting wallet_closed", "settled"})
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: back, Postings: []book.Posting{move("cash", "bob", 50)}})
	s.Equal(s.payout(p).Status(), "returned")
}

func TestADebitWithChargesSettlesItsPayoutAndAMereFeeDoesNot(t *testing.T) {
	s := boundShop(t)
	p := s.submitted("ann", 50)
	fee := move("ann", "cash", 3)
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: s.StateLine(-3, bank.Naming(p, false)), Postings: []book.Posting{fee}})
	s.Equal(s.payout(p).Status(), "submitted")
	gross := []book.Posting{move("ann", "cash", 50), move("owner", "cash", 2)}
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: s.StateLine(-52, bank.Naming(p, false)), Postings: gross})
	s.Equal(s.payout(p).Status(), "settled")
	s.has("ann", 947, 300)
}

func TestAPayoutThatAFileOfOutcomesHasSettledGetsItsLineLater(t *testing.T) {
	s := boundShop(t)
	p := s.submitted("ann", 50)
	bank.By(s.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: "shop", Rows: []payment.Outcome{{Payout: p.ID, External: "B1"}}})
	paid := s.payout(p).State.Transaction
	_ = fsmtest.Rejects(s.Machine, book.Reverse, book.Reversal{ID: paid}, book.ErrHasLine)
	s.Equal(s.line(s.StateLine(-50, payment.Receipt{External: "B1"})).State.Transaction, paid)
}

func TestAFrozenAccountsPayoutStaysUnlessTheBankHasIt(t *testing.T) {
	s := boundShop(t)
	sent := s.submitted("ann", 50)
	s.PayOut("later", "ann", 10)
	s.status("ann", ledger.Frozen)
	s.exportsNothing()
	s.Equal(s.fate(s.StateLine(-50, bank.Naming(sent, false))), "booked")
}

func TestAPayoutToAListedPayeeKeepsItsMoneyUntilItIsRejected(t *testing.T) {
	s := boundShop(t)
	p := s.PayOut("p", "ann", 50)
	s.Stop(s.payout(p).State.Ref())
	s.exportsNothing()
	s.Decide(p.ID, screening.Reject)
	s.Equal(s.payout(p).Status(), "failed")
	s.has("ann", 1000, 300)
}

func TestAPayoutThatARestoreHasLostIsNotSentAgain(t *testing.T) {
	burnt := boundShop(t)
	paid := burnt.PayOut("paid", "ann", 50)
	underWay := burnt.PayOut("under way", "ann", 10)

	s := boundShop(t)
	known := s.PayOut("known", "ann", 5)
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	_ = fsmtest.Rejects(s.Machine, book.CancelPayout, known, payment.ErrPayoutState)
	file := payment.Sent{Number: 1, Payouts: []string{bank.Naming(paid, false).Payout, bank.Naming(underWay, false).Payout}}
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, Sent: []payment.Sent{file}})
	fsmtest.Must(s.Machine, book.CancelPayout, known)
	for range 5 { // Charges that name the payout leave room for its debit.
		s.StateLine(-1, bank.Naming(paid, false))
	}
	debit := s.StateLine(-50, bank.Naming(paid, false))
	s.Equal(s.fate(debit), "waiting payout_lost")

	s.Equal([]book.OfPayout{s.PayOut("paid", "ann", 50), s.PayOut("under way", "ann", 10)}, []book.OfPayout{paid, underWay})
	s.Equal([]string{s.fate(debit), s.payout(paid).Status(), s.payout(underWay).Status()}, []string{"booked", "settled", "submitted"})
	s.exportsNothing()
	s.has("ann", 950, 310)
}

func TestALostReturnToAPayerTakesTheAnswerThatHasComeMeanwhile(t *testing.T) {
	sendBack := func(s *shop) (line, payout store.ID) {
		line = s.StateLine(70, payment.Receipt{External: "L1"})
		fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: line, Payer: "sealed"})
		listed := s.line(line)
		s.Read(func(v *store.View) {
			u, _ := payment.FindUnmatched(v, "shop", payment.Bank, listed.Stated(v).External)
			payout = u.Payment
		})
		return line, payout
	}
	_, sent := sendBack(boundShop(t))

	s := boundShop(t)
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	file := payment.Sent{Number: 1, Payouts: []string{bank.Naming(book.OfPayout{ID: sent}, false).Payout}}
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, Sent: []payment.Sent{file}})
	answers := payment.ACHAnswers{Tenant: "shop", Rows: []payment.ACHAnswer{{Payout: sent, Code: "R03", Amount: 70}}}
	s.Equal(bank.By(s.Bank, bank.Root, payment.RecordACHAnswers, answers).Rows, []payment.ACHResult{payment.ACHKept})

	line, _ := sendBack(s)
	s.Equal(s.fate(line), "waiting "+payment.ReturnFailed)
}

func TestBindingAndApprovingAreUnderDualControl(t *testing.T) {
	s := boundShop(t)
	p := s.PayOut("p", "ann", 200)
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "carol", From: "carol@a"})
	fsmtest.Must(s.Machine, settings.UpdateSettings, settings.Update{Changes: []settings.Change{{Name: "COFFER_DUAL_CONTROL", Text: "1"}}})
	_ = fsmtest.Rejects(s.Machine, book.Bind, bank.Binding("shop"), fsm.ErrSecondOperator)
	wish, _ := fsmtest.Rejects(s.Machine, book.ApprovePayout, p, fsm.ErrSecondOperator).Detail("approvalId")
	s.Equal(s.payout(p).Status(), "requested")
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "dave", From: "dave@b"})
	fsmtest.Must(s.Machine, approval.ApproveDanger, approval.Decide{ID: store.ID(wish.Text)})
	s.Equal(s.payout(p).Status(), "approved")
	fsmtest.Must(s.Machine, book.RejectPayout, p)
}
