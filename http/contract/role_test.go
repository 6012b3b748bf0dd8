package contract

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/node"
	"coffer/store"
)

// operate does something to a user as an operator.
func operate[In any](t testing.TB, n *node.Node, command fsm.Command[In, identity.Standing], in In) {
	t.Helper()
	if _, err := command.Submit(askedBy(t, fsm.Actor{Kind: fsm.Operator, ID: "root"}), n, in); err != nil {
		t.Fatal(err)
	}
}

func subject(who apiUser) identity.Subject {
	return identity.Subject{Tenant: identity.AEVION, User: store.ID(who.id)}
}

// walkRoles sends the success of every route that asks for a role as a user who
// has none: nothing happens, and the body does not matter. An auditor may read all
// of them and write none.
func walkRoles(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	auditor := signUp(t, r.node, "reader")
	operate(t, r.node, identity.GrantRole, identity.RoleChange{Subject: subject(auditor), Role: identity.Auditor})
	plain, accountant := signUp(t, r.node, "plain"), signUp(t, r.node, "accountant")
	operate(t, r.node, identity.GrantRole, identity.RoleChange{Subject: subject(accountant), Role: identity.Accountant})
	request := func(e *endpoint, who apiUser) (*http.Request, string) {
		asked, body := r.request(e)
		asked.Header.Del("X-Ztide-Service-Key")
		asked.Header.Set("Authorization", e.bearerOf(t, r.node, who))
		return asked, body
	}
	reads := func(e *endpoint) {
		asked, body := request(e, auditor)
		if response, answer := r.send(asked, body); response != nil && response.StatusCode != http.StatusOK {
			t.Errorf("%s answers an auditor %d %s", e, response.StatusCode, answer)
		}
	}
	strict := newRoad(t, c, startAPI(t, map[string]string{"AEVION_ADMIN_REQUIRE_MFA": "1"}))
	weak := signUp(t, strict.node, "weak")
	for _, role := range identity.RoleNames(identity.AEVION) {
		operate(t, strict.node, identity.GrantRole, identity.RoleChange{Subject: subject(weak), Role: role})
	}
	walked := 0
	for _, e := range c.reached() {
		if len(e.route.Spec.Roles) == 0 {
			if strings.Contains(e.String(), "/admin/") && c.good[e].header.Get("X-Admin-Token") == "" {
				t.Errorf("%s asks for no role", e)
			}
			continue
		}
		if e.route.Spec.Permission != nil {
			continue // see walkPermissions
		}
		walked++
		asked, body := strict.request(e)
		asked.Header.Del("X-Ztide-Service-Key")
		asked.Header.Set("Authorization", e.bearerOf(t, strict.node, weak))
		strict.refused(e, asked, body, api.CodeWeakSession)
		appendsNothing(t, r.node, func() {
			asked, body := request(e, plain)
			r.refused(e, asked, body, api.CodeForbidden)
			asked, body = request(e, accountant)
			r.refused(e, asked, body, api.CodeForbidden)
			if e.route.Writes() {
				asked, _ = request(e, plain)
				asked.Header.Set("Content-Type", "text/plain")
				r.refused(e, asked, "no JSON", api.CodeForbidden)
				asked, body = request(e, auditor)
				r.refused(e, asked, body, api.CodeForbidden)
				return
			}
			if !e.route.Spec.Audited {
				reads(e)
			}
		})
		if e.route.Spec.Audited { // which puts the read on record
			reads(e)
		}
	}
	if walked == 0 {
		t.Error("no route asks for a role")
	}
}
