package contract

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/apitest"
	"coffer/http/api/auth"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/node"
)

// door is how tests get into a surface whose callers are not users as AEVION has them.
type door struct {
	// account is that of the function below. It knows "stranger", and "foreign-stranger" of
	// another tenant.
	account func(t testing.TB, n *node.Node, name string) apitest.User
	// walk tries every protected route without good credentials.
	walk func(r *apiRoad, e *endpoint)
	// renew makes the body of a success fit for another node; nil if all are.
	renew func(r *apiRoad, e *endpoint, body string) string
}

// doors are by surface.
var doors map[string]door

func init() {
	doors = map[string]door{
		"qash": {qashAccount, walkQashCredentials, renewQuote}, "vaultspay": {appAccount, walkAppCredentials, nil},
		virtuoz: {memberAccount, walkMemberCredentials, renewMemberBody}, mypayverse: {personAccount, walkPersonCredentials, nil},
		"ledger": {ledgerAccount, walkLedgerCredentials, nil},
	}
}

// credentialOf is all that proves who sends a request.
func credentialOf(h http.Header) string {
	return h.Get("Authorization") + h.Get("X-Api-Secret") + h.Get("X-Admin-Token")
}

// account signs a user of a surface up for its scripts, which name them with as=.
// Their credentials are tokens of package auth. The variable $ann is then the id of
// ann, others begin with her name. An operator has suspended whoever is called so.
func account(t testing.TB, n *node.Node, surface, name string) apitest.User {
	t.Helper()
	if own, ok := doors[surface]; ok {
		return own.account(t, n, name)
	}
	all := declaredSurfaces()
	at := slices.IndexFunc(all, func(s api.Surface) bool { return s.Name == surface })
	if at < 0 {
		t.Fatalf("there is no surface %s", surface)
	}
	who := signUpIn(t, n, all[at].Tenant, name)
	if name == "auditor" {
		operate(t, n, identity.GrantRole, identity.RoleChange{Subject: subject(who), Role: identity.Auditor})
	}
	if name == "suspended" {
		operate(t, n, identity.SuspendUser, subject(who))
	}
	return who.inScripts(name)
}

func (who apiUser) inScripts(name string) apitest.User {
	return apitest.User{
		Header: http.Header{"Authorization": {"Bearer " + who.token}},
		Vars:   map[string]string{name: who.id, name + "Token": who.token, name + "Session": who.session},
	}
}

// apiPassword is everybody's.
const apiPassword = "correct horse"

// apiUser is a signed-in user of a test.
type apiUser struct{ id, session, email, token string }

// signUp registers name@example.org as the door does, but with a password hash
// that costs nothing: hashes name their own cost.
func signUp(t testing.TB, n *node.Node, name string) apiUser {
	return signUpIn(t, n, identity.AEVION, name)
}

// signUpIn makes a user of any tenant, with a token of package auth.
func signUpIn(t testing.TB, n *node.Node, tenant, name string) apiUser {
	t.Helper()
	user, key := registration(t, n, name)
	in := submit(t, n, fsm.Actor{Tenant: tenant, From: key.Seal("127.0.0.1 test")}, identity.RegisterUser, user)
	who := apiUser{id: string(in.User.ID), session: string(in.Session), email: name + "@example.org"}
	who.token = sign(t, n, who)
	return who
}

// registration is what a door makes of a name, with the key of the user's data.
func registration(t testing.TB, n *node.Node, name string) (identity.Register, *secret.Key) {
	t.Helper()
	cheap, err := secret.NewPasswords(secret.PasswordOptions{Cost: secret.Cost{MemoryKiB: 8, Passes: 1, Threads: 1}})
	if err != nil {
		t.Fatal(err)
	}
	hash, err := cheap.Hash(t.Context(), secret.Caller{}, apiPassword)
	if err != nil {
		t.Fatal(err)
	}
	email := name + "@example.org"
	key, wrapped, err := n.Personal().Draw(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	address, err := n.Personal().Hash(t.Context(), personal.Mail, email)
	if err != nil {
		t.Fatal(err)
	}
	return identity.Register{Email: address, Address: key.Seal(email), Name: key.Seal(name), Hash: hash, Key: wrapped}, key
}

// askedBy asks for a command as somebody.
func askedBy(t testing.TB, actor fsm.Actor) fsm.Caller {
	return &fsmtest.Caller{Context: t.Context(), From: fsm.Origin{Actor: actor, RequestID: fsm.NewRequestID()}}
}

// sign makes the token of a session with the key of all nodes.
func sign(t testing.TB, n *node.Node, who apiUser) string {
	t.Helper()
	const week = 7 * 24 * time.Hour
	tokens, err := auth.NewTokens(auth.Options{Now: n.Now, Secret: []byte(apiTokenKey), Lifetime: func() time.Duration { return week }})
	if err != nil {
		t.Fatal(err)
	}
	now := n.Now()
	token, err := tokens.Issue(auth.Claims{
		Subject: who.id, Email: who.email, Role: "USER", Session: who.session, Issued: now, Expires: now.Add(week),
	})
	if err != nil {
		t.Fatal(err)
	}
	return token
}
