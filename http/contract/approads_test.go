package contract

import (
	"maps"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/vaultspay/session"
	"coffer/http/vaultspay/wire"
)

func (e *endpoint) ofApps() bool { return e.surface.Name == wire.Surface }

// takesHeaders tells that a route of VaultsPay has another scope than none.
func (e *endpoint) takesHeaders() bool {
	return e.ofApps() && (e.protected() || e.route.Spec.Rate == wire.Login)
}

// asInProduction is the success of an endpoint, encrypted if it is one of VaultsPay.
func (r *apiRoad) asInProduction(e *endpoint) (*http.Request, string) {
	request, body := r.request(e)
	if e.takesHeaders() {
		request.Header.Set(headerEncryption, "true")
	}
	return request, body
}

// walkAppCredentials tries token, app and scope, each with all later ones wrong too. None
// of it reaches the log.
func walkAppCredentials(r *apiRoad, e *endpoint) {
	lacking := wire.Reveal
	if e.route.Spec.Scope == lacking {
		lacking = wire.Issuing
	}
	for _, c := range []struct{ code, who, header, value string }{
		{api.CodeAuthRequired, "app", "Authorization", ""},
		{api.CodeAuthRequired, "app", "Authorization", r.user(wire.Surface, "app").Header.Get("Authorization") + "x"},
		{api.CodeAuthRequired, "app", "Authorization", r.user("aevion", "ann").Header.Get("Authorization")},
		{"access_token_expired", "expired", "X-Device-Id", "1"},
		{identity.ErrInvalidKey.Code, "deleted", "X-Device-Id", "1"},
		{"credential_of_another_app", "suspended", "X-Device-Id", "17"},
		{"app_suspended", "suspended", "Idempotency-Key", "no key"},
		{identity.ErrScopeMissing.Code, lacking, "Idempotency-Key", "no key"},
	} {
		request, body := r.request(e)
		maps.Copy(request.Header, r.user(wire.Surface, c.who).Header)
		request.Header.Set(c.header, c.value)
		appendsNothing(r.t, r.node, func() { r.refused(e, request, body, c.code) })
	}
}

// walkEncryption spoils headers, key and body of every call, none of which needs a token to
// be refused. Then it replays writes that were refused.
func walkEncryption(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	_, wrapped := testPair()
	for _, e := range c.reached() {
		if !e.takesHeaders() {
			continue
		}
		spoil := func(code, body string, header http.Header) {
			request, _ := r.asInProduction(e)
			request.Header.Del("Authorization")
			maps.Copy(request.Header, header)
			appendsNothing(t, r.node, func() { r.refused(e, request, body, code) })
		}
		nonce := []string{session.NewNonce().String()}
		spoil("missing_header", "", http.Header{"X-Device-Os": nil})
		spoil("encryption_required", "", http.Header{headerEncryption: nil, "X-Session-Nonce": nonce})
		spoil("session_key_invalid", "", http.Header{"X-Auth-Signature": {"AAAA" + wrapped[4:]}})
		spoil("decryption_failed", "", http.Header{"X-Session-Nonce": {"AAAA"}})
		if !e.route.HasBody() {
			continue
		}
		spoil("decryption_failed", "{}", http.Header{headerEncryption: nil, "X-Session-Nonce": nonce, "X-Auth-Signature": {wrapped}})
		request, _ := r.asInProduction(e)
		maps.Copy(request.Header, http.Header{"X-Session-Nonce": nonce, "Content-Type": {"application/json"}})
		r.refused(e, request, "{", e.area.Malformed)
		r.refused(e, request, "{", map[bool]string{true: "nonce_replayed", false: e.area.Malformed}[e.route.Writes()])
	}
}

// walkPaths puts words where VaultsPay wants numbers.
func walkPaths(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	for _, e := range c.reached() {
		if e.ofApps() && strings.Contains(e.name, "{") {
			request, body := r.request(e)
			request.URL.Path = parameterForm.ReplaceAllString(e.area.Prefix+e.route.Pattern, "1x")
			r.refused(e, request, body, e.route.Spec.NotFound.Code)
		}
	}
}

// walkTransport calls VaultsPay in production, where a proxy ends TLS: past it, and through
// it without encryption. It calls with the first credential, because others need an approver in production.
func walkTransport(t *testing.T, c *apiContract) {
	n := startAPI(t, map[string]string{"AEVION_ENV": "production", "AEVION_TRUST_PROXY": "1"})
	r := bareRoad(t, c, n)
	for _, e := range c.reached() {
		if !e.ofApps() {
			continue
		}
		request, body := r.requestOf(e, "")
		maps.Copy(request.Header, r.user(e.surface.Name, "app").Header)
		r.refused(e, request, body, "https_required")
		switch request.Header.Set("X-Forwarded-Proto", "https"); {
		case e.area.Prefix == wire.Simulator:
			r.refused(e, request, body, api.CodeNotFound)
		case e.takesHeaders():
			r.refused(e, request, body, "encryption_required")
		}
	}
}
