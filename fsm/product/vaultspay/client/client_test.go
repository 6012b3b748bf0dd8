package client_test

import (
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/store"
)

var visitor, node = fsm.Actor{Tenant: identity.VaultsPay}, fsm.Actor{Kind: fsm.Node, ID: "node-1"}

func newApp(t *testing.T) *bank.App { return bank.New(t, fsmtest.Options{}).NewApp() }

// logIn acts as a visitor from now on.
func logIn(a *bank.App, hash string) client.Token {
	a.As(visitor)
	token := client.Token{App: a.Tenant.Number, Key: store.ID(a.Server.ID), Hash: hash}
	fsmtest.Must(a.Machine, client.LogIn, client.Login{Token: token})
	return token
}

func TestTwentyRefreshTokensLiveFiveDays(t *testing.T) {
	a := newApp(t)
	oldest, second := logIn(a, "oldest"), logIn(a, "second")
	for i := range 19 {
		logIn(a, fmt.Sprint(i))
	}
	fsmtest.Rejects(a.Machine, client.Refresh, oldest, client.ErrBadToken)
	a.Advance(5*store.Day - store.Minute)
	a.Equal(fsmtest.Must(a.Machine, client.Refresh, second).Actor, a.Server)
	a.Advance(store.Minute)
	fsmtest.Rejects(a.Machine, client.Refresh, second, client.ErrBadToken)
}

func TestANonceIsTakenForAnHour(t *testing.T) {
	a := newApp(t)
	fsmtest.Must(a.Machine, client.ClaimNonce, client.Nonce{})
	a.Advance(59 * store.Minute)
	fsmtest.Must(a.Machine, client.ClaimNonce, client.Nonce{Name: store.Bytes16{1}})
	a.Reopen(true)
	fsmtest.Rejects(a.Machine, client.ClaimNonce, client.Nonce{}, client.ErrReplayed)
	a.Advance(2 * store.Minute)
	fsmtest.Must(a.Machine, client.ClaimNonce, client.Nonce{})
}

func TestTheFirstOfferWinsAndAFormerPairServesForADay(t *testing.T) {
	a := newApp(t)
	one, two := client.KeyPair{Public: "1", Private: "sealed"}, client.KeyPair{Public: "2", Private: "sealed"}
	bank.By(a.Bank, node, client.UseKeyPair, one)
	a.Equal(bank.By(a.Bank, node, client.UseKeyPair, two), client.KeyPair{Public: "1"})
	fsmtest.Must(a.Machine, client.UseKeyPair, two)
	a.Read(func(v *store.View) {
		a.Equal(client.KeyPairs(v, a.Clock.Add(store.Day-store.Minute)), []client.KeyPair{two, one})
		a.Equal(client.KeyPairs(v, a.Clock.Add(store.Day+store.Minute)), []client.KeyPair{two})
	})
}

func TestOnlyOtherSecretsBringADeletedFirstCredentialBack(t *testing.T) {
	a := newApp(t)
	fsmtest.Must(a.Machine, client.DeleteCredential, client.Deletion{Number: 1})
	same := bank.By(a.Bank, node, client.FoundApp, client.NewApp{Credential: identity.NewKey{Hash: a.Server.Session}})
	a.Equal(same.Credential.Key.RevokedAt != 0, true)
	a.Set("VAULTSPAY_APP_ID", "5")
	other := bank.By(a.Bank, node, client.FoundApp, client.NewApp{Credential: identity.NewKey{Hash: "other"}})
	a.Tenant.Number, a.Server = 5, other.Credential.Key.Actor()
	a.Equal(other.App, client.App{Tenant: a.Tenant, User: a.Own})
	logIn(a, "token")
}

func refusal[In, Out any](c fsm.Command[In, Out], r *fsm.Rejection, prepare func(*bank.App) In) bank.Refusal {
	return bank.On(c.Name, r.Code, func(b *bank.Bank) error { return bank.Submit(b, c, prepare(b.NewApp())) })
}

func just[In any](in In) func(*bank.App) In { return func(*bank.App) In { return in } }

func asReader[In any](a *bank.App) (in In) {
	made := fsmtest.Must(a.Machine, client.CreateCredential, identity.NewKey{Hash: "h", Scopes: []string{"read"}})
	a.As(made.Key.Actor())
	return in
}

func full(a *bank.App) (k identity.NewKey) {
	for bank.Submit(a.Bank, client.CreateCredential, k) == nil {
	}
	return k
}

func ofAnother(a *bank.App) client.Token {
	token := logIn(a, "token")
	token.App++
	return token
}

func ofSuspended(a *bank.App) client.Token {
	token := logIn(a.NewApp(), "token")
	bank.By(a.Bank, a.Server, client.ChangeApp, client.AppChange{Number: token.App, Suspend: true})
	return token
}

// replacing acts as a visitor from now on.
func replacing(a *bank.App, credential fsm.Actor) client.Replacement {
	a.As(visitor)
	return client.Replacement{App: a.Tenant.Number, Key: store.ID(credential.ID), Hash: "own"}
}

func ofPartner(a *bank.App) client.Reset {
	defer a.As(a.Server)
	return client.Reset{Number: a.NewApp().Tenant.Number}
}

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "client.", []bank.Refusal{
		bank.AwaitingStaff(client.CreateCredential, func(*bank.App) identity.NewKey { return identity.NewKey{Scopes: []string{"reveal"}} }),
		bank.AwaitingStaff(client.CreateApp, func(*bank.App) client.NewApp {
			return client.NewApp{Credential: identity.NewKey{Scopes: []string{"transfer"}}}
		}),
		bank.AwaitingStaff(client.ResetApp, ofPartner),
		refusal(client.ResetApp, identity.ErrScopeMissing, asReader),
		refusal(client.ResetApp, identity.ErrNoPartner, just(client.Reset{Number: 999})),
		refusal(client.ResetApp, client.ErrFirstApp, func(a *bank.App) client.Reset { return client.Reset{Number: a.Tenant.Number} }),
		refusal(client.LogIn, identity.ErrMustReplace, func(a *bank.App) client.Login {
			second := replacing(a, a.Second)
			a.EnterProduction()
			return client.Login{Token: client.Token{App: second.App, Key: second.Key, Hash: "token"}}
		}),
		refusal(client.ReplaceCredential, identity.ErrBadCredentials, func(a *bank.App) client.Replacement { return replacing(a, visitor) }),
		refusal(client.ReplaceCredential, client.ErrFirstApp, func(a *bank.App) client.Replacement { return replacing(a, a.Server) }),
		refusal(client.ReplaceCredential, client.ErrOtherApp, func(a *bank.App) client.Replacement { return replacing(a, a.NewApp().Server) }),
		refusal(client.ReplaceCredential, client.ErrAppSuspended, func(a *bank.App) client.Replacement {
			token := ofSuspended(a)
			return client.Replacement{App: token.App, Key: token.Key}
		}),
		refusal(client.ReplaceCredential, identity.ErrKeyReplaced, func(a *bank.App) client.Replacement {
			second := replacing(a, a.Second)
			a.EnterProduction()
			fsmtest.Must(a.Machine, client.ReplaceCredential, second)
			return second
		}),
		refusal(client.ReplaceCredential, identity.ErrTooManyGuesses, func(a *bank.App) client.Replacement {
			second := replacing(a, a.Second)
			second.Attempt = identity.Attempt{Account: store.Bytes16{1}, Source: store.Bytes16{2}, Visit: store.Bytes16{3}}
			for range 20 {
				_ = bank.Submit(a.Bank, identity.RecordFailure, identity.Failure{Attempt: second.Attempt})
			}
			return second
		}),
		refusal(client.FoundApp, fsm.ErrNotPermitted, just(client.NewApp{})),
		refusal(client.FoundApp, identity.ErrTooManyKeys, func(a *bank.App) client.NewApp {
			a.As(a.Second)
			fsmtest.Must(a.Machine, client.DeleteCredential, client.Deletion{Number: 1})
			defer a.As(node)
			return client.NewApp{Credential: full(a)}
		}),
		refusal(client.CreateApp, identity.ErrScopeMissing, asReader),
		refusal(client.ChangeApp, identity.ErrScopeMissing, asReader),
		refusal(client.UseKeyPair, identity.ErrScopeMissing, asReader),
		refusal(client.CreateCredential, identity.ErrScopeMissing, asReader),
		refusal(client.DeleteCredential, identity.ErrScopeMissing, asReader),
		refusal(client.ChangeApp, identity.ErrNoPartner, func(a *bank.App) client.AppChange {
			defer a.As(a.Server)
			return client.AppChange{Number: a.NewPartner().Tenant.Number}
		}),
		refusal(client.ChangeApp, client.ErrFirstApp, just(client.AppChange{Number: 17, Suspend: true})),
		refusal(client.CreateCredential, identity.ErrTooManyKeys, full),
		refusal(client.DeleteCredential, identity.ErrNoKey, func(a *bank.App) client.Deletion {
			a.NewApp()
			return client.Deletion{Number: 2}
		}),
		refusal(client.DeleteCredential, client.ErrLastAdmin, func(a *bank.App) client.Deletion {
			fsmtest.Must(a.Machine, client.CreateCredential, identity.NewKey{Scopes: []string{"admin"}, ExpiresAt: 1})
			fsmtest.Must(a.Machine, client.DeleteCredential, client.Deletion{Number: 2})
			return client.Deletion{Number: 1}
		}),
		refusal(client.LogIn, identity.ErrTooManyGuesses, func(a *bank.App) client.Login {
			in := client.Login{Token: logIn(a, "token"), Attempt: identity.Attempt{Known: true}}
			for range 10 {
				fsmtest.Must(a.Machine, identity.RecordFailure, identity.Failure{Attempt: in.Attempt})
			}
			return in
		}),
		refusal(client.LogIn, identity.ErrBadCredentials, func(a *bank.App) client.Login {
			p := a.NewPartner() // of another platform
			return client.Login{Token: client.Token{App: p.Tenant.Number, Key: store.ID(p.Server.ID)}}
		}),
		refusal(client.LogIn, client.ErrOtherApp, func(a *bank.App) client.Login { return client.Login{Token: ofAnother(a)} }),
		refusal(client.LogIn, client.ErrAppSuspended, func(a *bank.App) client.Login { return client.Login{Token: ofSuspended(a)} }),
		refusal(client.Refresh, client.ErrBadToken, just(client.Token{})),
		refusal(client.Refresh, client.ErrOtherApp, ofAnother),
		refusal(client.Refresh, client.ErrAppSuspended, ofSuspended),
		refusal(client.ClaimNonce, client.ErrReplayed, func(a *bank.App) (n client.Nonce) {
			fsmtest.Must(a.Machine, client.ClaimNonce, n)
			return n
		}),
	})
}
