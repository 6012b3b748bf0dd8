package compliance_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// desk is a bank in which an officer acts.
type desk struct{ *bank.Bank }

func newDesk(b *bank.Bank) desk {
	b.Staff("cora", rbac.Compliance)
	return desk{b}
}

// hire makes a member the acting officer.
func (d desk) hire(user store.ID) store.ID {
	bank.By(d.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: identity.VirtuOZ, User: user}, Role: rbac.Compliance})
	d.LogIn(fsm.Actor{ID: string(user)})
	return user
}

// applicant is a new customer with a pending case.
func (d desk) applicant(name, number string) store.ID {
	defer d.As(d.Actor)
	user := store.ID(d.Customer(name).ID)
	d.apply(user, number)
	return user
}

func (d desk) apply(user store.ID, number string) {
	defer d.As(d.Actor)
	fsmtest.Must(d.Machine, compliance.SubmitKYC, d.Application(d.LogIn(fsm.Actor{ID: string(user)}), number))
}

func approval(user store.ID) compliance.Decision {
	return compliance.Decision{User: user, Status: kyc.Verified}
}

func (d desk) decide(c compliance.Decision) kyc.Summary {
	return fsmtest.Must(d.Machine, compliance.DecideKYC, c)
}

func (d desk) queue(s kyc.Status) (users []store.ID) {
	d.Read(func(v *store.View) {
		for _, k := range kyc.Applications(v, identity.VirtuOZ, s, nil) {
			users = append(users, k.User)
		}
	})
	return users
}

// recorded lists the states of which a user's history tells.
func (d desk) recorded(user store.ID) (states []string) {
	d.Read(func(v *store.View) {
		for _, e := range history.TrailOf(v, user).Page(v, 0, 100) {
			if e.Kind == history.KYCUpdated {
				states = append(states, e.Status)
			}
		}
	})
	return states
}

func TestWhoSubmitsAgainGoesToTheEndOfTheQueue(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}))
	ann, bob := d.applicant("ann", "1"), d.applicant("bob", "2")
	d.Equal(d.queue(kyc.Pending), []store.ID{ann, bob})
	d.Equal(d.decide(compliance.Decision{User: ann, Status: kyc.InfoRequested, Note: "blurred"}), kyc.Summary{Status: kyc.InfoRequested, Note: "blurred"})
	d.apply(ann, "1")
	d.Equal(d.queue(kyc.Pending), []store.ID{bob, ann})
	d.Equal(len(d.queue(kyc.InfoRequested)), 0)
}

func TestAnApprovalEndsAfterTwoYearsWhetherTheLeaderNoticesOrNot(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}))
	ann, bob := d.applicant("ann", "1"), d.applicant("bob", "2")
	until := d.decide(approval(ann)).Until
	d.decide(approval(bob))
	d.Read(func(v *store.View) {
		d.Equal(until, store.TimeOf(kyc.Of(v, identity.VirtuOZ, ann).VerifiedAt.Std().AddDate(2, 0, 0)))
		d.Equal(kyc.Approved(v, identity.VirtuOZ, ann, until-1), true)
		d.Equal(kyc.Approved(v, identity.VirtuOZ, ann, until), false)
		d.Equal(kyc.SummaryOf(v, identity.VirtuOZ, ann, until), kyc.Summary{Status: kyc.Lapsed, Until: until})
	})

	d.Advance(732 * store.Day)
	d.apply(ann, "1")
	d.AsNode(func() { fsmtest.Must(d.Machine, kyc.ExpireCases, fsm.Nothing{}) })
	d.Equal(d.recorded(ann), []string{"pending", "approved", "expired", "pending"})
	d.Equal(d.recorded(bob), []string{"pending", "approved", "expired"})
	d.Equal(d.queue(kyc.Lapsed), []store.ID{bob})
}
