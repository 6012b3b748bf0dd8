package book_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

func (s *shop) restored() *shop {
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	return s
}

// resumeAll says that only the bank account savings has sent a file since the backup, and that it had the payouts.
func (s *shop) resumeAll(payouts ...book.OfPayout) int64 {
	s.Helper()
	file := payment.Sent{Number: 1, BankAccount: "savings"}
	for _, p := range payouts {
		file.Payouts = append(file.Payouts, bank.Naming(p, false).Payout)
	}
	return bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, OfAll: true, Sent: []payment.Sent{file}})
}

func TestALostPayoutStaysWithTheBankThatHasHadIt(t *testing.T) {
	burnt := boundShop(t)
	unnamed, named := burnt.PayOut("unnamed", "ann", 5), burnt.PayOut("named", "ann", 6)

	s := boundShop(t).restored().withSavings() // The backup is older than the second bank account.
	s.resumeAll(unnamed, named)
	s.retire("savings")
	s.Equal(s.fate(s.StateLine(-5, bank.Naming(unnamed, false))), "waiting other_bank_account")
	s.Read(func(v *store.View) { s.Equal(len(slices.Collect(payment.PaidTwice(v, "shop"))), 1) })
	s.Equal(s.fate(s.lineAt("savings", -5, bank.Naming(unnamed, false))), "waiting payout_lost")
	s.Equal(s.where(s.PayOut("unnamed", "ann", 5)), "settled at savings")
	s.Equal(s.where(s.payOutFrom("main", "named", 6)), "submitted at savings")
	s.exportsNothing()
	s.has("savings", -5, 0)
}

func TestALostPayoutThatTwoBanksHaveHadStaysWithTheFirst(t *testing.T) {
	p := boundShop(t).PayOut("p", "ann", 5)
	s := boundShop(t).withSavings().restored()
	s.resumeAll(p)
	s.lineAt("savings", -5, bank.Naming(p, false))
	overlooked := payment.Sent{Number: 1, Payouts: []string{bank.Naming(p, false).Payout}}
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2, OfAll: true, Sent: []payment.Sent{overlooked}})
	s.Equal(s.where(s.PayOut("p", "ann", 5)), "settled at savings")
}

func TestResumingMovesAPayoutThatWasOrderedAgainAtAnotherBank(t *testing.T) {
	s := boundShop(t).withSavings().restored()
	p := s.PayOut("p", "ann", 5)
	s.Equal(s.resumeAll(p), int64(1))
	s.Equal(s.where(p), "submitted at savings")
	s.exportsNothing()
	s.lineAt("savings", -5, bank.Naming(p, false))
	s.has("savings", -5, 0)
	s.has("cash", 1000, 0)
}

func TestResumingRefusesAFileThatItsBankAccountCannotHavePaid(t *testing.T) {
	s := boundShop(t).restored()
	p := s.PayOut("p", "ann", 5)
	file := payment.Sent{Number: 1, BankAccount: "savings", Payouts: []string{bank.Naming(p, false).Payout}}
	resume := payment.Resume{Tenant: "shop", Epoch: 2, OfAll: true, Sent: []payment.Sent{file}}
	s.contains(refusedToOperator(s, payment.ResumeExports, resume, payment.ErrUnbindable), "which the ledger does not have")

	s.OpenAccounts(ledger.Asset, "USD", book.Unlimited, "savings")
	inDollars := bank.FurtherBinding("shop", "savings")
	inDollars.Limits = nil
	bank.By(s.Bank, bank.Root, book.Bind, inDollars)
	s.contains(refusedToOperator(s, payment.ResumeExports, resume, payment.ErrUnbindable), "has sent a payout in EUR")
}

func TestNoBankAccountExportsUntilAllAreResumed(t *testing.T) {
	s := boundShop(t).withSavings().restored()
	s.PayOut("p", "ann", 5)
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2})
	refusedToOperator(s, payment.ExportPayouts, payment.Export{Tenant: "shop"}, payment.ErrPaused)
	s.contains(refusedToOperator(s, book.Retire, book.Retirement{Ledger: "shop", BankAccount: "savings"}, payment.ErrStillInUse), "coffer payment resume")
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: savingsTenant, Epoch: 2})
	s.Equal(s.exportAt("shop").Count, int64(1))
}

func TestABankAccountThatIsAddedAfterAResumptionPausesNothing(t *testing.T) {
	s := boundShop(t).restored()
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2})
	s.withSavings()
	s.Read(func(v *store.View) {
		s.Equal([]bool{payment.Paused(v, "shop"), payment.Paused(v, savingsTenant)}, []bool{false, false})
	})
}
