package journeys

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/service/oidc/oidctest"
	"coffer/http/service/page/pagetest"
)

// badTokens are wrong as ID tokens and as logout tokens alike.
func badTokens() map[string]oidctest.Token {
	return map[string]oidctest.Token{
		"another audience":       {Claims: said{"aud": "payroll"}},
		"no audience":            {Claims: said{"aud": nil}},
		"another issuer":         {Claims: said{"iss": "https://other.example"}},
		"a wrong nonce":          {Claims: said{"nonce": "of another sign-in"}},
		"an expired token":       {Claims: said{"iat": clocktest.Now().Add(-10 * time.Minute).Unix(), "exp": clocktest.Now().Add(-5 * time.Minute).Unix()}},
		"no subject, no session": {Claims: said{"sub": nil, "sid": nil}},
		"another key":            {Signature: oidctest.OtherKey},
		"the algorithm none":     {Signature: oidctest.Unsigned},
		"the client's secret":    {Signature: oidctest.WithSecret},
	}
}

func TestAWrongIDTokenOpensNoSession(t *testing.T) {
	b, tokens := openBank(t), badTokens()
	tokens["no nonce"] = oidctest.Token{Claims: said{"nonce": nil}}
	tokens["no expiry"] = oidctest.Token{Claims: said{"exp": nil}}
	tokens["a token of another party"] = oidctest.Token{Claims: said{"aud": []string{oidctest.ClientID, "payroll"}, "azp": "payroll"}}
	for name, token := range tokens {
		b.run(name, func(_ *testing.T, b bank) {
			login := saying(employee("dana", everyGroup...), token.Claims)
			login.Signature = token.Signature
			b.refuses(login, http.StatusUnauthorized, "The ID token")
		})
	}
	for tenant := range staffPages {
		if users, err := b.Operator.Users(t.Context(), tenant); err != nil || len(users) > 0 {
			t.Errorf("%s has the users %v, %v", tenant, users, err)
		}
	}
	b.enters(employee("dana", everyGroup...), identity.StaffTenants...)
}

func TestACallbackCountsOnceAndOnlyInItsBrowser(t *testing.T) {
	b, dana := openBank(t), employee("dana", "treasury")
	const foreign = "began in another browser"
	for name, state := range map[string]string{"a wrong state": "&state=wrong&was=", "no state": "&was="} {
		b.run(name, func(_ *testing.T, b bank) {
			c := b.Stranger()
			callback := b.approves(b.leaves(c, ""), dana)
			b.refused(c, c.Get(strings.Replace(callback, "&state=", state, 1)), http.StatusUnauthorized, foreign)
		})
	}
	b.run("another browser", func(_ *testing.T, b bank) {
		own, other := b.Stranger(), b.Stranger()
		b.leaves(other, "")
		callback := b.approves(b.leaves(own, ""), dana)
		b.refused(other, other.Get(callback), http.StatusUnauthorized, foreign)
		own.Get(callback).Reads("Sign out")
	})
	b.run("the code of another sign-in", func(_ *testing.T, b bank) {
		c := b.Stranger()
		code, _, _ := strings.Cut(b.approves(b.leaves(b.Stranger(), ""), dana), "&")
		_, state, _ := strings.Cut(b.approves(b.leaves(c, ""), dana), "&")
		b.refused(c, c.Get(code+"&"+state), http.StatusUnauthorized, "invalid_grant")
	})
	b.run("a replay with a copy of the cookie", func(_ *testing.T, b bank) {
		c, copied := b.Stranger(), b.Stranger()
		begun := c.Once().Get("/console/oidc/login")
		callback := b.approves(begun.Header.Get("Location"), dana)
		cookie, _, _ := strings.Cut(begun.Header.Get("Set-Cookie"), ";")
		c.Get(callback).Reads("Sign out")
		c.Get(callback).Reads(foreign)
		b.refused(copied, copied.Do(http.MethodGet, callback, nil, "Cookie", cookie), http.StatusUnauthorized, "invalid_grant")
	})
	b.run("two tabs", func(_ *testing.T, b bank) {
		c := b.Stranger()
		first, second := b.leaves(c, ""), b.leaves(c, "")
		c.Get(b.approves(first, dana)).Reads("Sign out")
		c.Get(b.approves(second, dana)).Reads("Sign out")
	})
	b.run("a refusal of the provider", func(_ *testing.T, b bank) {
		b.refuses(oidctest.Login{Error: "access_denied"}, http.StatusUnauthorized, "access_denied")
		b.refuses(oidctest.Login{Error: pagetest.Hostile}, http.StatusUnauthorized, "has not signed you in.")
	})
	b.run("a next page on another site", func(t *testing.T, b bank) {
		for _, next := range []string{"//other.example/console/", "https://other.example/console/", "/console/../../other.example"} {
			c := b.Stranger().Once()
			page := c.Get(b.approves(b.leaves(c, "?next="+url.QueryEscape(next)), dana))
			for range 2 {
				to := page.Header.Get("Location")
				if !strings.HasPrefix(to, "/console") {
					t.Fatalf("%s leads to %q", next, to)
				}
				page = c.Get(to)
			}
		}
	})
}

func TestAWrongClientSecretIsNamedAsTheCause(t *testing.T) {
	openBank(t, "COFFER_OIDC_CLIENT_SECRET", "of last year").refuses(employee("dana", "treasury"), http.StatusUnauthorized, "invalid_client")
}

func TestTheSecretGoesIntoTheFormWhereTheProviderWantsIt(t *testing.T) {
	b := openBank(t)
	b.provider.WantSecretInForm()
	b.enters(employee("dana", "treasury"), identity.AEVION)
}

func TestKeysRotateAndTheProviderGoesDown(t *testing.T) {
	b, dana := openBank(t), employee("dana", "treasury")
	const unavailable = "The identity provider is not available"
	b.provider.SetDown(true)
	c := b.Stranger()
	page := c.Get("/console/customers").Follows("Sign in with single sign-on")
	b.refused(c, page, http.StatusServiceUnavailable, unavailable)
	ann := b.Joins("ann")
	b.Grants(ann, identity.MoneyAdmin)
	if page = page.Follows("Sign in with a password").Presses("Sign in", "email", ann.Email, "password", pagetest.Password); page.Path != "/console/customers" {
		t.Errorf("the local sign-in ends at %s: %s", page.Path, page.Text)
	}

	b.provider.SetDown(false)
	working, late := b.enters(dana, identity.AEVION), b.Stranger()
	callback := b.approves(b.leaves(late, ""), dana)
	b.provider.SetDown(true)
	b.refused(late, late.Get(callback), http.StatusServiceUnavailable, unavailable)
	b.opens(working, identity.AEVION)

	b.provider.SetDown(false)
	b.enters(dana, identity.AEVION) // the node holds the first key when the logout comes
	b.provider.Rotate()
	b.logsOut(b.logoutOf(dana), http.StatusOK)
	b.opens(working)
	b.enters(employee("dana", "treasury"), identity.AEVION)
	dana.Signature = oidctest.RetiredKey
	b.refuses(dana, http.StatusUnauthorized, "wrong signature")
}
