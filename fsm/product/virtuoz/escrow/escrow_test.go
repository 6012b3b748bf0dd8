package escrow_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

const opening ledger.Amount = 10_000_00

// market is a bank in which ann buys from bob, at a fee of one percent. She acts.
type market struct {
	*bank.Bank
	ann, bob, judge fsm.Actor
}

func open(b *bank.Bank) *market {
	b.Set("VIRTUOZ_ESCROW_FEE_BPS", "100")
	return &market{Bank: b, judge: b.Staff("judge", rbac.Compliance), bob: b.Customer("bob"), ann: b.Customer("ann")}
}

func draft(amount ledger.Amount, counterparty string) escrow.Draft {
	return escrow.Draft{Terms: escrow.Terms{Title: "sealed", Amount: amount, Currency: "USD"}, Counterparty: counterparty}
}

func (m *market) created(amount ledger.Amount) store.ID {
	return bank.By(m.Bank, m.ann, escrow.Create, draft(amount, "bob")).Contract.ID
}

func (m *market) funded(amount ledger.Amount) store.ID {
	return bank.By(m.Bank, m.ann, escrow.Fund, escrow.Subject{ID: m.created(amount)}).Contract.ID
}

func (m *market) disputed(amount ledger.Amount) store.ID {
	return bank.By(m.Bank, m.ann, escrow.OpenDispute, escrow.Complaint{ID: m.funded(amount)}).Contract.ID
}

func (m *market) exhibit(id store.ID) escrow.Exhibit {
	return escrow.Exhibit{ID: id, File: m.Upload(m.Actor, escrow.Purpose), Digest: "hash"}
}

// fill adds as much evidence as the actor may.
func (m *market) fill(id store.ID) (last escrow.Removal) {
	for range escrow.MaxEvidence {
		last = escrow.Removal{ID: id, File: fsmtest.Must(m.Machine, escrow.AddEvidence, m.exhibit(id)).File}
	}
	return last
}

func (m *market) dollars(who fsm.Actor) (b funds.Balance) {
	m.Read(func(v *store.View) { b = funds.BalancesOf(v, store.ID(who.ID))[0] })
	return b
}

func (m *market) status(id store.ID) (s escrow.Status) {
	m.Read(func(v *store.View) {
		c, _ := escrow.Get(v, id)
		s = c.Status
	})
	return s
}

func subject(who fsm.Actor) identity.Subject {
	return identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}
}

func TestMoneyIsUnwoundWhateverHappensToTheParties(t *testing.T) {
	for name, fate := range map[string]func(*market, fsm.Actor){
		"suspended": func(m *market, who fsm.Actor) { bank.By(m.Bank, bank.Root, identity.SuspendUser, subject(who)) },
		"made staff": func(m *market, who fsm.Actor) {
			bank.By(m.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: subject(who), Role: rbac.Editor})
		},
		"above the limit": func(m *market, _ fsm.Actor) { m.Set("VIRTUOZ_ESCROW_LIMITS", "1,1") },
	} {
		t.Run(name, func(t *testing.T) {
			m := open(bank.New(t, fsmtest.Options{}))
			id := m.funded(800_00)
			fate(m, m.ann)
			fate(m, m.bob)
			bank.By(m.Bank, m.judge, escrow.Resolve, escrow.Decision{ID: id, Outcome: escrow.Split, Buyer: 300_00, Seller: 500_00})
			m.Equal([]any{m.dollars(m.ann).Available, m.dollars(m.bob).Available}, []any{opening - 500_00, opening + 495_00})
		})
	}
}

func TestAPartyWhoBecomesStaffStaysAParty(t *testing.T) {
	m := open(bank.New(t, fsmtest.Options{}))
	id := m.disputed(1_00)
	bank.By(m.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: subject(m.bob), Role: rbac.Admin})
	m.LogIn(m.bob)
	fsmtest.Rejects(m.Machine, escrow.Resolve, escrow.Decision{ID: id, Outcome: escrow.ToSeller}, identity.ErrForbidden)
	fsmtest.Rejects(m.Machine, escrow.RejectDispute, escrow.Dismissal{ID: id}, identity.ErrForbidden)
}

func TestApprovalsFollowRolesAndSettings(t *testing.T) {
	m := open(bank.New(t, fsmtest.Options{}))
	refund := escrow.Decision{ID: m.disputed(1_000_00), Outcome: escrow.ToBuyer}
	bank.By(m.Bank, m.judge, escrow.Resolve, refund)
	bank.By(m.Bank, bank.Root, identity.RevokeRole, identity.RoleChange{Subject: subject(m.judge), Role: rbac.Compliance})
	m.Staff("second", rbac.Compliance)
	c := fsmtest.Must(m.Machine, escrow.Resolve, refund).Contract
	m.Equal([]any{c.Status, len(c.Approvals.By)}, []any{escrow.Disputed, 1})
	m.Set("VIRTUOZ_APPROVALS", "0:1") // nobody else is left
	c = fsmtest.Must(m.Machine, escrow.Resolve, refund).Contract
	m.Equal([]any{c.Status, len(c.Resolution.By)}, []any{escrow.Resolved, 1})
}

func TestOnlyUnfundedContractsExpire(t *testing.T) {
	m := open(bank.New(t, fsmtest.Options{}))
	old, funded := m.created(1), m.funded(1)
	m.Advance(store.Hour)
	young := m.created(1)
	m.Advance(escrow.FundingTerm - store.Minute)
	m.LogIn(m.ann)
	fsmtest.Rejects(m.Machine, escrow.Fund, escrow.Subject{ID: old}, member.ErrState)
	m.AsNode(func() { fsmtest.Must(m.Machine, escrow.Expire, fsm.Nothing{}) })
	m.Equal([]any{m.status(old), m.status(funded), m.status(young)}, []any{escrow.Cancelled, escrow.Funded, escrow.Created})
	m.Read(func(v *store.View) {
		c, _ := escrow.Get(v, young)
		next, _ := escrow.NextExpiry(v)
		m.Equal(next, c.FundBy())
	})
}

func TestEvidenceCountsBySideAndDispute(t *testing.T) {
	m := open(bank.New(t, fsmtest.Options{}))
	id := m.disputed(1)
	last := m.fill(id)
	m.As(m.bob)
	fsmtest.Must(m.Machine, escrow.AddEvidence, m.exhibit(id))
	m.As(m.ann)
	fsmtest.Must(m.Machine, escrow.DeleteEvidence, last)
	m.Read(func(v *store.View) {
		_, kept := file.Get(v, identity.VirtuOZ, last.File)
		m.Equal(kept, false)
	})
	last.File = fsmtest.Must(m.Machine, escrow.AddEvidence, m.exhibit(id)).File
	fsmtest.Rejects(m.Machine, escrow.DeleteEvidence, escrow.Removal{ID: m.disputed(1), File: last.File}, escrow.ErrNotFound)
	fsmtest.Must(m.Machine, escrow.RejectDispute, escrow.Dismissal{ID: id})
	fsmtest.Must(m.Machine, escrow.OpenDispute, escrow.Complaint{ID: id})
	fsmtest.Must(m.Machine, escrow.AddEvidence, m.exhibit(id))
	fsmtest.Rejects(m.Machine, escrow.DeleteEvidence, last, member.ErrState)
}

func TestAPartyCannotVoidADecisionUnderWay(t *testing.T) {
	m := open(bank.New(t, fsmtest.Options{}))
	pay := escrow.Decision{ID: m.disputed(1_000_00), Outcome: escrow.ToSeller}
	bank.By(m.Bank, m.judge, escrow.Resolve, pay)
	fsmtest.Rejects(m.Machine, escrow.RejectDispute, escrow.Dismissal{ID: pay.ID}, member.ErrState)
	m.Equal(bank.By(m.Bank, m.Staff("second", rbac.Compliance), escrow.Resolve, pay).Contract.Status, escrow.Resolved)
}

// takeOver talks staff into removing a customer's second factor, and signs in.
func (m *market) takeOver(who fsm.Actor) {
	bank.By(m.Bank, m.judge, member.RemoveFactor, member.Order{User: store.ID(who.ID)})
	m.LogIn(who)
}

func TestNoPartyGivesMoneyAwayForADayAfterAResetOfItsFactor(t *testing.T) {
	m := open(bank.New(t, fsmtest.Options{}))
	id := m.funded(1)
	m.takeOver(m.bob)
	fsmtest.Rejects(m.Machine, escrow.Resolve, escrow.Decision{ID: id, Outcome: escrow.ToBuyer}, funds.ErrLimit)
	m.takeOver(m.ann)
	fsmtest.Rejects(m.Machine, escrow.Release, escrow.Subject{ID: id}, funds.ErrLimit)
	m.Advance(store.Day + store.Minute)
	bank.By(m.Bank, m.LogIn(m.ann), escrow.Release, escrow.Subject{ID: id})
}
