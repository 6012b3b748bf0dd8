// Package journeys tests single sign-on through the console of a running node. It is a package of
// its own because beside the tests inside oidc, Go would compile all that imports oidc a second time.
package journeys

import (
	"crypto/rand"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/oidc/oidctest"
	"coffer/http/service/page/pagetest"
)

type said = oidctest.Claims

const groupRoles = "treasury=qpaynet-admin, ops=on-call, escrow=virtuoz:admin, tokens=mypayverse:admin"

var everyGroup = []string{"treasury", "escrow", "tokens"}

// staffPages has a page of each console that its administrators open, by tenant.
var staffPages = map[string]string{
	identity.AEVION: "/console/customers", identity.VirtuOZ: "/console/virtuoz/users", identity.MyPayVerse: "/console/mypayverse/customers",
}

// bank is a node whose staff sign in at the double.
type bank struct {
	*pagetest.Bank
	provider *oidctest.Provider
}

func openBank(t *testing.T, variables ...string) bank {
	t.Helper()
	t.Parallel()
	p := oidctest.Start(t)
	b := pagetest.Open(t, append(variables, oidctest.Variables(p.Issuer, groupRoles)...)...)
	p.Now = b.Node.Now
	p.Register(b.URL)
	return bank{b, p}
}

func (b bank) run(name string, test func(*testing.T, bank)) {
	b.T.Run(name, func(t *testing.T) { test(t, bank{b.In(t), b.provider}) })
}

// employee is a login with a new session at the provider.
func employee(name string, groups ...string) oidctest.Login {
	return oidctest.Login{Token: oidctest.Token{Claims: said{
		"sub": "id-of-" + name, "sid": rand.Text(), "name": name, "email": name + "@example.org", "email_verified": true, "groups": append([]string{}, groups...),
	}}}
}

// saying is a login whose ID token has other claims.
func saying(login oidctest.Login, claims said) oidctest.Login {
	login.Claims = maps.Clone(login.Claims)
	maps.Copy(login.Claims, claims)
	return login
}

// leaves begins a sign-in, and returns the request to the provider.
func (b bank) leaves(c *pagetest.Client, query string) string {
	b.T.Helper()
	return c.Once().Get("/console/oidc/login" + query).Header.Get("Location")
}

// follows is leaves by the link of a page.
func (b bank) follows(c *pagetest.Client, page *pagetest.Page) string {
	b.T.Helper()
	for _, link := range page.Links() {
		if query, found := strings.CutPrefix(link, "/console/oidc/login"); found {
			return b.leaves(c, query)
		}
	}
	b.T.Fatalf("%s offers no single sign-on: %s", page.Path, page.Text)
	return ""
}

// approves returns the path to which the provider sends a browser back.
func (b bank) approves(request string, login oidctest.Login) string {
	b.T.Helper()
	callback, err := b.provider.Authorize(request, login)
	if err != nil {
		b.T.Fatal(err)
	}
	return callback.RequestURI()
}

// signsIn goes the whole way in a new browser, and returns the page at its end.
func (b bank) signsIn(login oidctest.Login) (*pagetest.Client, *pagetest.Page) {
	b.T.Helper()
	c := b.Stranger()
	return c, c.Get(b.approves(b.leaves(c, ""), login))
}

// enters is signsIn for somebody who gets into exactly these consoles.
func (b bank) enters(login oidctest.Login, tenants ...string) *pagetest.Client {
	b.T.Helper()
	c, page := b.signsIn(login)
	if page.Reads("Sign out").Status != http.StatusOK {
		b.T.Errorf("the sign-in ends at %s with %d: %s", page.Path, page.Status, page.Text)
	}
	b.opens(c, tenants...)
	return c
}

// refuses fails unless a sign-in ends with a refusal that says why, and without a session.
func (b bank) refuses(login oidctest.Login, status int, why string) {
	b.T.Helper()
	c, page := b.signsIn(login)
	b.refused(c, page, status, why)
}

func (b bank) refused(c *pagetest.Client, page *pagetest.Page, status int, why string) {
	b.T.Helper()
	if page.Reads("Not signed in", why).Status != status {
		b.T.Errorf("the refusal has status %d, want %d", page.Status, status)
	}
	b.opens(c)
}

// opens fails unless a browser gets the staff page of exactly these tenants.
func (b bank) opens(c *pagetest.Client, tenants ...string) {
	b.T.Helper()
	for tenant, path := range staffPages {
		page := c.Once().Get(path)
		shut := page.Status == http.StatusForbidden || strings.Contains(page.Header.Get("Location"), "/sign-in")
		if wanted := slices.Contains(tenants, tenant); wanted && page.Status != http.StatusOK || !wanted && !shut {
			b.T.Errorf("%s answers %d %s to somebody who may open %q", path, page.Status, page.Header.Get("Location"), tenants)
		}
	}
}

// logsOut posts a logout token as the provider's server does, and expects a status.
func (b bank) logsOut(token string, status int) {
	b.T.Helper()
	page := b.Stranger().Do(http.MethodPost, oidctest.LogoutPath, url.Values{"logout_token": {token}})
	if page.Status != status || !strings.Contains(page.Header.Get("Cache-Control"), "no-store") {
		b.T.Errorf("the logout is answered with %d, want %d and no-store: %v %s", page.Status, status, page.Header, page.Body)
	}
}

// logoutOf is the token that ends the provider's session of a login.
func (b bank) logoutOf(login oidctest.Login) string {
	return b.provider.LogoutToken(oidctest.Token{Claims: said{"sub": login.Claims["sub"], "sid": login.Claims["sid"]}})
}
