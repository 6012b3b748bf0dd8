package clearing_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/store"
)

func (s *shop) has(available, held ledger.Amount) {
	s.Helper()
	funds := s.Funds(s.card.Account)
	s.Equal([]ledger.Amount{funds.Available, funds.Held}, []ledger.Amount{available, held})
}

// following is a new message that names a request by its reference.
func (s *shop) following(r clearing.Request, amount ledger.Amount) clearing.Message {
	m := s.after(0, amount)
	m.Follows = r.Message.Reference
	return m
}

func (s *shop) clearPart(authorization uint64, amount ledger.Amount) {
	m := s.after(authorization, amount)
	m.Partial = true
	must(s, clearing.Clear, m)
}

func (s *shop) win(payment uint64) uint64 {
	d := must(s, clearing.OpenDispute, clearing.Claim{Payment: payment})
	return bank.By(s.Bank, s.Second, clearing.DecideDispute, clearing.Ruling{Dispute: d.Number, Status: clearing.Won}).Number
}

func TestAReversedWithdrawalReturnsTheCashAndItsCharge(t *testing.T) {
	s := newShop(t)
	s.Set("VAULTSPAY_CHARGES", `[{"transactionType":"ATM_WITHDRAWAL","fixed":300}]`)
	cash := s.authorize(s.withdrawal(20_000)).Number
	must(s, clearing.Reverse, s.after(cash, 5000))
	s.has(-15_300, 0)
	s.Equal(must(s, clearing.Reverse, s.after(cash, 0)).Authorization.Standing, clearing.Standing{Stage: clearing.Reversed, Reversed: 20_000})
	s.has(0, 0)
}

func TestTheClearingOfAWithdrawalDebitsNothingMore(t *testing.T) {
	s := newShop(t)
	posting := must(s, clearing.Clear, s.after(s.authorize(s.withdrawal(20_000)).Number, 20_000)).Posting
	s.Equal(posting.Billed.Amount, ledger.Amount(20_000))
	s.has(-20_000, 0)
}

func TestAReversalDoesNotReturnCashThatWasRefunded(t *testing.T) {
	s := newShop(t)
	cash := s.authorize(s.withdrawal(20_000)).Number
	must(s, clearing.Refund, s.after(cash, 5000))
	must(s, clearing.Reverse, s.after(cash, 0))
	s.has(0, 0)
}

func TestARefundAfterAWonDisputeTakesItsCreditBack(t *testing.T) {
	s := newShop(t)
	paid := s.paid(5000)
	dispute := s.win(paid)
	for _, want := range []ledger.Amount{2500, 0} {
		must(s, clearing.Refund, s.after(paid, 2500))
		s.has(0, 0)
		s.Read(func(v *store.View) {
			d, _ := clearing.DisputeOf(v, s.card.Tenant, dispute)
			s.Equal([]any{d.Status, d.Amount}, []any{clearing.Won, want})
		})
	}
}

func TestAReversalWaitsForTheAuthorizationOfItsOwnApp(t *testing.T) {
	s := newShop(t)
	ours, theirs, owner := s.purchase(5000, "AED"), s.purchase(700, "AED"), s.Actor
	s.Equal(must(s, clearing.Reverse, s.following(ours, 0)).Authorization.Standing.Stage.String(), "UNMATCHED")
	s.NewApp()
	must(s, clearing.Reverse, s.following(theirs, 0))
	s.As(owner)
	s.Equal(s.authorize(ours).Standing.Stage, clearing.Reversed)
	s.authorize(theirs)
	s.has(-700, 700)
}

func TestWhatWaitsForAnAuthorizationIsBounded(t *testing.T) {
	s := newShop(t)
	forgotten, awaited := s.purchase(5000, "AED"), s.purchase(100, "AED")
	must(s, clearing.Reverse, s.following(forgotten, 0))
	s.Advance(29 * store.Day)
	for range 16 {
		must(s, clearing.Reverse, s.following(awaited, 1))
	}
	_ = fsmtest.Rejects(s.Machine, clearing.Reverse, s.following(awaited, 1), clearing.ErrMessage)
	s.Advance(2 * store.Day)
	must(s, clearing.Reverse, s.following(s.purchase(1, "AED"), 0))
	s.Equal([]ledger.Amount{s.authorize(forgotten).Standing.Held, s.authorize(awaited).Standing.Held}, []ledger.Amount{5000, 84})
}

func TestSeventeenEarlyRefundsAllCountForTheirPayment(t *testing.T) {
	s := newShop(t)
	r := s.purchase(1000, "AED")
	for range 17 {
		refund := s.byPAN(10, "AED")
		refund.Follows = r.Message.Reference
		must(s, clearing.Refund, refund)
	}
	paid := must(s, clearing.Clear, s.after(s.authorize(r).Number, 1000)).Posting.Record
	_ = fsmtest.Rejects(s.Machine, clearing.Refund, s.after(paid, 831), clearing.ErrMessage)
	must(s, clearing.Refund, s.after(paid, 830))
	s.has(0, 0)
}

func TestAClearingInAnotherCurrencyThatOvertakesItsAuthorizationLeavesNoHold(t *testing.T) {
	s := newShop(t)
	r := s.purchase(20_000, "USD") // which the account cannot pay twice
	early := s.byPAN(73_000, "AED")
	early.Follows = r.Message.Reference
	record := must(s, clearing.Clear, early).Posting.Record
	late := s.authorize(r)
	s.Equal([]any{late.Number, late.Standing}, []any{record, clearing.Standing{Stage: clearing.Captured, Captured: 73_000}})
	s.has(-73_000, 0)
}

func TestAForcedClearingIsRefundedByTheNameOfItsAuthorization(t *testing.T) {
	s := newShop(t)
	inquiry := s.purchase(0, "AED")
	for _, r := range []clearing.Request{s.purchase(2*credit, "AED"), inquiry} {
		unapproved := s.authorize(r)
		must(s, clearing.Clear, s.after(unapproved.Number, 5000))
		must(s, clearing.Refund, s.after(unapproved.Number, 2000))
		must(s, clearing.Refund, s.following(r, 3000))
		_ = fsmtest.Rejects(s.Machine, clearing.Refund, s.following(r, 1), clearing.ErrMessage)
		s.Equal(s.find(unapproved.Number).Standing, unapproved.Standing)
		s.has(0, 0)
	}
}

func TestARefundIsHeldToWhatIsCleared(t *testing.T) {
	s := newShop(t)
	held, reversed := s.authorize(s.purchase(1000, "AED")).Number, s.authorize(s.purchase(1000, "AED")).Number
	must(s, clearing.Reverse, s.after(reversed, 0))
	_ = fsmtest.Rejects(s.Machine, clearing.Refund, s.after(reversed, 1), clearing.ErrMessage)
	_ = fsmtest.Rejects(s.Machine, clearing.Refund, s.after(held, 1001), clearing.ErrMessage)
	overtaking := s.after(held, 600)
	_ = fsmtest.Rejects(s.Machine, clearing.Refund, overtaking, clearing.ErrMessage)
	must(s, clearing.Clear, s.after(held, 800))
	must(s, clearing.Refund, overtaking)
	_ = fsmtest.Rejects(s.Machine, clearing.Refund, s.after(held, 201), clearing.ErrMessage)
	s.has(-200, 0)
}

func TestAHoldThatEndsUnclearedLeavesNoRefund(t *testing.T) {
	s := newShop(t)
	reversed, expired := s.authorize(s.purchase(100, "AED")).Number, s.authorize(s.purchase(100, "AED")).Number
	for _, held := range []uint64{reversed, expired} {
		_ = fsmtest.Rejects(s.Machine, clearing.Refund, s.after(held, 100), clearing.ErrMessage)
	}
	must(s, clearing.Reverse, s.after(reversed, 0))
	s.wait(8 * store.Day)
	s.has(0, 0)
}

func TestPartsOfAForeignPaymentAddUpToTheWhole(t *testing.T) {
	s := newShop(t)
	refunded := must(s, clearing.Clear, s.after(s.authorize(s.purchase(10_000, "USD")).Number, 0)).Posting.Record
	for _, cents := range []ledger.Amount{3333, 3333, 3334} {
		must(s, clearing.Refund, s.after(refunded, cents))
	}
	s.has(0, 0)
	held := s.authorize(s.purchase(3000, "USD"))
	for range 3 {
		s.clearPart(held.Number, 1000)
	}
	s.has(-held.Billed.Amount, 0)
}

func TestPaymentsOfVersion1GoOnAfterTheUpgrade(t *testing.T) {
	s := shopIn(bank.New(t, fsmtest.Options{Version: 1}))
	jammed, dispensed := s.authorize(s.withdrawal(2000)).Number, s.authorize(s.withdrawal(700)).Number
	inParts, reduced, disputed := s.authorize(s.purchase(3000, "USD")).Number, s.authorize(s.purchase(1000, "AED")).Number, s.paid(5000)
	refunded := must(s, clearing.Clear, s.after(s.authorize(s.purchase(10_000, "USD")).Number, 0)).Posting.Record
	for range 2 {
		s.clearPart(inParts, 1000)
		must(s, clearing.Refund, s.after(refunded, 3333))
	}
	must(s, clearing.Reverse, s.after(reduced, 400))
	s.win(disputed)
	before := s.Funds(s.card.Account)
	must(s, clearing.Reverse, s.after(jammed, 0)) // version 1 ignores it
	_ = fsmtest.Rejects(s.Machine, clearing.Reverse, s.following(s.purchase(1, "AED"), 0), clearing.ErrMessage)
	s.Equal(s.Funds(s.card.Account), before)

	bank.By(s.Bank, fsm.Actor{Kind: fsm.Operator}, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	must(s, clearing.Reverse, s.after(jammed, 0))
	must(s, clearing.Clear, s.after(dispensed, 700))
	s.clearPart(inParts, 1000)
	must(s, clearing.Clear, s.after(reduced, 0))
	must(s, clearing.Refund, s.after(disputed, 5000))
	must(s, clearing.Refund, s.after(refunded, 3334))
	s.Equal(s.Funds(s.card.Account), account.Funds{Available: -700 - 11_018 - 600, CreditLimit: credit})
}
