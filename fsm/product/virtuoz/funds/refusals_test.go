package funds_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

// on makes the refusal of an input, which the operator sends unless prepare says otherwise.
func on[In any](c fsm.Command[In, funds.Transaction], want *fsm.Rejection, prepare func(*fixture) In) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error { return bank.Submit(b, c, prepare(newFixture(b))) })
}

// unpermitted are the refusals of a command's permission.
func unpermitted[In any](c fsm.Command[In, funds.Transaction], p *rbac.Permission) []bank.Refusal {
	all := []bank.Refusal{
		on(c, identity.ErrForbidden, func(f *fixture) (in In) { f.Staff("sam", rbac.Support); return in }),
		on(c, identity.ErrWeakSession, func(f *fixture) (in In) {
			f.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "true")
			bank.By(f.Bank, f.admin, resetFactor, step{User: store.ID(f.operator.ID)})
			f.LogIn(f.operator)
			return in
		}),
	}
	if len(p.StepUp) == 0 {
		return all
	}
	return append(all, on(c, identity.ErrStepUp, func(f *fixture) (in In) {
		if f.Advance(rbac.Fresh + store.Minute); p.Grants(rbac.Customer) {
			f.As(f.ann)
		}
		return in
	}))
}

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "funds.", slices.Concat(
		unpermitted(funds.RequestPayout, rbac.RequestPayout), unpermitted(funds.Enter, rbac.EnterTransaction), unpermitted(funds.Flag, rbac.FlagTransaction),
		unpermitted(funds.Resolve, rbac.ResolveTransaction), unpermitted(funds.Reconcile, rbac.ReconcileTransaction), refusals,
		unpermitted(funds.EnterOwn, rbac.EnterTransaction), ownRefusals,
	), later)
}

var refusals = []bank.Refusal{
	on(funds.RequestPayout, wallet.ErrNoRail, func(f *fixture) funds.Payout { f.Set("VIRTUOZ_BANK_ACCOUNT", ""); f.As(f.ann); return payout(1) }),
	on(funds.RequestPayout, funds.ErrKYCRequired, func(f *fixture) funds.Payout { f.Customer("bob"); return payout(1) }),
	on(funds.RequestPayout, funds.ErrLimit, func(f *fixture) funds.Payout { f.As(f.ann); return payout(100_000_01) }),
	on(funds.RequestPayout, funds.ErrInsufficient, func(f *fixture) funds.Payout { f.As(f.ann); return payout(1001) }),
	on(funds.RequestPayout, wallet.ErrInactive, func(f *fixture) funds.Payout { f.Stop(bank.CustomerRef(f.ann)); f.As(f.ann); return payout(1) }),

	on(funds.Enter, wallet.ErrInactive, func(f *fixture) funds.Entry { f.Stop(bank.CustomerRef(f.ann)); return f.entry(-1, "A", "") }),
	on(funds.Enter, funds.ErrNoCustomer, func(f *fixture) funds.Entry { f.user = store.ID(f.operator.ID); return f.entry(1, "A", "") }),
	on(funds.Enter, funds.ErrNotFound, func(f *fixture) funds.Entry { return f.entry(1, "A", "pay_0") }),
	on(funds.Enter, funds.ErrReference, func(f *fixture) funds.Entry { return f.entry(1, "first", "") }),
	on(funds.Enter, payment.ErrStatedBefore, func(f *fixture) funds.Entry {
		line := payment.Line{Number: 1, Day: payment.DayOf(f.Clock), Amount: 7, Currency: "USD"}
		stated := payment.Stated{Line: line, Receipt: payment.Receipt{External: "B", Reference: f.reference()}}
		bank.By(f.Bank, bank.Root, payment.RecordLines, payment.Step{Tenant: identity.VirtuOZ, Lines: []payment.Stated{stated}})
		return f.entry(7, "A", "")
	}),
	on(funds.Enter, funds.ErrInsufficient, func(f *fixture) funds.Entry { return f.entry(1, "A", f.deposit) }),

	on(funds.Flag, funds.ErrNotFound, func(*fixture) funds.Doubt { return funds.Doubt{ID: "pay_0"} }),
	on(funds.Flag, member.ErrState, func(f *fixture) funds.Doubt { return funds.Doubt{ID: f.flag(f.deposit)} }),

	on(funds.Resolve, funds.ErrNotFound, func(*fixture) funds.Decision { return funds.Decision{ID: "pay_0"} }),
	on(funds.Resolve, member.ErrState, func(f *fixture) funds.Decision { return funds.Decision{ID: f.deposit, Outcome: funds.Reverse} }),
	on(funds.Resolve, identity.ErrSecondPerson, func(f *fixture) funds.Decision { return funds.Decision{ID: f.flag(f.deposit), Outcome: funds.Clear} }),
	on(funds.Resolve, approval.ErrLapsed, func(f *fixture) funds.Decision {
		entry := f.enter(50, "A", "")
		f.Suspend(f.operator, true)
		f.As(f.officer)
		return funds.Decision{ID: entry, Outcome: funds.Approve}
	}),
	on(funds.Resolve, funds.ErrInsufficient, func(f *fixture) funds.Decision {
		f.state(payment.Receipt{External: "stray", Amount: 50})
		source := f.waiting()[0].ID
		second := f.enter(50, "B", source)
		f.resolve(f.enter(50, "A", source), funds.Approve)
		f.As(f.officer)
		return funds.Decision{ID: second, Outcome: funds.Approve}
	}),

	on(funds.Reconcile, funds.ErrNotFound, func(*fixture) funds.StatementLine { return funds.StatementLine{ID: "pay_0"} }),
	on(funds.Reconcile, member.ErrState, func(f *fixture) funds.StatementLine { return funds.StatementLine{ID: f.payout(1)} }),
	on(funds.Reconcile, funds.ErrReference, func(f *fixture) funds.StatementLine {
		return funds.StatementLine{ID: f.resolve(f.payout(1), funds.Approve), External: "first"}
	}),
}
