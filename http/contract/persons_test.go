package contract

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
	"coffer/http/api/apitest"
	"coffer/http/api/auth"
	"coffer/http/api/clock/clocktest"
	"coffer/http/mypayverse/wire"
	"coffer/http/service/evm"
	"coffer/node"
	"coffer/store"
)

const mypayverse = identity.MyPayVerse

// anySecret has the form that a surface wants. The key of chains is that of the contract's vectors.
func anySecret(name string) string {
	if name == evm.KeyVariable {
		return "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"
	}
	return apiTokenKey
}

// personAccount signs somebody in at MyPayVerse. Names that begin with admin are administrators,
// those with pending have not proved their address, and admin-halted brings haltedCustomer along.
func personAccount(t testing.TB, n *node.Node, name string) apitest.User {
	t.Helper()
	if name == "foreign-stranger" {
		return withPersonToken(t, n, signUp(t, n, name), 0).inScripts(name)
	}
	user, key := registration(t, n, name)
	visitor := fsm.Actor{Tenant: mypayverse, From: key.Seal("127.0.0.1 test")}
	id := submit(t, n, visitor, identity.Apply, identity.Application{Register: user}).ID
	session := submit(t, n, visitor, identity.StartSession, identity.Login{User: id, Version: 1}).Session
	self, subject := fsm.Actor{Kind: fsm.User, Tenant: mypayverse, ID: string(id), Session: string(session)}, identity.Subject{Tenant: mypayverse, User: id}
	if !strings.HasPrefix(name, "pending") {
		operate(t, n, identity.VerifyEmail, subject)
	}
	if strings.HasPrefix(name, identity.Admin) {
		operate(t, n, identity.GrantRole, identity.RoleChange{Subject: subject, Role: identity.Admin})
	}
	var age time.Duration
	switch name {
	case "suspended", "pending-suspended":
		operate(t, n, identity.SuspendUser, subject)
	case "expired":
		age = 7*24*time.Hour + time.Minute
	case "admin-halted":
		haltedCustomer(t, n, self)
	}
	who := withPersonToken(t, n, apiUser{id: self.ID, session: self.Session}, age).inScripts(name)
	who.Vars[name] = wire.ID(id)
	return who
}

// withPersonToken claims the highest role for everybody: only the state may count.
func withPersonToken(t testing.TB, n *node.Node, who apiUser, age time.Duration) apiUser {
	t.Helper()
	tokens, err := wire.NewTokensOn(n.Now, apiTokenKey)
	if err == nil {
		who.token, err = tokens.Issue(auth.Claims{Subject: who.id, Role: identity.Admin, Session: who.session, Issued: n.Now().Add(-age)})
	}
	if err != nil {
		t.Fatal(err)
	}
	return who
}

// haltedCustomer is that of the contract's vectors, on a real chain that has changed and gone away.
// It has one deposit, and neither tokens nor gas in its hot wallet.
func haltedCustomer(t testing.TB, n *node.Node, admin fsm.Actor) {
	const id = "66586574d5d79f82c4bc5e9a"
	address := func(digit string) string { return "0x" + strings.Repeat(digit, 40) }
	hash := func(digit string) string { return "0x" + strings.Repeat(digit, 64) }
	leader, start := fsm.Actor{Kind: fsm.Node, ID: "test"}, hotwallet.Block{Number: 1, Hash: hash("1")}
	submit(t, n, admin, treasury.Create, treasury.Creation{
		Profile: treasury.Profile{ID: id, Name: "Halted"},
		Opening: hotwallet.Opening{RPC: "http://127.0.0.1:1", Token: address("7"), Hot: hotwallet.Key{Address: "0xf96b226d3694f23f9f8c1d54b1c504c6099a61bc"}},
	})
	submit(t, n, admin, treasury.Provision, treasury.NewWallet{Customer: id, For: "u1", Key: hotwallet.Key{Address: address("5")}})
	submit(t, n, leader, hotwallet.Pin, hotwallet.Contact{Customer: id, Start: start, Chain: hotwallet.Chain{ID: 1337, Genesis: hash("a"), TokenKnown: true, Decimals: 6}})
	submit(t, n, leader, hotwallet.Observe, hotwallet.Report{
		Customer: id, After: start, To: hotwallet.Block{Number: 2, Hash: hash("2")}, Head: 2, PayoutCost: "1000",
		Logs: []hotwallet.Log{{Hash: hash("d"), Block: 2, From: address("9"), To: address("5"), Amount: "2500000"}},
	})
	submit(t, n, leader, hotwallet.Note, hotwallet.Trouble{Customer: id, Raise: []hotwallet.Code{hotwallet.RPCUnavailable, hotwallet.ChainChanged}})
}

func walkPersonCredentials(r *apiRoad, e *endpoint) {
	bearer := func(surface, name string) string { return r.user(surface, name).Header.Get("Authorization") }
	try := func(authorization string) {
		request, body := r.request(e)
		request.Header.Set("Authorization", authorization)
		r.refused(e, request, body, api.CodeAuthRequired)
	}
	for _, bad := range []string{
		"", bearer(mypayverse, "ann") + "x", bearer(mypayverse, "expired"), bearer("aevion", "ann"), bearer(virtuoz, "ann"), "Bearer mpv_live_" + strings.Repeat("a", 96),
	} {
		appendsNothing(r.t, r.node, func() { try(bad) })
	}
	try(bearer(mypayverse, "suspended"))
	try("Bearer " + withPersonToken(r.t, r.node, apiUser{id: r.user("aevion", "ann").Vars["ann"], session: r.user("aevion", "ann").Vars["annSession"]}, 0).token)
}

// walkExpiredOTP answers codes that were mailed ten minutes ago.
func walkExpiredOTP(t *testing.T, c *apiContract) {
	clock := &clocktest.Clock{}
	r := bareRoad(t, c, startAPIOn(t, clock, t.TempDir(), nil))
	id := store.ID("usr_" + r.user(mypayverse, "pending").Vars["pending"])
	submit(t, r.node, fsm.Actor{Tenant: mypayverse}, identity.RequestOTP, identity.Request{User: id, Kind: identity.PasswordCode})
	clock.Advance(10 * time.Minute)
	for _, path := range []string{"verify-otp", "reset-password"} {
		request, _ := http.NewRequest(http.MethodPost, r.node.URL()+"/api/auth/"+path, nil)
		request.Header.Set("Content-Type", "application/json")
		r.refused(c.find(request)[0], request, `{"email":"pending@example.org","otp":"123456","password":"another"}`, identity.ErrOTPExpired.Code)
	}
}

var shortIDs = regexp.MustCompile(`"(_id|customerId|txHash|hash|token)":"[^"]*"`)

// withoutShortIDs takes out what MyPayVerse draws anew for a dry run.
func withoutShortIDs(body string) string {
	if !strings.Contains(body, `"responseMessage"`) {
		return body
	}
	return shortIDs.ReplaceAllString(body, `"$1":…`)
}
