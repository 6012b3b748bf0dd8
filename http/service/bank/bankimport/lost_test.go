package bankimport_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// shopWithLostPayout has been restored, and its bank has had the payout "lost" of 50 from Ann's account.
func shopWithLostPayout(t *testing.T) (shop, book.OfPayout) {
	lost := newShop(t).PayOut("lost", "ann", 50)
	s := newShop(t)
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	file := payment.Sent{Number: 1, Payouts: []string{bank.Naming(lost, false).Payout}}
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, Sent: []payment.Sent{file}})
	return s, lost
}

func (s shop) statusOf(payout book.OfPayout) payment.Status {
	var p payment.Payment
	s.Read(func(v *store.View) { p, _ = payment.LedgerPayout(v, payout.ID) })
	return p.Status
}

// answerAfterChanges records notifications of change for a payout of 50, and then its return.
func (s shop) answerAfterChanges(payout book.OfPayout, changes int) []payment.ACHResult {
	answers := payment.ACHAnswers{Tenant: "shop"}
	for i := range changes {
		answers.Rows = append(answers.Rows, payment.ACHAnswer{Payout: payout.ID, Code: "C01", New: payment.AccountKey(i + 1)})
	}
	answers.Rows = append(answers.Rows, payment.ACHAnswer{Payout: payout.ID, Code: "R03", Amount: 50})
	return bank.By(s.Bank, bank.Root, payment.RecordACHAnswers, answers).Rows
}

func TestALostPayoutTakesItsReturnAfterTenNotifications(t *testing.T) {
	s, lost := shopWithLostPayout(t)
	s.Equal(s.answerAfterChanges(lost, 10)[10], payment.ACHKept)
	s.PayOut("lost", "ann", 50)
	s.Equal(s.statusOf(lost), payment.Failed)
}

func TestTheEleventhNotificationOfAPayoutAlarmsAndItsReturnCounts(t *testing.T) {
	s, lost := shopWithLostPayout(t)
	s.PayOut("lost", "ann", 50)
	s.Equal(s.answerAfterChanges(lost, 11)[9:], []payment.ACHResult{payment.ACHBooked, payment.ACHUnbooked, payment.ACHBooked})
}

func TestTheDebitOfALostPayoutBehindAHundredChargesCountsAtTheNextImport(t *testing.T) {
	s, lost := shopWithLostPayout(t)
	digits := bank.Naming(lost, false).Payout
	charges := numbered("C", 100, entry{day: 2, amount: -1, endToEnd: digits})
	file := statementOf(1, 500, append(charges, entry{day: 2, amount: -50, ref: "D", endToEnd: digits})...)
	s.state(file)
	s.PayOut("lost", "ann", 50)
	s.Equal(s.statusOf(lost), payment.Submitted)
	s.state(file)
	s.Equal(s.statusOf(lost), payment.Settled)
}
