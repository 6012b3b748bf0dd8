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

// resetCode asks for one. Its nonce is 0 if none can be answered.
func resetCode(b *bank.Bank, user store.ID, from identity.Attempt) identity.Answer {
	bank.By(b, bank.Visitor, identity.RequestLetter, identity.Request{User: user, Kind: identity.PasswordCode, Attempt: from})
	answer := identity.Answer{User: user, Attempt: from}
	b.Read(func(v *store.View) {
		for _, open := range identity.Challenges(v, user, identity.PasswordCode, b.Clock) {
			answer.Nonce = open.Nonce
		}
	})
	return answer
}

func TestStrangersGetThirtyFiveGuessesAtMailedCodesADay(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann, stranger, guesses := b.Join("ann"), identity.Attempt{Account: store.Bytes16{1}, Source: store.Bytes16{2}}, 0
	b.As(bank.Visitor)
	for range 23 {
		b.Advance(store.Hour)
		code := resetCode(b, ann, stranger)
		for i := 0; i < 5 && code.Nonce != 0; i++ {
			fsmtest.Must(b.Machine, identity.RecordFailure, identity.Failure{User: ann, Attempt: stranger, Nonce: code.Nonce})
			guesses++
		}
	}
	b.Equal(guesses, 35)
	fsmtest.Rejects(b.Machine, identity.RequestLetter, identity.Request{User: ann, Kind: identity.EmailCode, Attempt: stranger}, identity.ErrTooManyGuesses)

	owner := identity.Attempt{Known: true, Visit: store.Bytes16{3}}
	fsmtest.Must(b.Machine, member.ResetPassword, identity.Recovery{Answer: resetCode(b, ann, owner), Hash: "new"})
	b.Advance(2*store.Hour + store.Minute)
	fsmtest.Must(b.Machine, member.ResetPassword, identity.Recovery{Answer: resetCode(b, ann, stranger), Hash: "newer"})
}

func TestASquattersSecondFactorEndsWithTheOwnersReset(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	owner := b.Customer("bob")
	b.Set("AEVION_REQUIRE_VERIFIED_EMAIL", "1")
	for _, who := range []fsm.Actor{owner, b.Customer("ann")} {
		bank.By(b, bank.Visitor, member.ResetPassword, identity.Recovery{Answer: resetCode(b, store.ID(who.ID), identity.Attempt{}), Hash: "new"})
		b.Equal(lives(b, who), false)
		b.Read(func(v *store.View) { b.Equal(member.Acting(v, who).MFA, who.ID == owner.ID) })
	}
}
