package member_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

func refreshToken(who fsm.Actor, refreshes uint64) identity.RefreshToken {
	return identity.RefreshToken{Session: store.ID(who.Session), Refreshes: refreshes}
}

func lives(b *bank.Bank, who fsm.Actor) (live bool) {
	b.Read(func(v *store.View) { live = identity.AuthorizeAt(v, who, b.Clock) == nil })
	return live
}

func lastMail(b *bank.Bank) (m outbox.Mail) {
	b.Read(func(v *store.View) { m = outbox.MailAt(v, outbox.Mails(v)-1) })
	return m
}

func TestASecondTabRefreshesForTenSeconds(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := b.Customer("ann")
	phone := b.LogIn(ann)
	b.As(bank.Visitor)
	first := fsmtest.Must(b.Machine, member.Refresh, refreshToken(ann, 0))
	b.Advance(9 * store.Second)
	b.Equal(fsmtest.Must(b.Machine, member.Refresh, refreshToken(ann, 0)).Session, first.Session)
	b.Advance(2 * store.Second)
	fsmtest.Rejects(b.Machine, member.Refresh, refreshToken(ann, 0), identity.ErrTokenReused)
	b.Equal([]any{lives(b, ann), lives(b, phone), lastMail(b).Kind}, []any{false, true, "session.revoked"})

	restored := fsmtest.Must(b.Machine, member.Refresh, refreshToken(phone, 7)) // newer than a backup
	b.Equal(restored.Session.Refreshes, uint64(8))
}

func TestSessionsRunOut(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	for _, c := range []struct {
		who   fsm.Actor
		idle  int64
		terms uint64
	}{{b.Staff("sam", rbac.Support), 30 * store.Minute, 24}, {b.Customer("ann"), store.Day, 30}} {
		busy, idle := b.LogIn(c.who), b.LogIn(c.who)
		for i := range c.terms {
			b.Advance(c.idle - store.Minute)
			bank.By(b, bank.Visitor, member.Refresh, refreshToken(busy, i))
			b.Equal(lives(b, idle), i == 0)
		}
		b.Advance(c.idle - store.Minute)
		b.As(bank.Visitor)
		fsmtest.Rejects(b.Machine, member.Refresh, refreshToken(busy, c.terms), identity.ErrAuthRequired)
		b.As(busy)
		fsmtest.Rejects(b.Machine, member.EndSessions, fsm.Nothing{}, identity.ErrAuthRequired)
		b.Equal(bank.By(b, b.LogIn(c.who), member.EndSessions, fsm.Nothing{}).Count, int64(1))
	}
}

// challenged is the right answer to the challenge of a new login.
func challenged(b *bank.Bank, who fsm.Actor) identity.Answer {
	b.As(bank.Visitor)
	in := fsmtest.Must(b.Machine, member.LogIn, identity.Login{User: store.ID(who.ID), Version: 1})
	return identity.Answer{User: store.ID(who.ID), Nonce: in.Nonce, Code: b.Code()}
}

func TestAChallengeIsAnsweredOnceAndInTime(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := b.Customer("ann")
	first, late := challenged(b, ann), challenged(b, ann)
	b.Advance(4 * store.Minute)
	fsmtest.Must(b.Machine, member.FinishLogin, first)
	first.Code = b.Code()
	fsmtest.Rejects(b.Machine, member.FinishLogin, first, identity.ErrAuthRequired)
	b.Advance(store.Minute)
	fsmtest.Rejects(b.Machine, member.FinishLogin, late, identity.ErrAuthRequired)

	stolen := challenged(b, ann)
	bank.By(b, ann, identity.SetPassword, identity.ChangePassword{Version: 1, Hash: "new"})
	fsmtest.Rejects(b.Machine, member.FinishLogin, stolen, identity.ErrAuthRequired)
}

func TestAMailedCodeHoldsForHalfAnHourAndFourMisses(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := store.ID(b.Customer("ann").ID)
	b.As(bank.Visitor)
	for i, c := range []struct {
		misses, minutes int64
		holds           bool
	}{{4, 29, true}, {5, 0, false}, {0, 30, false}} {
		from := identity.Attempt{Known: true, Visit: store.Bytes16{1, byte(i)}}
		fsmtest.Must(b.Machine, identity.RequestLetter, identity.Request{User: ann, Kind: identity.PasswordCode, Attempt: from})
		mail := lastMail(b)
		answer := identity.Answer{User: ann, Nonce: mail.Number(identity.NonceFact)}
		fsmtest.Rejects(b.Machine, member.ConfirmEmail, answer, identity.ErrWrongCode)
		for range c.misses {
			fsmtest.Must(b.Machine, identity.RecordFailure, identity.Failure{User: ann, Attempt: from, Nonce: answer.Nonce})
		}
		b.Advance(c.minutes * store.Minute)
		b.Equal(bank.Submit(b, member.ResetPassword, identity.Recovery{Answer: answer, Hash: "new"}) == nil, c.holds)
	}
	b.Read(func(v *store.View) { b.Equal(member.Acting(v, fsm.Actor{ID: string(ann)}).MFA, true) })
}

func TestAnOperatorLetsAnAdministratorIn(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	eve := b.Staff("eve", rbac.Admin)
	her := identity.Subject{Tenant: identity.VirtuOZ, User: store.ID(eve.ID)}
	b.Advance(30 * store.Minute)
	b.Equal(lives(b, eve), false) // opened by a customer, but now that of staff

	eve = b.LogIn(eve)
	bank.By(b, bank.Root, identity.ResetFactor, her)
	in := bank.By(b, bank.Visitor, member.LogIn, identity.Login{User: her.User, Version: 1})
	b.Equal([]any{lives(b, eve), in.Member.Role, in.Member.MFA, in.Member.BarredUntil > b.Clock}, []any{false, rbac.Admin, false, true})
	b.Equal(bank.By(b, bank.Root, identity.GrantRole, identity.RoleChange{Subject: her, Role: rbac.Support}).Roles, []string{rbac.Support})
}
