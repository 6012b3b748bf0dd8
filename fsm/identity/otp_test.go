package identity_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/store"
)

func TestOTPsComeOneAMinuteAndFiveAnHour(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.As(bank.Applicant)
	first := b.Applies("ann")
	again := identity.Request{User: first.User, Kind: identity.EmailCode, Attempt: identity.Attempt{Source: store.Bytes16{1}}}
	for range 5 {
		fsmtest.Must(b.Machine, identity.RequestOTP, again)
		b.Advance(50 * store.Second)
		fsmtest.Rejects(b.Machine, identity.RequestOTP, again, identity.ErrTooManyGuesses)
		b.Advance(10 * store.Second)
	}
	fsmtest.Rejects(b.Machine, identity.RedeemOTP, first, identity.ErrWrongCode)
	b.Advance(9 * store.Minute)
	fsmtest.Rejects(b.Machine, identity.RedeemOTP, b.OTP(first.User, identity.EmailCode), identity.ErrWrongCode)
	fsmtest.Rejects(b.Machine, identity.RequestOTP, again, identity.ErrTooManyGuesses)
	b.Advance(46 * store.Minute)
	fsmtest.Must(b.Machine, identity.RequestOTP, again)
	b.Advance(9 * store.Minute)
	fsmtest.Must(b.Machine, identity.RedeemOTP, b.OTP(first.User, identity.EmailCode))
}

// ofApplicant makes the refusal of an input, after something has happened to who has just registered.
func ofApplicant[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection, input func(identity.Answer) In, before ...func(*bank.Bank, *identity.Answer)) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error {
		b.As(bank.Applicant)
		a := b.Applies("ann")
		for _, happen := range before {
			happen(b, &a)
		}
		return bank.Submit(b, c, input(a))
	})
}

func otpRefusals() []bank.Refusal {
	answer := func(a identity.Answer) identity.Answer { return a }
	login := func(a identity.Answer) identity.Login { return identity.Login{User: a.User, Version: 1} }
	recovery := func(a identity.Answer) identity.Recovery { return identity.Recovery{Answer: a} }
	unknown := func(_ *bank.Bank, a *identity.Answer) { a.User = "usr_0" }
	guessed := func(b *bank.Bank, _ *identity.Answer) {
		for range 10 {
			_ = bank.Submit(b, identity.RecordFailure, identity.Failure{})
		}
	}
	suspended := func(b *bank.Bank, a *identity.Answer) {
		bank.By(b, bank.Root, identity.SuspendUser, identity.Subject{Tenant: identity.MyPayVerse, User: a.User})
	}
	withFactor := func(b *bank.Bank, a *identity.Answer) {
		a.User = store.ID(b.Customer("bob").ID)
		b.As(bank.Visitor)
	}
	return []bank.Refusal{
		ofApplicant(identity.Apply, identity.ErrEmailTaken, func(identity.Answer) identity.Application {
			return identity.Application{Register: identity.Register{Email: "ann"}}
		}),
		ofApplicant(identity.RequestOTP, identity.ErrTooManyGuesses, func(identity.Answer) identity.Request { return identity.Request{} }, guessed),
		ofApplicant(identity.RedeemOTP, identity.ErrVerifiedAlready, answer, func(b *bank.Bank, a *identity.Answer) { fsmtest.Must(b.Machine, identity.RedeemOTP, *a) }),
		ofApplicant(identity.RedeemOTP, identity.ErrTooManyGuesses, answer, guessed),
		ofApplicant(identity.RedeemOTP, identity.ErrWrongCode, answer, unknown),
		ofApplicant(identity.RedeemOTP, identity.ErrSuspended, answer, suspended),
		ofApplicant(identity.StartVerified, identity.ErrUnverified, login),
		ofApplicant(identity.StartVerified, identity.ErrTooManyGuesses, login, guessed),
		ofApplicant(identity.StartVerified, identity.ErrBadCredentials, login, unknown),
		ofApplicant(identity.StartVerified, identity.ErrCodeRequired, login, withFactor),
		ofApplicant(identity.StartVerified, identity.ErrSuspended, login, suspended),
		ofApplicant(identity.ResetByOTP, identity.ErrWrongCode, recovery),
		ofApplicant(identity.ResetByOTP, identity.ErrTooManyGuesses, recovery, guessed),
	}
}
