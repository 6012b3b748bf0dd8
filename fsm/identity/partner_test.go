package identity_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/wallet"
	"coffer/store"
)

func partnerRefusals() []bank.Refusal {
	type partner = *bank.Partner
	return []bank.Refusal{
		bank.OfPartner(identity.AddPartner, "not_permitted", func(p partner) identity.NewPartner { p.As(p.Server); return identity.NewPartner{} }),
		bank.OfPartner(identity.SuspendPartner, "partner_not_found", func(p partner) identity.PartnerChange {
			p.As(fsm.Actor{Tenant: identity.Qash})
			return identity.PartnerChange{Partner: p.Tenant.ID}
		}),
		bank.OfPartner(identity.IssuePartnerKey, "partner_not_found", func(p partner) identity.NewPartnerKey {
			p.As(bank.Ana)
			return identity.NewPartnerKey{Partner: identity.AEVION}
		}),
		bank.OfPartner(identity.IssuePartnerKey, "too_many_api_keys", func(p partner) identity.NewPartnerKey {
			p.As(bank.Ana)
			another := identity.NewPartnerKey{Partner: p.Tenant.ID}
			for range identity.MaxKeys - 1 {
				fsmtest.Must(p.Machine, identity.IssuePartnerKey, another)
			}
			return another
		}),
		bank.OfPartner(identity.RevokePartnerKey, "partner_not_found", func(p partner) identity.PartnerKey { return identity.PartnerKey{Partner: p.Tenant.ID} }),
		bank.OfPartner(identity.RevokePartnerKey, "api_key_not_found", func(p partner) identity.PartnerKey {
			rival := p.NewPartner()
			p.As(bank.Ana)
			return identity.PartnerKey{Partner: rival.Tenant.ID, Key: store.ID(p.Server.ID)}
		}),
		bank.OfPartner(identity.EnrolUser, "invalid_api_key", func(partner) identity.Enrolment { return identity.Enrolment{Email: "bob"} }),
		bank.OfPartner(identity.EnrolUser, "email_already_exists", func(p partner) identity.Enrolment { p.As(p.Server); return identity.Enrolment{Email: "ann"} }),
		bank.OfPartner(identity.ChangeStatus, "user_not_found", func(p partner) identity.StatusChange {
			elsewhere := p.Register("ann@example.org")
			p.As(bank.Ana)
			return identity.StatusChange{User: store.ID(elsewhere.ID), Status: identity.UserBanned}
		}),
		bank.OfPartner(identity.ChangeStatus, "status_change_not_possible", func(p partner) identity.StatusChange {
			unidentified := p.Enrol("bob")
			p.As(bank.Ana)
			return identity.StatusChange{User: store.ID(unidentified.ID), Status: identity.UserActive}
		}),
	}
}

var pesos = wallet.Account{Currency: "COP", Most: 9}

// The door has looked at a state that may be old.
func TestKeyAndUserAreCheckedBelowTheLog(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	rival := p.NewPartner()
	rival.User.ID = p.User.ID
	p.As(rival.User)
	fsmtest.Rejects(p.Machine, wallet.OpenAccount, pesos, identity.ErrForeignUser)
	p.Enrol("bob")
	fsmtest.Rejects(p.Machine, wallet.OpenAccount, pesos, identity.ErrNotActive)

	p.As(p.User)
	bank.By(p.Bank, bank.Ana, identity.SuspendPartner, identity.PartnerChange{Partner: p.Tenant.ID, Suspend: true})
	fsmtest.Rejects(p.Machine, wallet.OpenAccount, pesos, identity.ErrInvalidKey)
	bank.By(p.Bank, bank.Ana, identity.SuspendPartner, identity.PartnerChange{Partner: p.Tenant.ID})
	p.Account("COP")
	bank.By(p.Bank, bank.Ana, identity.RevokePartnerKey, identity.PartnerKey{Partner: p.Tenant.ID, Key: store.ID(p.Server.ID)})
	fsmtest.Rejects(p.Machine, wallet.OpenAccount, pesos, identity.ErrInvalidKey)
}

func TestNothingLiftsABan(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	bob := store.ID(p.Enrol("bob").ID)
	opened := bank.By(p.Bank, p.Server, kyc.OpenCase, kyc.Open{User: bob})
	bank.By(p.Bank, bank.Ana, identity.ChangeStatus, identity.StatusChange{User: bob, Status: identity.UserBanned})
	bank.By(p.Bank, bank.Ana, kyc.DecideCase, kyc.Decision{Case: opened.ID, Verify: true})
	got := bank.By(p.Bank, fsm.Actor{Kind: fsm.Operator, ID: "root"}, identity.ResumeUser, identity.Subject{Tenant: p.Server.Tenant, User: bob})
	p.Equal(got.User.Status, identity.UserBanned)
	fsmtest.Rejects(p.Machine, wallet.OpenAccount, pesos, identity.ErrNotActive)
}
