package member_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/store"
)

// refusedTo makes the Refusal of an input that is prepared while a customer acts.
func refusedTo[In, Out any](c fsm.Command[In, Out], with *fsm.Rejection, prepare func(b *bank.Bank) In) bank.Refusal {
	return bank.On(c.Name, with.Code, func(b *bank.Bank) error {
		b.Customer("ann")
		in := prepare(b)
		for i := 0; i < 10 && with == identity.ErrTooManyGuesses; i++ {
			fsmtest.Must(b.Machine, identity.RecordFailure, identity.Failure{Attempt: identity.Attempt{Known: true}})
		}
		return bank.Submit(b, c, in)
	})
}

func given[In any](in In) func(*bank.Bank) In { return func(*bank.Bank) In { return in } }

func byVisitor[In any](b *bank.Bank) (in In) {
	b.As(bank.Visitor)
	return in
}

var usedCode = identity.Code{Step: 1}

var accessRefusals = []bank.Refusal{
	refusedTo(member.Register, identity.ErrEmailTaken, given(member.Registration{User: identity.Register{Email: "ann"}})),
	refusedTo(member.ConfirmEmail, identity.ErrWrongCode, byVisitor),
	refusedTo(member.ConfirmEmail, identity.ErrTooManyGuesses, byVisitor),
	refusedTo(member.ResetPassword, identity.ErrWrongCode, byVisitor),
	refusedTo(member.ResetPassword, identity.ErrTooManyGuesses, byVisitor),
	refusedTo(member.LogIn, identity.ErrBadCredentials, byVisitor),
	refusedTo(member.LogIn, identity.ErrTooManyGuesses, byVisitor),
	refusedTo(member.LogIn, identity.ErrCodeRequired, func(b *bank.Bank) identity.Login {
		return identity.Login{User: store.ID(b.Actor.ID), Version: 1, Code: usedCode}
	}),
	refusedTo(member.LogIn, identity.ErrSuspended, func(b *bank.Bank) identity.Login {
		bob := b.Join("bob")
		bank.By(b, bank.Root, identity.SuspendUser, identity.Subject{Tenant: identity.VirtuOZ, User: bob})
		return identity.Login{User: bob, Version: 1}
	}),
	refusedTo(member.FinishLogin, identity.ErrAuthRequired, byVisitor),
	refusedTo(member.FinishLogin, identity.ErrTooManyGuesses, func(b *bank.Bank) identity.Answer { return challenged(b, b.Actor) }),
	refusedTo(member.FinishLogin, identity.ErrCodeRequired, func(b *bank.Bank) identity.Answer {
		answer := challenged(b, b.Actor)
		answer.Code = usedCode
		return answer
	}),
	refusedTo(member.Refresh, identity.ErrAuthRequired, byVisitor),
	refusedTo(member.Refresh, identity.ErrTokenReused, func(b *bank.Bank) identity.RefreshToken {
		fsmtest.Must(b.Machine, member.Refresh, refreshToken(b.Actor, 1))
		return refreshToken(b.Actor, 0)
	}),
	refusedTo(member.EndSession, identity.ErrNoSession, func(b *bank.Bank) identity.EndSession {
		defer b.Customer("bob")
		return identity.EndSession{Session: store.ID(b.Actor.Session)}
	}),
	refusedTo(member.EndSessions, identity.ErrAuthRequired, byVisitor),
	refusedTo(member.EnrolFactor, identity.ErrAuthRequired, byVisitor),
	refusedTo(member.EnrolFactor, identity.ErrTooManyGuesses, given(identity.NewFactor{Version: 1})),
	refusedTo(member.EnrolFactor, identity.ErrBadCredentials, given(identity.NewFactor{Version: 2})),
	refusedTo(member.EnrolFactor, identity.ErrFactorActive, given(identity.NewFactor{Version: 1})),
	refusedTo(member.ShowCode, identity.ErrTooManyGuesses, given(identity.Confirmation{Secret: "sealed"})),
	refusedTo(member.ShowCode, identity.ErrCodeRequired, given(identity.Confirmation{Secret: "sealed", Code: usedCode})),
	refusedTo(member.ShowCode, identity.ErrWrongCode, given(identity.Confirmation{Secret: "sealed", Recovery: []string{"again"}})),
	refusedTo(member.ShowCode, identity.ErrNoFactor, func(b *bank.Bank) identity.Confirmation {
		bank.By(b, b.LogIn(fsm.Actor{ID: string(b.Join("bob"))}), member.EnrolFactor, identity.NewFactor{Version: 1, Secret: "sealed"})
		b.Advance(10 * store.Minute)
		return identity.Confirmation{Secret: "sealed", Code: b.Code(), Recovery: []string{"late"}}
	}),
	refusedTo(member.DisableFactor, identity.ErrTooManyGuesses, given(identity.Delete{Version: 1})),
	refusedTo(member.DisableFactor, identity.ErrBadCredentials, given(identity.Delete{Version: 2})),
	refusedTo(member.DisableFactor, identity.ErrCodeRequired, given(identity.Delete{Version: 1, Code: usedCode})),
	refusedTo(member.DisableFactor, identity.ErrNoFactor, byVisitor),
}

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "member.", append(accessRefusals, orderRefusals...))
}
