package identity_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/store"
)

func newBank(t *testing.T) *bank.Bank { return bank.New(t, fsmtest.Options{}) }

// login opens another session of the acting user and acts with it.
func login(b *bank.Bank) fsm.Actor {
	b.Helper()
	who := b.Actor
	b.As(fsm.Actor{Tenant: who.Tenant, From: "198.51.100.7 another"})
	in := fsmtest.Must(b.Machine, identity.StartSession, identity.Login{User: store.ID(who.ID), Version: credential(b, who).Version})
	who.Session, who.From = string(in.Session), "198.51.100.7 another"
	b.As(who)
	return who
}

func credential(b *bank.Bank, who fsm.Actor) (c identity.Credential) {
	b.Read(func(v *store.View) {
		u, _ := identity.Get(v, who.Tenant, store.ID(who.ID))
		c, _ = identity.CredentialOf(v, u)
	})
	return c
}

func user(b *bank.Bank, id string) (u identity.User) {
	b.Read(func(v *store.View) { u, _ = identity.Get(v, identity.AEVION, store.ID(id)) })
	return u
}

// holds tells whether an actor may still do something.
func holds(b *bank.Bank, who fsm.Actor) bool {
	b.Helper()
	before := b.Actor
	b.As(who)
	_, refused := fsm.AsRejection(bank.Submit(b, identity.RenameUser, identity.Rename{Name: "still here"}))
	b.As(before)
	var seen error
	b.Read(func(v *store.View) { seen = identity.Authorize(v, who) })
	if refused == (seen == nil) {
		b.Fatalf("a write is refused %v, a read %v", refused, seen)
	}
	return !refused
}

func actions(b *bank.Bank, trail identity.Trail, id string) (list []string) {
	b.Read(func(v *store.View) {
		for _, row := range identity.AuditOf(v, identity.AEVION, trail, store.ID(id), 0) {
			list = append(list, row.Action)
		}
	})
	return list
}

func TestEveryRejectionOfIdentityIsReached(t *testing.T) {
	nobody := func(ask func(*bank.Bank) error) func(*bank.Bank) error {
		return func(b *bank.Bank) error { b.As(fsm.Actor{Tenant: identity.AEVION, ID: "usr_1"}); return ask(b) }
	}
	ann := func(ask func(*bank.Bank) error) func(*bank.Bank) error {
		return func(b *bank.Bank) error { b.Register("ann@example.org"); return ask(b) }
	}
	byOperator := func(ask func(*bank.Bank, identity.Subject) error) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			ann := subject(b.Register("ann@example.org"))
			b.As(operator)
			return ask(b, ann)
		}
	}
	cases := slices.Concat(keyRefusals(), factorRefusals(), letterRefusals(), guessRefusals(), judgeRefusals(), otpRefusals())
	for _, command := range []fsm.Command[identity.Subject, identity.Standing]{identity.VerifyEmail, identity.SuspendUser, identity.ResumeUser, identity.ResetFactor, identity.OfferReset} {
		cases = append(cases, bank.On(command.Name, "not_permitted", ann(func(b *bank.Bank) error {
			return bank.Submit(b, command, subject(b.Actor))
		})), bank.On(command.Name, "user_not_found", byOperator(func(b *bank.Bank, ann identity.Subject) error {
			return bank.Submit(b, command, identity.Subject{Tenant: ann.Tenant, User: "usr_0"})
		})))
	}
	cases = slices.Concat(cases, partnerRefusals(), partnerKeyRefusals(), linkedRefusals(), invitationRefusals())
	bank.CheckRefusals(t, "identity.", append(cases, []bank.Refusal{
		bank.On("identity.create_tenant/1", "not_permitted", ann(func(b *bank.Bank) error {
			return bank.Submit(b, identity.CreateTenant, identity.NewTenant{ID: "shop"})
		})),
		bank.On("identity.create_tenant/1", "tenant_exists", func(b *bank.Bank) error {
			b.As(fsm.Actor{Kind: fsm.Operator})
			return bank.Submit(b, identity.CreateTenant, identity.NewTenant{ID: identity.AEVION})
		}),
		bank.On("identity.grant_role/1", "not_permitted", ann(func(b *bank.Bank) error {
			return bank.Submit(b, identity.GrantRole, identity.RoleChange{Subject: subject(b.Actor), Role: identity.Auditor})
		})),
		bank.On("identity.grant_role/1", "user_not_found", byOperator(func(b *bank.Bank, ann identity.Subject) error {
			ann.Tenant = identity.VirtuOZ
			return bank.Submit(b, identity.GrantRole, identity.RoleChange{Subject: ann, Role: identity.Auditor})
		})),
		bank.On("identity.grant_role/1", "unknown_role", byOperator(func(b *bank.Bank, ann identity.Subject) error {
			return bank.Submit(b, identity.GrantRole, identity.RoleChange{Subject: ann, Role: "root"})
		})),
		bank.On("identity.revoke_role/1", "not_permitted", ann(func(b *bank.Bank) error {
			return bank.Submit(b, identity.RevokeRole, identity.RoleChange{Subject: subject(b.Actor), Role: identity.Auditor})
		})),
		bank.On("identity.revoke_role/1", "user_not_found", byOperator(func(b *bank.Bank, _ identity.Subject) error {
			return bank.Submit(b, identity.RevokeRole, identity.RoleChange{Role: identity.Auditor})
		})),
		bank.On("identity.revoke_role/1", "role_not_granted", byOperator(func(b *bank.Bank, ann identity.Subject) error {
			return bank.Submit(b, identity.RevokeRole, identity.RoleChange{Subject: ann, Role: identity.Auditor})
		})),
		bank.On("identity.create_key/1", "forbidden", nobody(func(b *bank.Bank) error {
			return bank.Submit(b, identity.CreateKey, identity.NewKey{Prefix: "mk"})
		})),
		bank.On("identity.create_key/1", "scope_missing", ann(func(b *bank.Bank) error {
			b.As(makeKey(b, "read"))
			return bank.Submit(b, identity.CreateKey, identity.NewKey{Prefix: "mk", Scopes: []string{"charge"}})
		})),
		bank.On("identity.create_key/1", "too_many_api_keys", ann(func(b *bank.Bank) error {
			for range identity.MaxKeys {
				makeKey(b, "read")
			}
			return bank.Submit(b, identity.CreateKey, identity.NewKey{Prefix: "mk"})
		})),
		bank.On("identity.revoke_key/1", "forbidden", nobody(func(b *bank.Bank) error {
			return bank.Submit(b, identity.RevokeKey, identity.EndKey{})
		})),
		bank.On("identity.revoke_key/1", "api_key_not_found", ann(func(b *bank.Bank) error {
			return bank.Submit(b, identity.RevokeKey, identity.EndKey{ID: "mk_0"})
		})),
		bank.On("identity.start_session/1", "account_suspended", byOperator(func(b *bank.Bank, ann identity.Subject) error {
			fsmtest.Must(b.Machine, identity.SuspendUser, ann)
			b.As(fsm.Actor{Tenant: ann.Tenant})
			return bank.Submit(b, identity.StartSession, identity.Login{User: ann.User, Version: 1})
		})),
		bank.On("identity.register/1", "email_already_exists", ann(func(b *bank.Bank) error {
			return bank.Submit(b, identity.RegisterUser, identity.Register{Email: "ann@example.org"})
		})),
		bank.On("identity.start_session/1", "invalid_credentials", nobody(func(b *bank.Bank) error {
			return bank.Submit(b, identity.StartSession, identity.Login{User: "usr_1", Version: 1})
		})),
		bank.On("identity.rename/1", "auth_required", nobody(func(b *bank.Bank) error {
			return bank.Submit(b, identity.RenameUser, identity.Rename{})
		})),
		bank.On("identity.set_password/1", "auth_required", nobody(func(b *bank.Bank) error {
			return bank.Submit(b, identity.SetPassword, identity.ChangePassword{})
		})),
		bank.On("identity.set_password/1", "invalid_credentials", ann(func(b *bank.Bank) error {
			return bank.Submit(b, identity.SetPassword, identity.ChangePassword{Version: 2})
		})),
		bank.On("identity.revoke_session/1", "session_not_found", ann(func(b *bank.Bank) error {
			return bank.Submit(b, identity.RevokeSession, identity.EndSession{Session: "ses_0"})
		})),
		bank.On("identity.revoke_others/1", "auth_required", nobody(func(b *bank.Bank) error {
			return bank.Submit(b, identity.RevokeOthers, fsm.Nothing{})
		})),
		bank.On("identity.delete_account/1", "auth_required", nobody(func(b *bank.Bank) error {
			return bank.Submit(b, identity.DeleteAccount, identity.Delete{Version: 1})
		})),
		bank.On("identity.delete_account/1", "invalid_credentials", ann(func(b *bank.Bank) error {
			return bank.Submit(b, identity.DeleteAccount, identity.Delete{Version: 9})
		})),
	}...))
}

func TestNobodyRegistersOutsideATenant(t *testing.T) {
	b := newBank(t)
	b.As(operator)
	fsmtest.Rejects(b.Machine, identity.RegisterUser, identity.Register{Email: "ann@example.org"}, identity.ErrAuthRequired)
}

func TestOneIdentityPerEmail(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	for _, email := range []string{"ann@example.org"} {
		fsmtest.Rejects(b.Machine, identity.RegisterUser, identity.Register{Email: email}, identity.ErrEmailTaken)
		b.Read(func(v *store.View) {
			u, ok := identity.ByEmail(v, identity.AEVION, email)
			b.Equal([]any{ok, u.ID}, []any{true, store.ID(ann.ID)})
		})
	}
	u := user(b, ann.ID)
	b.Equal([]any{u.Email, u.Tenant, u.VerifiedAt, u.DeletedAt}, []any{"ann@example.org", identity.AEVION, store.Time(0), store.Time(0)})
	b.Read(func(v *store.View) {
		for _, email := range []string{"", "nobody@example.org", "ann@example.org\x00", "\x00"} {
			_, ok := identity.ByEmail(v, identity.AEVION, email)
			b.Equal(ok, false)
		}
		b.Equal(identity.Count(v), int64(1))
	})
	b.Equal(actions(b, identity.AuthTrail, ann.ID), []string{"register"})
}

func TestASessionOpensOnlyForTheCredentialTheDoorSaw(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	start := identity.Login{User: store.ID(ann.ID), Version: 1}
	for name, c := range map[string]identity.Login{
		"another version": {User: start.User, Version: 2},
		"no version":      {User: start.User},
		"another user":    {User: "usr_0", Version: 1},
	} {
		t.Run(name, func(t *testing.T) { fsmtest.Rejects(b.Machine, identity.StartSession, c, identity.ErrBadCredentials) })
	}
	fsmtest.Must(b.Machine, identity.StartSession, start)
	fsmtest.Must(b.Machine, identity.SetPassword, identity.ChangePassword{Version: 1, Hash: "new"})
	fsmtest.Rejects(b.Machine, identity.StartSession, start, identity.ErrBadCredentials) // changed since the door looked
	fsmtest.Rejects(b.Machine, identity.SetPassword, identity.ChangePassword{Version: 1, Hash: "newer"}, identity.ErrBadCredentials)
	start.Version = 2
	fsmtest.Must(b.Machine, identity.StartSession, start)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 2})
	b.As(fsm.Actor{Tenant: identity.AEVION})
	fsmtest.Rejects(b.Machine, identity.StartSession, start, identity.ErrBadCredentials)
	b.Equal(actions(b, identity.AuthTrail, ann.ID), []string{"account.delete", "login", "password.change", "login", "register"})
}

func TestAPasswordChangeEndsAllOtherSessions(t *testing.T) {
	b := newBank(t)
	first := b.Register("ann@example.org")
	second := login(b)
	bob := b.Register("bob@example.org")
	b.As(second)
	fsmtest.Must(b.Machine, identity.SetPassword, identity.ChangePassword{Version: 1, Hash: "new"})
	b.Equal([]bool{holds(b, first), holds(b, second), holds(b, bob)}, []bool{false, true, true})
	c := credential(b, first)
	b.Equal([]any{c.Hash, c.Version}, []any{"new", uint64(2)})
}

func TestFailuresStandOnTheTrailOfTheUserTheyAimedAt(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	b.As(fsm.Actor{Tenant: identity.AEVION, From: "203.0.113.9 guesser"})
	fsmtest.Must(b.Machine, identity.RecordFailure, identity.Failure{User: store.ID(ann.ID), Action: "login.failed"})
	fsmtest.Must(b.Machine, identity.RecordFailure, identity.Failure{User: "usr_0", Action: "login.failed"}) // nobody's
	b.Read(func(v *store.View) {
		b.Equal(identity.AuditCount(v, identity.AEVION, identity.AuthTrail, "usr_0"), uint64(0))
		for _, row := range identity.AuditOf(v, identity.AEVION, identity.AuthTrail, store.ID(ann.ID), 0) {
			b.Equal([]any{row.Action, row.From, row.Actor}, []any{"login.failed", "203.0.113.9 guesser", store.ID("")})
			break
		}
	})
	b.As(ann)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.As(fsm.Actor{Tenant: identity.AEVION})
	fsmtest.Must(b.Machine, identity.RecordFailure, identity.Failure{User: store.ID(ann.ID), Action: "login.failed"})
	b.Equal(actions(b, identity.AuthTrail, ann.ID)[0], "account.delete")
}

func TestADeletedAccountIsGoneButItsTraceStays(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	second := login(b)
	fsmtest.Must(b.Machine, identity.RenameUser, identity.Rename{Name: "Ann"})
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.Equal(credential(b, ann), identity.Credential{})
	u := user(b, ann.ID)
	b.Equal([]any{u.Email, u.Name, u.DeletedAt > 0, u.CreatedAt > 0}, []any{"", "", true, true})
	b.Equal([]bool{holds(b, ann), holds(b, second)}, []bool{false, false})
	b.Read(func(v *store.View) {
		_, active := identity.Active(v, identity.AEVION, store.ID(ann.ID))
		_, found := identity.ByEmail(v, identity.AEVION, "ann@example.org")
		b.Equal([]bool{active, found}, []bool{false, false})
		b.Equal(identity.Count(v), int64(0))
	})
	b.Equal(actions(b, identity.AuthTrail, ann.ID), []string{"account.delete", "profile.update", "login", "register"})
	b.As(second)
	fsmtest.Rejects(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1}, identity.ErrAuthRequired)
	again := b.Register("ann@example.org")
	b.Equal(again.ID != ann.ID, true)
	b.Equal(actions(b, identity.AuthTrail, again.ID), []string{"register"})
}
