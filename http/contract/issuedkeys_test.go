package contract

import (
	"maps"
	"net/http"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/mypayverse/wire"
	"coffer/node"
)

// walkIssuedKeys sends the success of every route of Qash and MyPayVerse that takes keys in production, with a key that staff
// have issued. Then it replaces that key twice. At VaultsPay such a credential gets no token, as a script shows.
func walkIssuedKeys(t *testing.T, c *apiContract) {
	r := bareRoad(t, c, startAPI(t, map[string]string{"AEVION_ENV": "production", "MYPAYVERSE_REQUIRE_MFA": "0"}))
	_, ofPartner := issueQashKey(t, r.node, "partner")
	issued := map[string]http.Header{identity.Qash: ofPartner, mypayverse: keyOfAdministrator(t, r.node)}
	request := func(e *endpoint) (*http.Request, string) {
		request, body := r.requestOf(e, "")
		request.Header.Del("Idempotency-Key")
		maps.Copy(request.Header, issued[e.surface.Name])
		return request, body
	}
	var replacing []*endpoint
	for _, e := range c.reached() {
		switch {
		case issued[e.surface.Name] == nil || !e.protected() || slices.Contains(e.route.Spec.Auth.Schemes(), "adminToken"):
		case e.route.Spec.ReplacesKey:
			replacing = append(replacing, e)
		default:
			sent, body := request(e)
			appendsNothing(t, r.node, func() { r.refused(e, sent, body, identity.ErrMustReplace.Code) })
		}
	}
	for _, e := range replacing {
		if response, answer := r.send(request(e)); response == nil || response.StatusCode >= http.StatusMultipleChoices {
			t.Errorf("%s answers %s", e, answer)
		}
		sent, body := request(e)
		r.refused(e, sent, body, identity.ErrKeyReplaced.Code)
	}
}

// keyOfAdministrator opens a customer of MyPayVerse, and returns the header of a key that an administrator has made for it.
func keyOfAdministrator(t *testing.T, n *node.Node) http.Header {
	const customer = "66586574d5d79f82c4bc5e9b"
	user, _ := registration(t, n, "issuer")
	visitor := fsm.Actor{Tenant: mypayverse}
	id := submit(t, n, visitor, identity.Apply, identity.Application{Register: user}).ID
	session := submit(t, n, visitor, identity.StartSession, identity.Login{User: id, Version: 1}).Session
	operate(t, n, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: mypayverse, User: id}, Role: identity.Admin})
	admin := fsm.Actor{Kind: fsm.User, Tenant: mypayverse, ID: string(id), Session: string(session)}
	submit(t, n, admin, treasury.Create, treasury.Creation{
		Profile: treasury.Profile{ID: customer, Name: "Acme"},
		Opening: hotwallet.Opening{BuiltIn: true, RPC: "sealed", Hot: hotwallet.Key{Address: "0xf96b226d3694f23f9f8c1d54b1c504c6099a61bc"}},
	})
	_, text, err := wire.NewKeys(keyHashes(t)).Create(identity.NewKey{}, func(k identity.NewKey) (identity.Key, error) {
		return submit(t, n, admin, access.GrantAccess, access.NewGrant{Customer: customer, Role: access.Viewer, Key: k}).Key, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return http.Header{"Authorization": {"Bearer " + text}}
}
