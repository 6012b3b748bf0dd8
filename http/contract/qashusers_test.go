package contract

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/qash/exchange"
	"coffer/http/api/apitest"
	"coffer/http/api/auth"
	"coffer/http/api/clock/clocktest"
	"coffer/http/api/personal"
	"coffer/http/qash/wire"
	"coffer/node"
	"coffer/store"
)

var qashOperator = fsm.Actor{Kind: fsm.Operator, ID: "test", From: "test@qash", Tenant: identity.Qash}

// qashAccount makes whom scripts of Qash name with as=. ana and ben are operators; partner
// and rival are partners; names that begin with "foreign" are users of rival, all others of
// partner. Users are active unless their name begins with "pending".
func qashAccount(t testing.TB, n *node.Node, name string) apitest.User {
	t.Helper()
	if name == "ana" || name == "ben" {
		return apitest.User{Header: http.Header{"X-Admin-Token": {name + "-" + apiTokenKey}}}
	}
	company := "partner"
	if name == "rival" || strings.HasPrefix(name, "foreign") {
		company = "rival"
	}
	server, header := qashPartner(t, n, company)
	if name == company {
		return apitest.User{Header: header, Vars: map[string]string{name: server.Tenant}}
	}
	id := enrol(t, n, server, name)
	token := qashToken(t, id, n.Now())
	header.Set("Authorization", "Bearer "+token)
	return apitest.User{Header: header, Vars: map[string]string{name: id, name + "Token": token, company: server.Tenant}}
}

// submit asks for a command that has to succeed.
func submit[In, Out any](t testing.TB, n *node.Node, who fsm.Actor, command fsm.Command[In, Out], in In) Out {
	t.Helper()
	out, err := command.Submit(askedBy(t, who), n, in)
	if err != nil {
		t.Fatalf("%s: %v", command.Name, err)
	}
	return out
}

// qashPartner gives the partner of a name one more key that works. In production the partner has to replace it for that.
func qashPartner(t testing.TB, n *node.Node, name string) (fsm.Actor, http.Header) {
	t.Helper()
	issued, header := issueQashKey(t, n, name)
	var isLimited bool
	look(t, n, func(v *store.View) { isLimited = identity.LimitsExposedKeys(v) })
	if !isLimited {
		return issued, header
	}
	return drawQashKey(t, func(k identity.NewKey) (identity.Key, error) {
		return identity.ReplaceOwnKey.Submit(askedBy(t, issued), n, k)
	})
}

// issueQashKey lets an operator issue a key for the partner of a name; the first call creates that partner.
func issueQashKey(t testing.TB, n *node.Node, name string) (fsm.Actor, http.Header) {
	t.Helper()
	var id store.ID
	look(t, n, func(v *store.View) {
		for _, p := range identity.Partners(v, identity.Qash, nil) {
			if p.Name == name {
				id = p.ID
			}
		}
	})
	if id == "" {
		id = submit(t, n, qashOperator, identity.AddPartner, identity.NewPartner{Name: name}).ID
	}
	return drawQashKey(t, func(k identity.NewKey) (identity.Key, error) {
		return identity.IssuePartnerKey.Submit(askedBy(t, qashOperator), n, identity.NewPartnerKey{Partner: id, Key: k})
	})
}

func drawQashKey(t testing.TB, submit func(identity.NewKey) (identity.Key, error)) (fsm.Actor, http.Header) {
	t.Helper()
	keys := wire.NewKeys(keyHashes(t))
	k, text, err := keys.Create(identity.NewKey{Scopes: []string{wire.Scope}}, submit)
	if err != nil {
		t.Fatal(err)
	}
	return fsm.Actor{Kind: fsm.Key, ID: string(k.ID), Session: k.Hash, Tenant: k.Tenant},
		http.Header{"X-Api-Key": {keys.Shown(k.ID)}, "X-Api-Secret": {strings.TrimPrefix(text, keys.Shown(k.ID))}}
}

func enrol(t testing.TB, n *node.Node, server fsm.Actor, name string) string {
	t.Helper()
	key, wrapped, drawErr := n.Personal().Draw(t.Context())
	hash, hashErr := n.Personal().Hash(t.Context(), personal.Mail, name+"@example.org")
	if err := errors.Join(drawErr, hashErr); err != nil {
		t.Fatal(err)
	}
	u := submit(t, n, server, identity.EnrolUser, identity.Enrolment{
		Email: hash, Address: key.Seal(name + "@example.org"), Key: wrapped,
		Profile: personal.SealValue(key, wire.Profile{UserType: "personal", CountryCode: "CO"}),
	})
	if !strings.HasPrefix(name, "pending") {
		identify(t, n, server, u.ID)
	}
	return string(u.ID)
}

func qashToken(t testing.TB, user string, issued time.Time) string {
	t.Helper()
	tokens, err := wire.NewTokensOn(func() time.Time { return issued }, apiTokenKey)
	if err != nil {
		t.Fatal(err)
	}
	token, err := tokens.Issue(auth.Claims{Subject: user, Session: "any", Issued: issued})
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// walkQashCredentials goes through the contract's table of errors, in its order. None of
// it reaches the log.
func walkQashCredentials(r *apiRoad, e *endpoint) {
	ann, rival := r.user("qash", "ann"), r.user("qash", "foreigner")
	for _, c := range []struct {
		code   string
		header []string // names and values; an empty value removes it
	}{
		{e.route.Spec.Auth.Missing(), []string{"X-Api-Key", "", "X-Admin-Token", ""}},
		{e.route.Spec.Auth.Missing(), []string{"X-Api-Secret", "", "X-Admin-Token", "eve-" + apiTokenKey}},
		{"invalid_api_key", []string{"X-Api-Key", "qash_key_live_0"}},
		{"invalid_api_key", []string{"X-Api-Secret", rival.Header.Get("X-Api-Secret"), "Authorization", ""}},
		{"user_token_required", []string{"Authorization", ""}},
		{"invalid_user_token", []string{"Authorization", ann.Header.Get("Authorization") + "x"}},
		{"invalid_user_token", []string{"Authorization", "Bearer " + qashToken(r.t, ann.Vars["ann"], clocktest.Now().Add(-time.Hour))}},
		{"invalid_user_token", []string{"Authorization", r.user("aevion", "ann").Header.Get("Authorization")}},
		{"user_of_another_tenant", []string{"Authorization", rival.Header.Get("Authorization")}},
		{"user_not_active", []string{"Authorization", r.user("qash", "pending").Header.Get("Authorization")}},
	} {
		policy := e.route.Spec.Auth
		if c.code != policy.Missing() && !slices.ContainsFunc(policy.Refusals(), func(r *fsm.Rejection) bool { return r.Code == c.code }) {
			continue
		}
		request, body := r.request(e)
		for pair := range slices.Chunk(c.header, 2) {
			if request.Header.Set(pair[0], pair[1]); pair[1] == "" {
				request.Header.Del(pair[0])
			}
		}
		appendsNothing(r.t, r.node, func() { r.refused(e, request, body, c.code) })
	}
}

const executeQuote = "POST /api/v1/user/exchange/execute"

// renewQuote signs a quote for the user of another node. It has expired, which only the
// state machine finds out.
func renewQuote(r *apiRoad, e *endpoint, body string) string {
	if e.name != executeQuote {
		return body
	}
	name := r.contract.good[e].user
	signature, err := auth.NewSigner[exchange.Quote](apiTokenKey, "qash quote v1").Sign(r.user("qash", name).Vars[name],
		exchange.Quote{From: "USD", To: "USDC", Sold: 1, Bought: 10_000, ExpiresAt: store.TimeOf(clocktest.Now().Add(-time.Minute))})
	if err != nil {
		r.t.Fatal(err)
	}
	return fmt.Sprintf(`{"signature":%q,"signatureVersion":"v1"}`, signature)
}

func walkExpiredQuote(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	for _, e := range c.reached() {
		if e.name == executeQuote {
			request, body := r.request(e)
			r.refused(e, request, body, exchange.ErrExpired.Code)
		}
	}
}

// identify has an operator verify a user, as it works without the sandbox too.
func identify(t testing.TB, n *node.Node, server fsm.Actor, user store.ID) {
	t.Helper()
	opened := submit(t, n, server, kyc.OpenCase, kyc.Open{User: user})
	submit(t, n, qashOperator, kyc.DecideCase, kyc.Decision{Case: opened.ID, Verify: true})
}
