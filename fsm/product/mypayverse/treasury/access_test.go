package treasury_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/store"
)

func TestAnAgreementEndsWithItsDayItsOwnerAndItsPause(t *testing.T) {
	f := bank.New(t, fsmtest.Options{}).NewFirm(false)
	admin := f.Actor
	olga, _ := f.Hires("olga", access.Owner)
	otto, ottos := f.Hires("otto", access.Owner)
	twoPeople(f)
	resume := f.Change(treasury.Paused, hotwallet.Settings{})
	pause := resume
	pause.Paused = true
	waits := func(who fsm.Actor, c treasury.Change) bool {
		return bank.By(f.Bank, who, treasury.Configure, c).Waiting
	}

	f.Equal(waits(otto, pause), false)
	f.Equal(waits(otto, resume), true)
	fsmtest.Must(f.Machine, access.RevokeAccess, ottos)
	f.Equal(waits(olga, resume), true)
	f.Advance(store.Day)
	f.Equal(waits(admin, resume), true)

	other := resume
	other.Fingerprint = "other"
	f.Equal(waits(admin, other), true)
	f.Equal(waits(olga, other), false)
	f.Equal(waits(olga, pause), false)
	f.Equal(waits(olga, resume), true)
	f.Equal(waits(admin, resume), false)
}

func TestARevokedKeyStillBindsItsMaker(t *testing.T) {
	f := bank.New(t, fsmtest.Options{}).NewFirm(true)
	twoPeople(f)
	made := fsmtest.Must(f.Machine, access.GrantAccess, f.NewKey(access.Payer))
	payout := bank.By(f.Bank, made.Key.Actor(), treasury.Pay, f.Order("500")).Transaction
	fsmtest.Must(f.Machine, access.RevokeAccess, access.Revocation{Customer: f.ID, Grant: made.Grant.ID})
	fsmtest.Rejects(f.Machine, treasury.Decide, treasury.Decision{Subject: treasury.Subject{ID: payout.ID}, Approve: true}, identity.ErrSecondPerson)
	f.As(made.Key.Actor())
	fsmtest.Rejects(f.Machine, treasury.Pay, f.Order("5"), identity.ErrInvalidKey)
}

func TestEveryRejectionOfAccessIsReached(t *testing.T) {
	key := func(f *firm) access.NewGrant { return f.NewKey(access.Viewer) }
	olga := func(f *firm) access.NewGrant {
		return access.NewGrant{Customer: f.ID, Role: access.Viewer, Email: "olga"}
	}
	owner := func(f *firm) access.Revocation {
		_, role := f.Hires("olga", access.Owner)
		return role
	}
	bank.CheckRefusals(t, "access.", slices.Concat(
		claimRefusals(),
		guarded(access.GrantAccess, access.ErrNoCustomer, access.Approver, key),
		guarded(access.RevokeAccess, access.ErrNoCustomer, access.Payer, owner),
		[]bank.Refusal{
			on(access.ReplaceKey, identity.ErrForbidden, func(*firm) identity.NewKey { return identity.NewKey{} }),
			on(access.ReplaceKey, identity.ErrKeyReplaced, func(f *firm) identity.NewKey {
				issued := fsmtest.Must(f.Machine, access.GrantAccess, f.NewKey(access.Payer)).Key
				f.EnterProduction()
				f.As(issued.Actor())
				own := identity.NewKey{Prefix: "mpv", Hash: "own"}
				fsmtest.Must(f.Machine, access.ReplaceKey, own)
				return own
			}),
			on(access.GrantAccess, access.ErrRole, func(f *firm) access.NewGrant { return f.NewKey(access.Owner) }),
			on(access.GrantAccess, identity.ErrNoUser, olga, func(f *firm) { f.Applies("olga") }),
			on(access.GrantAccess, access.ErrLastOwner, olga, func(f *firm) { owner(f) }),
			on(access.GrantAccess, access.ErrFull, key, func(f *firm) {
				for range access.MaxGrants {
					fsmtest.Must(f.Machine, access.GrantAccess, key(f))
				}
			}),
			on(access.RevokeAccess, access.ErrLastOwner, owner),
			on(access.RevokeAccess, access.ErrNoGrant, func(f *firm) access.Revocation { return access.Revocation{Customer: f.ID} }),
		},
	))
}

func claimRefusals() []bank.Refusal {
	after := func(want *fsm.Rejection, happen func(*firm, *identity.Answer)) bank.Refusal {
		return on(access.ClaimAccount, want, func(f *firm) identity.Recovery {
			f.As(bank.Applicant)
			answer := f.Applies("ann")
			happen(f, &answer)
			return identity.Recovery{Answer: answer, Hash: "$argon2id$new"}
		})
	}
	return []bank.Refusal{
		after(identity.ErrWrongCode, func(_ *firm, a *identity.Answer) { a.Nonce++ }),
		after(identity.ErrVerifiedAlready, func(f *firm, a *identity.Answer) { fsmtest.Must(f.Machine, identity.RedeemOTP, *a) }),
		after(identity.ErrSuspended, func(f *firm, a *identity.Answer) {
			bank.By(f.Bank, bank.Root, identity.SuspendUser, identity.Subject{Tenant: identity.MyPayVerse, User: a.User})
		}),
		after(identity.ErrTooManyGuesses, func(f *firm, _ *identity.Answer) {
			for range 10 {
				_ = bank.Submit(f.Bank, identity.RecordFailure, identity.Failure{})
			}
		}),
	}
}
