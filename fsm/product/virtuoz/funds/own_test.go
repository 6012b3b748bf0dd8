package funds_test

import (
	"testing"

	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/store"
)

var ownRefusals = []bank.Refusal{
	on(funds.EnterOwn, funds.ErrNotFound, func(*fixture) funds.OwnEntry { return funds.OwnEntry{Source: "pay_0", Type: funds.Interest} }),
	on(funds.EnterOwn, member.ErrState, func(f *fixture) funds.OwnEntry { return funds.OwnEntry{Source: f.deposit, Type: funds.Interest} }),
}

// importNameless imports a line that names nobody. A debit is the recall of the credit.
func (f *fixture) importNameless(amount ledger.Amount) {
	f.As(f.operator)
	l := payment.Line{Day: payment.DayOf(f.Clock), Amount: amount, Currency: "USD", References: []string{"B-1"}, Reversal: amount < 0}
	f.ImportLine(l, payment.Receipt{External: "B-1"})
}

func inSuspense(t *testing.T) (f *fixture, deposit store.ID) {
	f = start(t)
	f.Set("AEVION_FOUR_EYES", "1")
	f.importNameless(50)
	return f, f.waiting()[0].ID
}

func (f *fixture) enterOwn(source store.ID, as funds.Type) store.ID {
	f.Helper()
	return bank.By(f.Bank, f.operator, funds.EnterOwn, funds.OwnEntry{Source: source, Type: as}).ID
}

func (f *fixture) companyHas(code string, want ledger.Amount) {
	f.Helper()
	var a ledger.Account
	f.Read(func(v *store.View) { a, _ = ledger.Get(v, ledger.System(identity.VirtuOZ, code, "USD")) })
	f.Equal(a.Balance(), want)
	f.has(1000, 0)
}

func TestTwoPeopleBookSuspenseAsInterestOrCapital(t *testing.T) {
	for as, code := range map[funds.Type]string{funds.Interest: ledger.InterestEarned, funds.Capital: ledger.Capital} {
		f, deposit := inSuspense(t)
		entry := f.enterOwn(deposit, as)
		_ = fsmtest.Rejects(f.Machine, funds.Resolve, funds.Decision{ID: entry, Outcome: funds.Approve}, identity.ErrSecondPerson)
		f.companyHas(code, 0)
		f.resolve(entry, funds.Approve)
		f.companyHas(code, 50)
		f.Equal(len(f.waiting()), 0)
	}
}

func TestMoneyThatACustomerHasGotMeanwhileIsNotBookedAsOwn(t *testing.T) {
	f, deposit := inSuspense(t)
	entry := f.enterOwn(deposit, funds.Interest)
	f.resolve(f.enter(20, "by hand", deposit), funds.Approve)
	f.As(f.officer)
	_ = fsmtest.Rejects(f.Machine, funds.Resolve, funds.Decision{ID: entry, Outcome: funds.Approve}, funds.ErrInsufficient)
	f.resolve(entry, funds.Decline)

	rest := bank.By(f.Bank, f.officer, funds.Resolve, funds.Decision{ID: f.enterOwn(deposit, funds.Interest), Outcome: funds.Approve})
	f.Equal(legs(rest), "interest suspense -30 payout 30 bank -30 interest-earned 30")
	f.has(1020, 0)
}

func TestReversedInterestWaitsInSuspenseAgain(t *testing.T) {
	f, deposit := inSuspense(t)
	entry := f.resolve(f.enterOwn(deposit, funds.Interest), funds.Approve)
	f.resolve(f.flag(entry), funds.Reverse)
	f.companyHas(ledger.InterestEarned, 0)
	f.resolve(f.enter(50, "by hand", deposit), funds.Approve)
	f.has(1050, 0)
}

func TestTheRecallOfCapitalWaitsAndIsBookedAsADrawing(t *testing.T) {
	f, deposit := inSuspense(t)
	f.resolve(f.enterOwn(deposit, funds.Capital), funds.Approve)
	f.importNameless(-50)
	var recall payment.Unmatched
	f.Read(func(v *store.View) { recall, _ = payment.AnyOpenRecall(v, identity.VirtuOZ) })
	drawing := payment.Clear{Tenant: identity.VirtuOZ, ID: recall.ID, As: payment.AsCapital}
	wish := bank.By(f.Bank, f.operator, approval.AskFor, drawing.Act()).Wish
	bank.By(f.Bank, f.admin, approval.ApproveWish, approval.Decide{ID: wish.ID})
	f.companyHas(ledger.Capital, 0)
}
