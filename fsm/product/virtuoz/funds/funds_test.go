package funds_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

func TestASplitReachesASuspendedSellerWithoutAWallet(t *testing.T) {
	f := start(t)
	seller := f.Join("bob")
	bank.By(f.Bank, f.admin, setStatus, step{User: seller, Status: member.Suspended})
	bank.By(f.Bank, f.officer, split, step{User: f.user, Seller: seller})
	f.has(500, 0)
	f.user = seller
	f.Equal(legs(f.latest()), "escrow_split escrow -800 customer 495 customer 300 fees 5")
	f.flag(f.latest().ID)
	f.has(0, 495)
	f.Equal(f.latest().Review.Held, ledger.Amount(795))
}

func TestTheCustomerHearsNothingOfHoldsByStaff(t *testing.T) {
	f := start(t)
	id := f.payout(100)
	var from uint64
	f.Read(func(v *store.View) { from = history.Length(v) })
	before, debit := f.latest(), f.enter(-200, "fee", "")
	f.flag(f.deposit)
	f.has(0, 1000)
	f.resolve(f.deposit, funds.Clear)
	f.resolve(debit, funds.Decline)
	f.resolve(f.flag(id), funds.Clear)
	f.has(900, 100)
	f.Read(func(v *store.View) {
		after, _ := funds.Get(v, id)
		after.Review = funds.Review{}
		f.Equal(after, before)
		f.Equal(history.Length(v), from+6)
		for ; from < history.Length(v); from++ {
			e := history.At(v, from)
			f.Equal(e.HeardBy(f.user, rbac.Customer), false)
		}
	})
}

func TestWhatABankRecallsAndIsSpentBecomesAReceivable(t *testing.T) {
	f := start(t)
	f.resolve(f.enter(-600, "cash", ""), funds.Approve)
	f.flag(f.deposit)
	f.state(payment.Receipt{External: "first", Amount: 1000, Debit: true, Reversal: true})
	f.has(0, 0)
	f.Equal(legs(f.waiting()[0]), "reversal customer -400 funding 1000 receivable -600")
}

func TestWithoutSuspenseACreditForNobodyWaits(t *testing.T) {
	f := start(t)
	f.Set("VIRTUOZ_SUSPENSE", "0")
	f.Equal(f.state(payment.Receipt{External: "capital", Amount: 50}).Reason, payment.NoAccount)
	f.Equal(f.state(payment.Receipt{External: "named", Amount: 7, Reference: f.reference()}).Reason, "")
	f.Equal(len(f.waiting()), 0)
	f.has(1007, 0)
}

func TestMoneyInSuspenseWaitsUntilAllOfItIsCredited(t *testing.T) {
	f := start(t)
	f.becomes(member.Suspended)
	f.state(payment.Receipt{External: "late", Amount: 50, Reference: f.reference()})
	source := f.waiting()[0].ID
	f.resolve(f.enter(20, "late", source), funds.Approve)
	f.cannot(source, funds.Clear)
	rest := f.resolve(f.enter(30, "rest", source), funds.Approve)
	f.has(1050, 0)
	f.Equal(len(f.waiting()), 0)
	f.resolve(f.flag(rest), funds.Reverse)
	f.Equal(f.resolve(f.waiting()[0].ID, funds.Reverse), source)
	f.has(1020, 0)
	f.Equal(len(f.waiting()), 0)
}

func TestALineOfTheBankIsCreditedOnceByHandOrByFile(t *testing.T) {
	f := start(t)
	line := func(external string) payment.Credit {
		return f.state(payment.Receipt{External: external, Amount: 10, Reference: f.reference()})
	}
	byHand := f.resolve(f.enter(10, "A", ""), funds.Approve)
	f.Equal(line("A").Repeated, true)
	bank.By(f.Bank, f.operator, funds.Reconcile, funds.StatementLine{ID: byHand, External: "B", Amount: 10, Currency: "USD"})
	f.Equal(line("B").Reason, payment.OtherFacts)
	overtaken := f.enter(10, "C", "")
	line("C")
	f.cannot(overtaken, funds.Approve)
	f.has(1020, 0)
}

func TestAPayoutThatIsHeldUpReachesNoBank(t *testing.T) {
	f := start(t)
	export := func() error {
		f.As(bank.Root)
		return bank.Submit(f.Bank, payment.ExportPayouts, payment.Export{Tenant: identity.VirtuOZ})
	}
	first, second := f.flag(f.resolve(f.payout(100), funds.Approve)), f.payout(200)
	f.Equal(payment.ErrNothingApproved.Is(export()), true)
	f.resolve(first, funds.Decline)
	f.has(800, 200)
	third := f.resolve(f.payout(300), funds.Approve)
	f.becomes(member.Suspended)
	f.cannot(second, funds.Approve)
	f.Equal(payment.ErrNothingApproved.Is(export()), true)
	f.becomes(member.Active)
	f.Equal(export(), nil)
	f.cannot(f.flag(third), funds.Decline)
	bank.By(f.Bank, f.admin, resetFactor, step{User: f.user})
	f.cannot(second, funds.Approve)
}

func TestAReturnForWhoHasLeftWaitsInSuspense(t *testing.T) {
	f := start(t)
	id := f.resolve(f.payout(1000), funds.Approve)
	fsmtest.Rejects(f.Machine, setStatus, step{User: f.user, Status: member.Closed}, member.ErrState)
	f.state(payment.Receipt{External: "out", Amount: 1000, Debit: true, Payout: string(id)})
	f.becomes(member.Closed)
	f.state(payment.Receipt{External: "back", Amount: 1000, Reversal: true, Payout: string(id)})
	f.has(0, 0)
	f.Equal(legs(f.waiting()[0]), "reversal payout -1000 suspense 1000")
}

func TestOnlyOpeningMoneyIsTakenBack(t *testing.T) {
	f := start(t)
	f.Set("COFFER_SANDBOX", "1")
	f.user = f.Join("bob")
	f.resolve(f.enter(1, "cent", ""), funds.Approve)
	fsmtest.Rejects(f.Machine, setStatus, step{User: f.user, Status: member.Closed}, member.ErrState)
	f.resolve(f.enter(-2, "cents", ""), funds.Approve)
	f.becomes(member.Closed)
	f.has(0, 0)
	f.Equal(legs(f.latest()), "reversal customer -999999 funding 999999")
}

func TestMoneyOutCountsFor24HoursUnlessItStays(t *testing.T) {
	f := start(t)
	f.Set("VIRTUOZ_OUT_LIMIT", "3")
	f.resolve(f.payout(300), funds.Decline)
	f.payout(300)
	f.Advance(23 * store.Hour)
	f.LogIn(f.ann)
	fsmtest.Rejects(f.Machine, funds.RequestPayout, payout(1), funds.ErrLimit)
	f.Advance(2 * store.Hour)
	f.ann = f.LogIn(f.ann)
	f.payout(300)
}

func TestAnApprovedPayoutReachesNoBankOnceKYCIsWithdrawn(t *testing.T) {
	f := start(t)
	id := f.resolve(f.payout(100), funds.Approve)
	bank.By(f.Bank, f.officer, compliance.DecideKYC, compliance.Decision{User: f.user, Status: kyc.Rejected})
	f.As(bank.Root)
	fsmtest.Rejects(f.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.VirtuOZ}, payment.ErrNothingApproved)
	f.resolve(id, funds.Decline)
	f.has(1000, 0)
}

func TestMoneyLeavesAtMostAThousandTimesInADay(t *testing.T) {
	f := start(t)
	f.state(payment.Receipt{External: "second", Amount: 1, Reference: f.reference()})
	for range 1000 {
		f.payout(1)
	}
	f.As(f.ann)
	_ = fsmtest.Rejects(f.Machine, funds.RequestPayout, payout(1), funds.ErrLimit)
	f.has(1, 1000)
}
