package identity_test

import (
	"cmp"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/store"
)

var invitee = identity.Invitee{Tenant: identity.AEVION, User: identity.Register{Email: "eve@example.org", Hash: "chosen by the operator"}, Role: identity.Auditor}

func invitationOf(user store.ID, role string) identity.RoleChange {
	return identity.RoleChange{Subject: identity.Subject{Tenant: identity.AEVION, User: user}, Role: role}
}

func invitationRefusals() []bank.Refusal {
	const open, invite = "identity.open_account/1", "identity.invite/1"
	inviting := func(by fsm.Actor, user store.ID, role string) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			eve := b.Register("eve@example.org")
			b.As(by)
			return bank.Submit(b, identity.Invite, invitationOf(cmp.Or(user, store.ID(eve.ID)), role))
		}
	}
	opening := func(by fsm.Actor, role string) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			b.Register("eve@example.org")
			b.As(by)
			wanted := invitee
			wanted.Role = role
			return bank.Submit(b, identity.OpenAccount, wanted)
		}
	}
	node := fsm.Actor{Kind: fsm.Node, ID: "a"}
	return []bank.Refusal{
		bank.On(open, "not_permitted", opening(node, identity.Auditor)),
		bank.On(open, "unknown_role", opening(bank.Root, "root")),
		bank.On(open, "email_already_exists", opening(bank.Root, identity.Auditor)),
		bank.On(invite, "not_permitted", inviting(node, "", identity.Auditor)),
		bank.On(invite, "user_not_found", inviting(bank.Root, "usr_0", identity.Auditor)),
		bank.On(invite, "unknown_role", inviting(bank.Root, "", "root")),
		bank.On(invite, "account_in_use", inviting(bank.Root, "", identity.Auditor)),
		bank.On("identity.register/1", "registration_closed", func(b *bank.Bank) error {
			b.Set("AEVION_REGISTRATION", "0")
			b.As(fsm.Actor{Tenant: identity.AEVION})
			return bank.Submit(b, identity.RegisterUser, invitee.User)
		}),
	}
}

func TestOnlyTheLatestInvitationOpensAnAccountAndOnlyOnce(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	eve := bank.By(b, bank.Root, identity.OpenAccount, invitee)
	b.Read(func(v *store.View) {
		credential, _ := identity.CredentialOf(v, eve)
		b.Equal([]any{credential.Hash, len(identity.RolesOf(v, eve)), eve.VerifiedAt}, []any{"", 0, store.Time(0)})
	})
	bank.By(b, bank.Root, identity.Invite, invitationOf(eve.ID, identity.Auditor))
	b.Equal(bank.By(b, bank.Root, identity.Invite, invitationOf(eve.ID, identity.Auditor)).Roles, []string{identity.Auditor})

	b.As(fsm.Actor{Tenant: identity.AEVION})
	link := func(version uint64) identity.Reset {
		return identity.Reset{User: eve.ID, Version: version, Until: b.Clock.Add(store.Hour), Hash: "her own"}
	}
	_ = fsmtest.Rejects(b.Machine, identity.ReplacePassword, link(2), identity.ErrWrongToken)
	fsmtest.Must(b.Machine, identity.ReplacePassword, link(3))
	_ = fsmtest.Rejects(b.Machine, identity.ReplacePassword, link(3), identity.ErrWrongToken)
	b.As(bank.Root)
	_ = fsmtest.Rejects(b.Machine, identity.Invite, invitationOf(eve.ID, identity.Auditor), identity.ErrHasPassword)
}
