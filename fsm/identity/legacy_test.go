package identity_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
)

func TestAResetLinkForAnAccountWithoutAPasswordTakesTwoFromVersion4On(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 3})
	opened := fsmtest.Must(b.Machine, identity.RegisterUser, identity.Register{Email: "cfo@example.org"})
	owner := identity.Subject{Tenant: identity.AEVION, User: opened.User.ID}
	b.SwitchDualControlOn()
	b.As(bank.FirstOperator)
	fsmtest.Must(b.Machine, identity.OfferReset, owner)
	fsmtest.Must(b.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	_ = fsmtest.Rejects(b.Machine, identity.OfferReset, owner, fsm.ErrSecondOperator)
}
