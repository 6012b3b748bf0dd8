package escrow_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

func on[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection, prepare func(*market) In) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error { return bank.Submit(b, c, prepare(open(b))) })
}

// approve completes ann's KYC.
func (m *market) approve() {
	bank.By(m.Bank, m.ann, compliance.SubmitKYC, m.Application(m.ann, "passport"))
	bank.By(m.Bank, m.judge, compliance.DecideKYC, compliance.Decision{User: store.ID(m.ann.ID), Status: kyc.Verified})
}

// stopsBuyer puts ann under review, and returns the contract.
func (m *market) stopsBuyer(contract store.ID) store.ID {
	m.Stop(bank.CustomerRef(m.ann))
	return contract
}

// causes bring about what most commands refuse, given a funded contract.
var causes = map[*fsm.Rejection]func(*market, store.ID){
	identity.ErrForbidden: func(m *market, _ store.ID) { m.Staff("auditor", rbac.Auditor) },
	escrow.ErrNotFound:    func(m *market, _ store.ID) { m.Customer("eve") },
	member.ErrState:       func(m *market, id store.ID) { bank.By(m.Bank, m.ann, escrow.Release, escrow.Subject{ID: id}) },
	identity.ErrStepUp:    func(m *market, _ store.ID) { m.Advance(2 * rbac.Fresh); m.As(m.judge) },
	identity.ErrWeakSession: func(m *market, _ store.ID) {
		m.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "true")
		novice := m.LogIn(fsm.Actor{ID: string(m.Join("novice"))})
		bank.By(m.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: subject(novice), Role: rbac.Compliance})
	},
}

func usual[In, Out any](c fsm.Command[In, Out], input func(store.ID) In) (cases []bank.Refusal) {
	for _, r := range c.Rejects {
		if cause, known := causes[r]; known {
			cases = append(cases, on(c, r, func(m *market) In {
				id := m.funded(1)
				cause(m, id)
				return input(id)
			}))
		}
	}
	return cases
}

func TestRefusals(t *testing.T) {
	named := func(id store.ID) escrow.Subject { return escrow.Subject{ID: id} }
	giveIn := func(id store.ID) escrow.Decision { return escrow.Decision{ID: id, Outcome: escrow.ToSeller} }
	offered := func(m *market, amount ledger.Amount) escrow.Subject {
		d := draft(amount, "ann")
		d.Selling = true
		return named(bank.By(m.Bank, m.bob, escrow.Create, d).Contract.ID)
	}
	bank.CheckRefusals(t, "escrow.", append(slices.Concat(
		usual(escrow.Create, func(store.ID) escrow.Draft { return draft(1, "") }),
		usual(escrow.Fund, named), usual(escrow.Release, named), usual(escrow.Cancel, named), usual(escrow.Resolve, giveIn),
		usual(escrow.OpenDispute, func(id store.ID) escrow.Complaint { return escrow.Complaint{ID: id} }),
		usual(escrow.RejectDispute, func(id store.ID) escrow.Dismissal { return escrow.Dismissal{ID: id} }),
		usual(escrow.AddEvidence, func(id store.ID) escrow.Exhibit { return escrow.Exhibit{ID: id} }),
		usual(escrow.DeleteEvidence, func(id store.ID) escrow.Removal { return escrow.Removal{ID: id} })),

		on(escrow.Fund, wallet.ErrInactive, func(m *market) escrow.Subject { return named(m.stopsBuyer(m.created(1))) }),
		on(escrow.Release, wallet.ErrInactive, func(m *market) escrow.Subject { return named(m.stopsBuyer(m.funded(1))) }),
		on(escrow.Resolve, wallet.ErrInactive, func(m *market) escrow.Decision { return giveIn(m.stopsBuyer(m.funded(1))) }),
		on(escrow.Create, escrow.ErrAmount, func(*market) escrow.Draft { return draft(-1, "") }),
		on(escrow.Create, escrow.ErrCounterparty, func(*market) escrow.Draft { return draft(1, "judge") }),
		on(escrow.Create, escrow.ErrCounterparty, func(m *market) escrow.Draft {
			m.Set("AEVION_REQUIRE_VERIFIED_EMAIL", "1")
			m.Join("unconfirmed")
			return draft(1, "unconfirmed")
		}),
		on(escrow.Create, funds.ErrKYCRequired, func(*market) escrow.Draft { return draft(10_000_01, "") }),
		on(escrow.Create, funds.ErrLimit, func(m *market) escrow.Draft { m.approve(); return draft(1_000_000_01, "") }),
		on(escrow.Fund, funds.ErrKYCRequired, func(m *market) escrow.Subject { return offered(m, 10_000_01) }),
		on(escrow.Fund, funds.ErrLimit, func(m *market) escrow.Subject { m.approve(); return offered(m, 1_000_000_01) }),
		on(escrow.Fund, funds.ErrInsufficient, func(m *market) escrow.Subject { m.funded(1); return offered(m, opening) }),
		on(escrow.Release, funds.ErrLimit, func(m *market) escrow.Subject { defer m.takeOver(m.ann); return named(m.funded(1)) }),
		on(escrow.Resolve, funds.ErrLimit, func(m *market) escrow.Decision { defer m.takeOver(m.ann); return giveIn(m.funded(1)) }),
		on(escrow.Expire, fsm.ErrNotPermitted, func(*market) fsm.Nothing { return fsm.Nothing{} }),
		on(escrow.Resolve, escrow.ErrShares, func(m *market) escrow.Decision {
			m.As(m.judge)
			return escrow.Decision{ID: m.funded(5), Outcome: escrow.Split, Buyer: -1, Seller: 6}
		}),
		on(escrow.Resolve, identity.ErrSecondPerson, func(m *market) escrow.Decision {
			m.As(m.judge)
			return giveIn(bank.By(m.Bank, m.judge, escrow.Resolve, giveIn(m.funded(1_000_00))).Contract.ID)
		}),
		on(escrow.AddEvidence, file.ErrNoFile, func(m *market) escrow.Exhibit { defer m.As(m.bob); return m.exhibit(m.disputed(1)) }),
		on(escrow.AddEvidence, escrow.ErrTooMuchEvidence, func(m *market) escrow.Exhibit { return m.exhibit(m.fill(m.disputed(1)).ID) }),
	))
}
