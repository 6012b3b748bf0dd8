package identity_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/sso"
)

// linkedRefusals are what an operator cannot do to somebody of the identity provider.
func linkedRefusals() []bank.Refusal {
	linked := func(b *bank.Bank) identity.Subject {
		done := fsmtest.Must(b.Machine, sso.SignIn, sso.Arrival{Links: []identity.Link{{Tenant: identity.AEVION, Roles: []string{identity.OnCall}}}})
		b.As(bank.Root)
		return identity.Subject{Tenant: identity.AEVION, User: done.Opened[0].User}
	}
	cases := []bank.Refusal{bank.On(identity.GrantRole.Name, identity.ErrLinked.Code, func(b *bank.Bank) error {
		return bank.Submit(b, identity.GrantRole, identity.RoleChange{Subject: linked(b), Role: identity.MoneyAdmin})
	})}
	for _, command := range []fsm.Command[identity.Subject, identity.Standing]{identity.VerifyEmail, identity.OfferReset} {
		cases = append(cases, bank.On(command.Name, identity.ErrLinked.Code, func(b *bank.Bank) error { return bank.Submit(b, command, linked(b)) }))
	}
	return cases
}
