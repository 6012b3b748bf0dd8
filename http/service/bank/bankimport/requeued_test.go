package bankimport_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

const disputed = modules.PayoutAcceptedLate + " " + modules.PayoutInDoubt

func requeueOf(tenant string) payment.Requeuing {
	return payment.Requeuing{Tenant: tenant, Number: 1, Reference: "CASE-1"}
}

// newRequeuedBatch is two payouts that are back in the queue. MESSAGE stands for their refused file.
func newRequeuedBatch(t *testing.T) *sentBatch {
	t.Helper()
	b := newSentBatch(t, fsmtest.Options{}, 2)
	b.answer(ofFile("RJCT"))
	bank.By(b.Bank, bank.Root, payment.RequeueBatch, requeueOf(identity.Qash))
	b.wants("", payment.Approved, payment.Approved)
	return b
}

// exportAgain returns the MsgId of the new file.
func (b *sentBatch) exportAgain() string {
	return bankfile.MessageID(bank.By(b.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}))
}

func debitOfFile(ref, message string) string {
	return inSeptember(notice("N"+ref, entry{day: 22, amount: -800, ref: ref, text: message}))
}

func TestALateRejectionOfARequeuedFileFailsNothing(t *testing.T) {
	rejections := []string{ofFile("RJCT", because("FF01", "")), ofFirst("RJCT", because("AC04", "")), ofFile("RJCT")}
	b := newRequeuedBatch(t)
	b.Equal(strings.Contains(b.answer(rejections...), "were requeued, so it changes nothing"), true)
	b.wants("", payment.Approved, payment.Approved)
	message := b.exportAgain()
	b.answer(rejections...)
	b.wants("", underWay, underWay)
	b.answer(strings.ReplaceAll(rejections[1], "MESSAGE", message))
	b.wants("", refunded, underWay)
}

func TestARejectionThatNamesNeitherFileLeavesARequeuedPayoutInDoubt(t *testing.T) {
	b := newRequeuedBatch(t)
	b.exportAgain()
	b.answer(strings.ReplaceAll(ofFirst("RJCT", because("AC04", "")), "MESSAGE", "NOTPROVIDED"))
	b.wants(modules.PayoutInDoubt, underWay, underWay)
}

func TestARejectionOfAFileThatARestoreHasLostFailsNothing(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.Book(payment.Funded, 10_000, "seed")
	b.Deposit(b.Pesos, 10_000)
	id := fsmtest.Must(b.Machine, payment.OrderPayout, bank.Payout(400, "p")).ID
	s := &sentBatch{books: b, digits: []string{strings.TrimPrefix(string(id), "pay_")}, message: "QASH-20260921-1"}
	bank.By(b.Bank, fsm.Actor{Kind: fsm.Node, ID: "node-1"}, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"})
	sent := payment.Sent{Number: 2, Message: "QASH-20260921-2", Payouts: s.digits}
	bank.By(b.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: identity.Qash, Epoch: 2, Sent: []payment.Sent{sent}})
	s.answer(ofFirst("RJCT", because("AC04", "")))
	s.wants(modules.PayoutInDoubt, underWay)
}

func TestASignThatTheBankPaysARequeuedFileStopsAllItsPayouts(t *testing.T) {
	for _, report := range []string{ofFile("ACSP"), ofFirst("ACSC", ""), ofFile("RJCT", because("DU01", ""))} {
		for _, hasLeftAgain := range []bool{false, true} {
			b := newRequeuedBatch(t)
			message := b.message
			if hasLeftAgain {
				message = b.exportAgain()
			}
			b.answer(report, strings.ReplaceAll(ofFirst("RJCT", because("AC04", "")), "MESSAGE", message))
			b.wants(disputed, underWay, underWay)
		}
	}
}

func TestADebitOfARequeuedFileKeepsItsPayoutsFromLeavingAgain(t *testing.T) {
	b := newRequeuedBatch(t)
	b.answer(debitOfFile("D", "MESSAGE"))
	b.wants(modules.PayoutAcceptedLate, paid, paid)

	b = newRequeuedBatch(t)
	b.answer(notice("N", debitOfFirst("D")))
	b.wants(disputed, paid, underWay)

	b = newRequeuedBatch(t)
	b.answer(debitOfFile("D", "Bulk payment"))
	b.wants(disputed, underWay, underWay)
}

func TestTheSecondDebitOfRequeuedPayoutsRaisesPaidTwice(t *testing.T) {
	for name, debits := range map[string][]string{
		"the old file comes first": {debitOfFile("D", "MESSAGE"), debitOfFile("E", "SECOND")},
		"the new file comes first": {debitOfFile("D", "SECOND"), debitOfFile("E", "MESSAGE")},
		"a bare sum comes first":   {debitOfFile("D", "Bulk payment"), debitOfFile("E", "SECOND")},
		"a payout is named":        {debitOfFile("D", "SECOND"), notice("N", debitOfFirst("E"))},
	} {
		t.Run(name, func(t *testing.T) {
			b := newRequeuedBatch(t)
			message := b.exportAgain()
			for _, debit := range debits {
				b.answer(strings.ReplaceAll(debit, "SECOND", message))
			}
			b.wants(modules.PayoutPaidTwice, paid, paid)
		})
	}
}

func TestUnnamedDebitsCountForARequeuedFileOnceEachPayoutHasOne(t *testing.T) {
	debit := func(ref string) string {
		return inSeptember(notice("N"+ref, entry{day: 22, amount: -400, ref: ref, text: "Transfer " + ref}))
	}
	b := newRequeuedBatch(t)
	b.answer(debit("D"))
	b.wants("", payment.Approved, payment.Approved)
	b.answer(debit("E"))
	b.wants(disputed, underWay, underWay)

	b = newRequeuedBatch(t)
	b.answer(debitOfFile("S", b.exportAgain()), debit("D"), debit("E"))
	b.wants(modules.PayoutPaidTwice, paid, paid)
}

func TestAnUnmatchedDebitThatMayBeForABatchKeepsItFromBeingRequeued(t *testing.T) {
	for amount, isRequeued := range map[int64]bool{-800: false, -805: false, -400: false, -2000: false, -15: false, 15: true} {
		b := newSentBatch(t, fsmtest.Options{}, 2)
		b.answer(inSeptember(notice("N", entry{day: 22, amount: amount, ref: "D", text: "Bulk payment"})))
		b.As(bank.Root)
		b.Equal(bank.Submit(b.Bank, payment.RequeueBatch, requeueOf(identity.Qash)) == nil, isRequeued)
	}
}

func TestAReportOnARequeuedFileDoesNotConfirmTheNewBatch(t *testing.T) {
	b := newLinkedBatch(t, fsmtest.Options{}, 1)
	bank.By(b.Bank, bank.Root, payment.RequeueBatch, requeueOf(identity.Qash))
	var l link.Link
	b.Read(func(v *store.View) { l, _ = link.Of(v, identity.Qash) })
	b.AsNode(func() {
		fsmtest.Must(b.Machine, link.MakeBatch, link.Making{Link: link.Ref{Tenant: identity.Qash, Revision: l.Revision}})
	})
	b.answer(ofFirst("RJCT", because("AC04", "")))
	b.Read(func(v *store.View) { b.Equal(len(link.Outgoing(v, identity.Qash)), 1) })
}

// newRequeuedShop is a NACHA file of 10 and 20 cents that is back in the queue, although the bank executes it.
func newRequeuedShop(t *testing.T) (s *usShop, rejects []string) {
	t.Helper()
	s = newUSShop(t, double.US{})
	s.send(double.Handling{AsOneSum: true}, 10, 20)
	rejects = []string{s.rejectsOf(s.id(0)), s.rejectsOf(strings.Repeat(" ", payment.ACHDigits))}
	s.takeAll(rejects[0])
	bank.By(s.Bank, bank.Root, payment.RequeueBatch, requeueOf("shop"))
	s.shows("approved approved")
	return s, rejects
}

// reasonOf returns the text of an alarm, or "" if it is not raised.
func (s *usShop) reasonOf(kind string) (reason string) {
	s.Read(func(v *store.View) {
		for _, a := range modules.Alarms(v) {
			if a.Kind == kind {
				reason = a.Reason
			}
		}
	})
	return reason
}

// newRefusedShop has a NACHA file that the bank has never executed.
func newRefusedShop(t *testing.T, amounts ...ledger.Amount) *usShop {
	t.Helper()
	s := newUSShop(t, double.US{})
	s.export(amounts...)
	return s
}

// export orders payouts, and makes a NACHA file that the bank does not get.
func (s *usShop) export(amounts ...ledger.Amount) {
	s.Helper()
	s.order(amounts...)
	bank.By(s.Bank, bank.Root, payment.ExportPayouts, s.plan(bankfile.NACHA).Export)
}

func (s *usShop) requeue() {
	s.Helper()
	bank.By(s.Bank, bank.Root, payment.RequeueBatch, requeueOf("shop"))
}

// debitsUnnamed imports a debit that stays unmatched, and returns its id.
func (s *usShop) debitsUnnamed(code string, amount ledger.Amount) (id store.ID) {
	s.Helper()
	s.debit(code, amount, "")
	s.takeAll(s.night()...)
	s.Read(func(v *store.View) {
		for _, u := range payment.AllUnmatched(v, "shop", true, nil) {
			id = u.ID
		}
	})
	return id
}

func TestADebitWithTheNumberOfARequeuedPayoutSettlesItInTheFirstImport(t *testing.T) {
	for debits, want := range map[int]string{1: "settled submitted ", 2: "settled settled "} {
		s := newRefusedShop(t, 100, 200)
		s.requeue()
		for i := range debits {
			s.debit("455", s.payout(i).Amount, s.id(i))
		}
		s.takeAll(s.night()...)
		s.shows(want + modules.PayoutAcceptedLate)
	}
}

func TestABatchOfAClosedMonthIsRequeuedAndPaidWithoutTheArchive(t *testing.T) {
	s := newRefusedShop(t, 100, 200)
	s.ArchiveAway()
	s.bank.Today = s.Clock.Std()
	s.requeue()
	s.shows("approved approved")
	s.send(double.Handling{})
	for range 2 { // An early debit may be that of the refused file, until the new file's day has brought no other.
		s.takeAll(s.night()...)
	}
	s.shows("settled settled")
	s.has("cash", 300)
}

func TestAnyUnmatchedDebitKeepsRequeuedPayoutsFromLeavingAndFromARefund(t *testing.T) {
	for name, amount := range map[string]ledger.Amount{"with another file": 700, "with a charge": 305, "less a return": 100, "one payout": 200} {
		t.Run(name, func(t *testing.T) {
			s := newRefusedShop(t, 100, 200)
			s.requeue()
			line := s.debitsUnnamed("466", amount)
			s.order(400)
			s.As(bank.Root)
			requeued := payment.Export{Tenant: "shop", Only: s.payouts[:2]}
			_ = fsmtest.Rejects(s.Machine, payment.ExportPayouts, requeued, payment.ErrNothingApproved)
			for _, format := range []string{"csv", bankfile.NACHA} {
				plan := s.plan(format)
				s.Equal([]any{len(plan.Payouts), len(plan.Unfit), strings.Contains(plan.Unfit[0].Reason, string(line))}, []any{1, 2, true})
			}
			bank.By(s.Bank, bank.Root, payment.LeaveOut, *s.plan(bankfile.NACHA).Omissions)
			s.Equal(strings.Contains(s.reasonOf(modules.PayoutsLeftOut), string(line)), true)
			_ = fsmtest.Rejects(s.Machine, payment.FailLeftOut, payment.Omitted{Tenant: "shop", Payout: s.payouts[0]}, payment.ErrMayBeDebited)
			bank.By(s.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: line})
			s.export()
			s.shows("submitted submitted submitted")
		})
	}
}

func TestARequeuedPayoutThatMayBeDebitedIsNotCancelled(t *testing.T) {
	s := newRefusedShop(t, 100, 200)
	s.requeue()
	s.debitsUnnamed("466", 305)
	_ = fsmtest.Rejects(s.Machine, book.CancelPayout, book.OfPayout{ID: s.payouts[0]}, payment.ErrPayoutState)
}

func TestADebitNetOfAReturnKeepsABatchFromBeingRequeued(t *testing.T) {
	s := newRefusedShop(t, 200_000, 240_000, 260_000)
	line := s.debitsUnnamed("466", 500_000)
	s.As(bank.Root)
	reason, _ := fsmtest.Rejects(s.Machine, payment.RequeueBatch, requeueOf("shop"), payment.ErrNotRequeued).Detail("reason")
	s.Equal(strings.Contains(reason.Text, string(line)), true)
}

func TestTheSumOfTheOldFileRaisesAnAlarmBeforeALargerNewFileIsDebited(t *testing.T) {
	s := newRefusedShop(t, 100, 200)
	s.requeue()
	s.export(400)
	s.debitsUnnamed("466", 300)
	s.Equal(strings.HasPrefix(s.reasonOf(modules.PayoutAcceptedLate), "batch 1 "), true)
	s.Equal([]any{s.payout(0).Out.Doubt, s.payout(2).Out.Doubt}, []any{payment.Duplicate, payment.Finding("")})
}

func TestAnACHRejectOfARequeuedFileChangesNothing(t *testing.T) {
	s, rejects := newRequeuedShop(t)
	s.takeAll(rejects...)
	s.shows("approved approved")
	s.send(double.Handling{})
	s.Equal(s.takeAll(rejects...).Known, int64(1))
	s.shows("submitted submitted")
	p := s.payout(0)
	s.Equal(p.BankState(), payment.BankState{Trace: p.Out.ACH.Trace})
}

func TestTheSumOfARequeuedNACHAFileSettlesPayoutsThatAreInTheQueue(t *testing.T) {
	s, _ := newRequeuedShop(t)
	s.takeAll(s.night()...)
	s.shows("settled settled " + modules.PayoutAcceptedLate)
}

func TestTheSecondSumOfARequeuedNACHAFileRaisesPaidTwiceForItsBatch(t *testing.T) {
	for _, added := range [][]ledger.Amount{nil, {44}} {
		t.Run(fmt.Sprint(added), func(t *testing.T) {
			s, _ := newRequeuedShop(t)
			s.send(double.Handling{AsOneSum: true}, added...)
			s.takeAll(s.night()...)
			namesBatch := strings.Contains(s.reasonOf(modules.PayoutPaidTwice), "refused batch 1,")
			s.Equal([]any{s.payout(0).Status, s.payout(1).Status, namesBatch}, []any{paid, paid, true})
		})
	}
}

func TestADebitThatAnOpenFileAwaitsIsNoSecondDebitOfARequeuedFile(t *testing.T) {
	s, _ := newRequeuedShop(t)
	bank.By(s.Bank, bank.Root, payment.ExportPayouts, s.plan(bankfile.NACHA).Export)
	s.takeAll(s.night()...)
	s.shows("settled settled")
	s.send(double.Handling{AsOneSum: true}, 30)
	s.send(double.Handling{AsOneSum: true}, 30)
	s.bank.Balance += 30 // The bank has yet to debit one of the two, so the other debit stays unmatched.
	s.bank.Bookings = s.bank.Bookings[:1]
	s.takeAll(s.night()...)
	s.Equal([]any{s.payout(2).Status, s.payout(3).Status, s.reasonOf(modules.PayoutPaidTwice)}, []any{underWay, underWay, ""})
}

func TestADebitThatAReturnedPayoutAwaitsIsNoSecondDebitOfARequeuedFile(t *testing.T) {
	s, _ := newRequeuedShop(t)
	bank.By(s.Bank, bank.Root, payment.ExportPayouts, s.plan(bankfile.NACHA).Export)
	s.takeAll(s.night()...)
	for payout := 2; payout < 4; payout++ {
		s.sendUndebited(30)
		s.bank.BringBack(s.id(payout))
	}
	s.debit("466", 30, "")
	s.takeAll(s.night()...)
	s.shows("settled settled failed failed no_match:30")
	s.Equal(s.reasonOf(modules.PayoutPaidTwice), "")
}

func TestAReturnFromARequeuedFileRefundsNoPayoutOfTheNewFile(t *testing.T) {
	s, _ := newRequeuedShop(t)
	s.bank.BringBack(s.id(0))
	bank.By(s.Bank, bank.Root, payment.ExportPayouts, s.plan(bankfile.NACHA).Export)
	for _, file := range s.night() {
		if bankfile.IsNACHA([]byte(file)) {
			s.takeAll(file)
		}
	}
	s.shows("submitted submitted " + payment.ACHReturnUnclear + " " + modules.PayoutAcceptedLate)
}
