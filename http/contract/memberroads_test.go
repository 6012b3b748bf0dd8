package contract

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
)

// roadCustomer stands on roads for every customer, however scripts have signed them in.
const roadCustomer = "ann2fa"

var escrowID = regexp.MustCompile(`esc_[0-9a-f]+`)

// openEscrow makes a contract for the routes that read theirs before they write.
func (r *apiRoad) openEscrow() string {
	c := newClient(r.node.URL())
	defer c.close()
	token := r.user(virtuoz, roadCustomer).Vars[roadCustomer+"Token"]
	return fmt.Sprint(must[map[string]any](r.t, c, "POST", "/api/v1/escrow", token, `{"title":"Road","amount":"1.00","currency":"USD"}`)["escrow_id"])
}

var ticketID = regexp.MustCompile(`tkt_[0-9a-f]+`)

// openTicket does the same for the helpdesk. Staff open it: the customer may have one write a minute.
func (r *apiRoad) openTicket() string {
	c := newClient(r.node.URL())
	defer c.close()
	body := `{"subject":"Road","body":"Help","requester_user_id":"` + r.user(virtuoz, roadCustomer).Vars[roadCustomer] + `"}`
	return fmt.Sprint(must[map[string]any](r.t, c, "POST", "/api/v1/helpdesk/tickets", r.user(virtuoz, "admin2fa").Vars["admin2faToken"], body)["ticket_id"])
}

// requestAs is the success of a route of VirtuOZ, sent by somebody else.
func (r *apiRoad) requestAs(e *endpoint, name string) (*http.Request, string) {
	request, body := r.request(e)
	maps.Copy(request.Header, r.user(virtuoz, name).Header)
	return request, body
}

// walkMemberCredentials tries bad tokens as header and as cookie, and a good cookie from
// a foreign origin.
func walkMemberCredentials(r *apiRoad, e *endpoint) {
	token := func(surface, name string) string { return r.user(surface, name).Vars[name+"Token"] }
	try := func(code string, header ...string) {
		request, body := r.request(e)
		request.Header.Del("Authorization")
		for pair := range slices.Chunk(header, 2) {
			request.Header.Set(pair[0], pair[1])
		}
		r.refused(e, request, body, code)
	}
	good, missing := token(virtuoz, "ann"), e.route.Spec.Auth.Missing()
	if e.route.Pattern == wire.IngestPath {
		try(missing)
		try(missing, "Authorization", "Bearer "+token(virtuoz, machine)+"x")
		try(api.CodeForbidden, "Authorization", "Bearer "+token(virtuoz, "admin"))
		try(api.CodeForbidden, "Cookie", "vtz_access="+good)
		return
	}
	if !slices.Contains(e.route.Spec.Auth.Schemes(), wire.MachineScheme) {
		try(missing, "Authorization", "Bearer "+token(virtuoz, machine))
	}
	for bad, code := range map[string]string{good + "x": missing, token("aevion", "ann"): missing, token(virtuoz, "expired"): "token_expired"} {
		appendsNothing(r.t, r.node, func() {
			try(code, "Authorization", "Bearer "+bad, "Cookie", "vtz_access="+good)
			try(code, "Cookie", "vtz_access="+bad)
		})
	}
	try(missing)
	for _, name := range []string{"gone", "suspended", "foreign-stranger"} {
		try(identity.ErrAuthRequired.Code, "Authorization", "Bearer "+token(virtuoz, name))
	}
	if e.route.HasBody() {
		try(api.CodeForbidden, "Cookie", "vtz_access="+good, "Origin", "https://evil.example")
	}
}

// walkPermissions sends every route with a permission as every role: without a second factor,
// with an old and with a fresh one. Who is let in fails at a fault that is found later.
func walkPermissions(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, map[string]string{"VIRTUOZ_STAFF_MFA_REQUIRED": "true"}))
	for _, e := range c.reached() {
		p, asked := e.route.Spec.Permission.(*rbac.Permission)
		if !asked {
			continue
		}
		for _, role := range rbac.Roles {
			want := api.CodeForbidden
			if p.Grants(role) {
				want = api.CodeValidation
			}
			codes := map[string]string{"": want, "-stale2fa": want, "-2fa": want}
			if slices.Contains(p.StepUp, role) {
				codes[""], codes["-stale2fa"] = api.CodeWeakSession, identity.ErrStepUp.Code
			}
			if role != rbac.Customer {
				codes[""] = api.CodeWeakSession
			}
			for factor, code := range codes {
				request, body := r.requestAs(e, role+factor)
				request.Header.Set("Idempotency-Key", "no key")
				request.Header.Set("Coffer-Consistency", "whenever")
				appendsNothing(t, r.node, func() { r.refused(e, request, body, code) })
			}
		}
	}
}

// walkMemberInputs spoils members, cursors and ids.
func walkMemberInputs(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	for _, e := range c.reached() {
		if !e.ofMembers() {
			continue
		}
		if request, _ := r.request(e); e.route.HasBody() && len(e.route.Spec.Parts) == 0 && e.route.Spec.Unknown != api.AcceptUnknown {
			request.Header.Set("Content-Type", "application/json")
			r.refused(e, request, `{"misspelt":1}`, api.CodeUnknownField)
		}
		if request, _ := r.request(e); len(e.route.Spec.Parts) > 0 {
			request.Header.Set("Content-Type", "multipart/form-data; boundary=x")
			r.refused(e, request, "--x\r\nContent-Disposition: form-data; name=misspelt\r\n\r\n1\r\n--x--\r\n", api.CodeUnknownField)
		}
		if request, body := r.request(e); e.described.Parameters.GetByInAndName("query", "cursor") != nil {
			request.URL.RawQuery = "cursor=!&vtoz_locale=tr"
			r.refused(e, request, body, api.CodeInvalidCursor)
		}
		if request, body := r.request(e); strings.Contains(e.name, "{") {
			request.URL.Path = parameterForm.ReplaceAllString(e.area.Prefix+e.route.Pattern, "1x")
			r.refused(e, request, body, api.CodeNotFound)
		}
	}
}

// reuseStrictly is reuse where unknown members are refused before the key is looked up. It
// spells an id of the path otherwise, or changes one member after the other.
func (w *apiWitness) reuseStrictly(e *endpoint, r *http.Request, body string) {
	r = r.Clone(r.Context())
	bodies := []string{body}
	if at := strings.IndexByte(r.URL.Path, '_'); at >= 0 {
		r.URL.RawPath = r.URL.Path[:at] + "%5F" + r.URL.Path[at+1:]
	} else {
		r.Header.Set("Content-Type", "application/json")
		bodies = e.variations(body)
	}
	for _, other := range bodies {
		response, answer, err := apiSend(r, other)
		if err != nil || response.StatusCode < http.StatusBadRequest {
			w.t.Errorf("%s takes another request under the same key: %s %v", e, answer, err)
			return
		}
		if w.contract.saw(w.t, "", r, other, response, answer); says(string(answer), e.refusal(api.CodeKeyReused)) {
			return
		}
	}
}

// variations are bodies that differ in one member: an absent one is null, another longer.
func (e *endpoint) variations(body string) (bodies []string) {
	if e.described.RequestBody == nil {
		return nil
	}
	if e.route.Spec.Pairs {
		return []string{`{"another":"pair"}`}
	}
	for name := range e.described.RequestBody.Value.Content["application/json"].Schema.Value.Properties {
		members := map[string]any{}
		_ = json.Unmarshal([]byte(body), &members) // none is {}
		old, given := members[name]
		if members[name] = nil; given {
			members[name] = fmt.Sprint(old, "1")
		}
		text, _ := json.Marshal(members)
		bodies = append(bodies, string(text))
	}
	return bodies
}

// renewMemberBody makes anew what holds on one node only, or for minutes.
func renewMemberBody(r *apiRoad, e *endpoint, body string) string {
	switch strings.TrimPrefix(e.route.Pattern, "/auth/") {
	case "i18n/reload", "readiness-policy/reload":
		return signPayload(e.name, `{"body":{}}`)
	case "refresh":
		return `{"refresh_token":"` + r.user(virtuoz, roadCustomer).Vars[roadCustomer+"Refresh"] + `"}`
	case "/helpdesk/tickets/{ticket_id}/context-links":
		return `{"type":"user","id":"` + r.user(virtuoz, roadCustomer).Vars[roadCustomer] + `"}`
	case "mfa/verify":
		return `{"code":"000000"}`
	}
	return body
}
