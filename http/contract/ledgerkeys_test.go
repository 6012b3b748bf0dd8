package contract

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/apitest"
	"coffer/http/api/auth"
	"coffer/node"
	"coffer/store"
)

var ledgerOperator = fsm.Actor{Kind: fsm.Operator, ID: "root"}

func (e *endpoint) ofLedgers() bool { return e.surface.Name == book.Platform }

// ledgerAccount makes whom scripts of the ledger API name with as=. A name is that of a ledger, which
// its first use creates, and stands for a key that reads, writes and closes. shop.read has only that scope,
// shop.slow may ask once a minute, and shop.revoked has ended. shop.all has every scope.
// shop.screener adds the scope screening, and its first use imports the list sanctioned. ann is a user of AEVION.
func ledgerAccount(t testing.TB, n *node.Node, name string) apitest.User {
	t.Helper()
	if name == "ann" {
		return signUp(t, n, name).inScripts(name)
	}
	if name == identity.Auditor {
		who := signUp(t, n, "ledgerauditor")
		operate(t, n, identity.GrantRole, identity.RoleChange{Subject: subject(who), Role: identity.Auditor})
		return apitest.User{Header: http.Header{"Authorization": {snapshotBearer(t, who, n.Now())}}}
	}
	return apitest.User{Header: http.Header{"Authorization": {"Bearer " + ledgerKey(t, n, name)}}}
}

// takesSnapshotToken reports whether this is the route of the ledger API that a person calls, and no key.
func (e *endpoint) takesSnapshotToken() bool { return e.ofLedgers() && len(e.route.Spec.Roles) > 0 }

func snapshotBearer(t testing.TB, who apiUser, issued time.Time) string {
	return "Bearer " + auth.SnapshotToken(keyHashes(t), fsm.Actor{ID: who.id, Session: who.session}, issued)
}

// bearerOf returns the Authorization header with which a user of AEVION calls a route that asks for a role.
func (e *endpoint) bearerOf(t testing.TB, n *node.Node, who apiUser) string {
	if e.takesSnapshotToken() {
		return snapshotBearer(t, who, n.Now())
	}
	return "Bearer " + who.token
}

func ledgerKey(t testing.TB, n *node.Node, name string) string {
	t.Helper()
	name, kind, _ := strings.Cut(name, ".")
	wanted, rate, exists := identity.NewKey{Scopes: []string{book.Read, book.Write, book.Close}}, int64(0), false
	switch kind {
	case book.Read, book.Write, book.Close, book.Screen, book.BookLines, book.Pay:
		wanted.Scopes = []string{kind}
	case "all":
		wanted.Scopes = append(wanted.Scopes, book.Screen, book.BookLines, book.Pay)
	case "screener":
		wanted.Scopes = append(wanted.Scopes, book.Screen)
		importList(t, n, sanctioned)
	case "slow":
		wanted.Scopes = append(wanted.Scopes, book.Screen, book.BookLines, book.Pay) // A refusal for a scope shows the limit of strangers.
		rate = 1
	}
	look(t, n, func(v *store.View) { _, exists = book.Find(v, name) })
	draw := func(command func(identity.NewKey) identity.Key) (identity.Key, string) {
		key, text, err := auth.LedgerKeys(keyHashes(t)).Create(wanted, func(k identity.NewKey) (identity.Key, error) { return command(k), nil })
		if err != nil {
			t.Fatal(err)
		}
		return key, text
	}
	if !exists {
		draw(func(k identity.NewKey) identity.Key {
			return submit(t, n, ledgerOperator, book.Create, book.Creation{Name: name, Zone: "Europe/Berlin", Key: k})
		})
	}
	key, text := draw(func(k identity.NewKey) identity.Key {
		return submit(t, n, ledgerOperator, book.IssueKey, book.KeyOrder{Ledger: name, Key: k, PerMinute: rate})
	})
	if kind == "revoked" {
		submit(t, n, ledgerOperator, book.RevokeKey, identity.EndKey{ID: key.ID})
	}
	return text
}

// walkLedgerCredentials tries no key, wrong ones, and those of the other scopes. None of it reaches the log.
func walkLedgerCredentials(r *apiRoad, e *endpoint) {
	of := func(name string) string { return r.user(book.Platform, name).Header.Get("Authorization") }
	refusals := map[string]string{}
	for _, wrong := range []string{"", "Bearer ck_0", of("shop") + "x", of("shop.revoked"), r.user("aevion", "ann").Header.Get("Authorization")} {
		refusals[wrong] = api.CodeAuthRequired
	}
	for _, scope := range []string{book.Read, book.Write, book.Close, book.Screen, book.BookLines, book.Pay} {
		switch {
		case e.takesSnapshotToken():
			refusals[of("shop."+scope)] = api.CodeAuthRequired
		case scope != e.route.Spec.Scope:
			refusals[of("shop."+scope)] = api.CodeForbidden
		}
	}
	if e.takesSnapshotToken() {
		expired := snapshotBearer(r.t, signUp(r.t, r.node, "late"), r.node.Now().Add(-2*auth.SnapshotTokenLifetime))
		refusals[expired] = api.CodeAuthRequired
	} else {
		refusals[of(identity.Auditor)] = api.CodeAuthRequired
	}
	for authorization, code := range refusals {
		request, body := r.request(e)
		if request.Header.Set("Authorization", authorization); authorization == "" {
			request.Header.Del("Authorization")
		}
		appendsNothing(r.t, r.node, func() { r.refused(e, request, body, code) })
	}
}

// useUpAllowance asks without a key until the address is refused, which no setting brings nearer.
func useUpAllowance(r *apiRoad, e *endpoint) {
	const allowance = 600
	for range 2 { // A new minute may begin meanwhile.
		request, _ := r.request(e)
		head := request.Clone(request.Context())
		head.Method = http.MethodHead
		head.Header.Del("Authorization")
		for range allowance {
			if _, _, err := apiSend(head, ""); err != nil {
				r.t.Fatal(err)
			}
		}
		if response, _ := r.send(request, ""); response == nil || response.StatusCode == http.StatusTooManyRequests {
			return
		}
	}
	r.t.Errorf("%s answers an address more than %d times a minute", e, allowance)
}
