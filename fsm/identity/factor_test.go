package identity_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/store"
)

// protect turns a second factor on for the acting user: codes from step 11 on work.
func protect(b *bank.Bank) {
	b.Helper()
	fsmtest.Must(b.Machine, identity.OfferFactor, identity.NewFactor{Version: credential(b, b.Actor).Version, Secret: "sealed"})
	fsmtest.Must(b.Machine, identity.ConfirmFactor, identity.Confirmation{Secret: "sealed", Code: identity.Code{Step: 10}, Recovery: []string{"one", "two"}})
}

// exhaust uses up all guesses that the zero attempt has.
func exhaust(b *bank.Bank) {
	b.Helper()
	for bank.Submit(b, identity.RecordFailure, identity.Failure{Action: "login.failed"}) == nil {
		continue
	}
}

// refusal asks for a command as ann, whom prepare has made ready for it.
func refusal[In, Out any](command fsm.Command[In, Out], code string, prepare func(*bank.Bank), in In) bank.Refusal {
	return bank.On(command.Name, code, func(b *bank.Bank) error {
		b.Register("ann@example.org")
		prepare(b)
		return bank.Submit(b, command, in)
	})
}

func leave(b *bank.Bank)   { b.As(fsm.Actor{Tenant: identity.AEVION}) }
func nothing(b *bank.Bank) {}

func guessRefusals() []bank.Refusal {
	const limit, auth = "rate_limit_exceeded", "auth_required"
	return []bank.Refusal{
		refusal(identity.RecordFailure, limit, exhaust, identity.Failure{}),
		refusal(identity.StartSession, limit, exhaust, identity.Login{}),
		refusal(identity.SetPassword, limit, exhaust, identity.ChangePassword{Version: 1}),
		refusal(identity.DeleteAccount, limit, exhaust, identity.Delete{Version: 1}),
		refusal(identity.OfferFactor, limit, exhaust, identity.NewFactor{Version: 1}),
		refusal(identity.ConfirmFactor, limit, exhaust, identity.Confirmation{}),
		refusal(identity.RemoveFactor, limit, exhaust, identity.Delete{Version: 1}),
		refusal(identity.RequestLetter, limit, exhaust, identity.Request{}),
		refusal(identity.OfferFactor, auth, leave, identity.NewFactor{Version: 1}),
		refusal(identity.ConfirmFactor, auth, leave, identity.Confirmation{}),
		refusal(identity.RemoveFactor, auth, leave, identity.Delete{Version: 1}),
		refusal(identity.ProveAddress, auth, leave, identity.Verification{}),
	}
}

func factorRefusals() []bank.Refusal {
	return []bank.Refusal{
		refusal(identity.OfferFactor, "invalid_credentials", nothing, identity.NewFactor{Version: 2, Secret: "sealed"}),
		refusal(identity.OfferFactor, "second_factor_active", protect, identity.NewFactor{Version: 1, Secret: "another"}),
		refusal(identity.ConfirmFactor, "wrong_code", protect, identity.Confirmation{Secret: "sealed", Code: identity.Code{Step: 11}}),
		refusal(identity.RemoveFactor, "invalid_credentials", protect, identity.Delete{Version: 2, Code: identity.Code{Step: 11}}),
		refusal(identity.RemoveFactor, "code_required", protect, identity.Delete{Version: 1}),
		refusal(identity.DeleteAccount, "code_required", protect, identity.Delete{Version: 1}),
		bank.On("identity.start_session/1", "code_required", func(b *bank.Bank) error {
			ann := b.Register("ann@example.org")
			protect(b)
			leave(b)
			return bank.Submit(b, identity.StartSession, identity.Login{User: store.ID(ann.ID), Version: 1})
		}),
	}
}

func TestACodeWorksOnceAndEarlierOnesNoMore(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	protect(b)
	leave(b)
	login := func(code identity.Code) error {
		return bank.Submit(b, identity.StartSession, identity.Login{User: store.ID(ann.ID), Version: 1, Attempt: from(1, 1), Code: code})
	}
	for _, c := range []struct {
		code  identity.Code
		works bool
	}{
		{identity.Code{Step: 10}, false}, // has confirmed the factor
		{identity.Code{Step: 12}, true},
		{identity.Code{Step: 12}, false},
		{identity.Code{Step: 11}, false},
		{identity.Code{Recovery: "one"}, true},
		{identity.Code{Recovery: "one"}, false},
		{identity.Code{Recovery: "three"}, false},
		{identity.Code{Step: 13}, true},
		{identity.Code{Recovery: "two"}, true},
	} {
		if err := login(c.code); (err == nil) != c.works {
			t.Errorf("%+v answers %v", c.code, err)
		}
	}
	// Each that did not work was a guess.
	b.Read(func(v *store.View) {
		attempt := from(1, 1)
		left, _ := attempt.Tallies()[0].Left(v, b.Clock)
		b.Equal(left, int64(5))
	})
}

// A code is used up by a request that is refused for something else.
func TestARefusedLoginUsesItsCodeUp(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	protect(b)
	operate(b, identity.SuspendUser, subject(ann))
	leave(b)
	login := identity.Login{User: store.ID(ann.ID), Version: 1, Code: identity.Code{Step: 12}}
	fsmtest.Rejects(b.Machine, identity.StartSession, login, identity.ErrSuspended)
	operate(b, identity.ResumeUser, subject(ann))
	fsmtest.Rejects(b.Machine, identity.StartSession, login, identity.ErrCodeRequired)
}

func TestRolesAskForASessionWithTheSecondFactor(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	operate(b, identity.GrantRole, identity.RoleChange{Subject: subject(ann), Role: identity.MoneyAdmin})
	b.Set("AEVION_ADMIN_REQUIRE_MFA", "1")
	permits := func(who fsm.Actor, want error) {
		t.Helper()
		b.Read(func(v *store.View) { b.Equal(identity.Permit(v, who, identity.MoneyAdmin), want) })
	}
	before := login(b)
	permits(ann, identity.ErrWeakSession)
	b.As(ann)
	protect(b)
	permits(ann, nil)
	permits(before, identity.ErrWeakSession)
	// The operator ends it: who has lost the app signs in, and starts anew.
	operate(b, identity.ResetFactor, subject(ann))
	permits(ann, identity.ErrWeakSession)
	after := login(b)
	permits(after, identity.ErrWeakSession)
	protect(b)
	permits(after, nil)
	permits(ann, identity.ErrWeakSession) // opened with another one
	b.Equal(actions(b, identity.AuthTrail, ann.ID)[:4], []string{"mfa.enable", "login", "mfa.disable", "mfa.enable"})
}
