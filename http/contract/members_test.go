package contract

import (
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api/apitest"
	"coffer/http/api/auth"
	"coffer/http/api/secret"
	"coffer/node"
)

const virtuoz, virtuozHost = identity.VirtuOZ, "virtuoz.test"

// machine is who has the service key.
const machine = "machine"

func (e *endpoint) ofMembers() bool { return e.surface.Name == virtuoz }

// memberAccount signs somebody in at VirtuOZ. A name that begins with a role has it, such as
// compliance2. One that ends in 2fa has shown a second factor just now, whose secret is
// $ann2faSecret; in stale2fa, not in this session.
func memberAccount(t testing.TB, n *node.Node, name string) apitest.User {
	t.Helper()
	if name == machine {
		return apiUser{token: apiEnvironment["VIRTUOZ_SERVICE_KEY"]}.inScripts(name)
	}
	if name == "foreign-stranger" {
		return withMemberToken(t, n, signUp(t, n, name), 0).inScripts(name)
	}
	user, key := registration(t, n, name)
	visitor := fsm.Actor{Tenant: virtuoz, From: key.Seal("127.0.0.1 test")}
	id := submit(t, n, visitor, member.Register, member.Registration{User: user, Locale: "en"}).User.ID
	if role := roleOf(name); role != rbac.Customer {
		operate(t, n, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: virtuoz, User: id}, Role: role})
	}
	session := submit(t, n, visitor, member.LogIn, identity.Login{User: id, Version: 1}).Session.ID
	self, factor := fsm.Actor{Kind: fsm.User, Tenant: virtuoz, ID: string(id), Session: string(session)}, secret.NewAppSecret()
	if sealed := key.Seal(factor); strings.HasSuffix(name, "2fa") {
		submit(t, n, self, member.EnrolFactor, identity.NewFactor{Version: 1, Secret: sealed})
		submit(t, n, self, member.ShowCode, identity.Confirmation{Secret: sealed, Code: identity.Code{Step: 1}, Recovery: []string{"unknown"}})
	}
	var age time.Duration
	switch {
	case strings.HasSuffix(name, "stale2fa"):
		session = submit(t, n, visitor, identity.StartSession, identity.Login{User: id, Version: 1, Code: identity.Code{Step: 2}}).Session
	case name == "gone":
		submit(t, n, self, member.EndSessions, fsm.Nothing{})
	case name == "suspended":
		operate(t, n, identity.SuspendUser, identity.Subject{Tenant: virtuoz, User: id})
	case name == "expired":
		age = 16 * time.Minute
	}
	who := withMemberToken(t, n, apiUser{id: self.ID, session: string(session)}, age).inScripts(name)
	hashes, err := n.Personal().Hashes(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	who.Vars[name+"Secret"], who.Vars[name+"Refresh"] = factor, auth.RefreshToken(hashes, identity.Session{ID: session})
	return who
}

// roleOf is the role with which a name begins, else the first: customer.
func roleOf(name string) string {
	return rbac.Roles[max(0, slices.IndexFunc(rbac.Roles, func(role string) bool { return strings.HasPrefix(name, role) }))]
}

// withMemberToken claims the highest role for everybody: only the state may count.
func withMemberToken(t testing.TB, n *node.Node, who apiUser, age time.Duration) apiUser {
	t.Helper()
	tokens, err := auth.NewTokens(auth.Options{Now: n.Now, Secret: []byte(apiTokenKey), Issuer: virtuoz, Lifetime: func() time.Duration { return 15 * time.Minute }})
	if err == nil {
		who.token, err = tokens.Issue(auth.Claims{Subject: who.id, Role: rbac.Admin, Session: who.session, Issued: n.Now().Add(-age)})
	}
	if err != nil {
		t.Fatal(err)
	}
	return who
}
