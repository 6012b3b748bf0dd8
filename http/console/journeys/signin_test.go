package journeys_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/api/secret"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestNewStaffSetUpASecondFactorAndSignIn(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t)
	timur := b.Joins("timur")
	b.Grants(timur, identity.MoneyAdmin)

	r := pagetest.NewReader(t)
	r.Open(b.URL + "/console/password")
	r.Looks("password")
	r.Open(b.URL)
	r.Looks("sign-in")
	r.SignsIn(timur)
	r.Reads("Set up a second factor")
	r.Writes("Password", pagetest.Password+"\r")
	r.Reads("Add Coffer to your app")
	r.Looks("second-factor")
	const shown = `document.querySelector("pre").textContent.split("\n")[0]`
	code, err := secret.AppCode(pagetest.Ask[string](r, shown), clocktest.Now())
	if err != nil {
		t.Fatal(err)
	}
	r.Writes("Code", code+"\r")
	r.Reads("Recovery codes")
	recovery := pagetest.Ask[string](r, shown)

	form := b.Stranger().Get("/console/customers")
	form.Presses("Sign in", "email", timur.Email, "password", pagetest.Password).Reads("code_required")
	if page := form.Presses("Sign in", "email", timur.Email, "password", pagetest.Password, "code", recovery); page.Path != "/console/customers" || page.Status != http.StatusOK {
		t.Errorf("he comes to %s: %s", page.Path, page.Text)
	}
}

func TestACookieEndsWithItsSessionAndOpensNoAPI(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	ann := b.Joins("ann")
	once := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	answer, err := once.PostForm(b.URL+"/console/sign-in?next=//evil.example", url.Values{"email": {ann.Email}, "password": {pagetest.Password}})
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	c := answer.Cookies()[0]
	if !strings.HasPrefix(c.Name, "__Host-") || !c.Secure || !c.HttpOnly || c.SameSite != http.SameSiteStrictMode || answer.Header.Get("Location") != "/console" {
		t.Errorf("the answer has %v", answer.Header)
	}
	with := func(method, path string, headers ...string) *pagetest.Page {
		return b.Stranger().Do(method, path, nil, append(headers, "Cookie", c.Name+"="+c.Value)...)
	}
	with("GET", "/console").Reads("You do not have a role that can open this page")
	if page := with("GET", "/api/qpaynet/wallets"); page.Status != http.StatusUnauthorized {
		t.Errorf("the API answers %d", page.Status)
	}
	with("POST", "/console/act").Reads("Nothing was done")
	with("POST", "/console/sign-out", "Sec-Fetch-Site", "same-site").Reads("This form was submitted from another website")
	with("GET", "/console").Reads("Sign out")
	with("POST", "/console/sign-out")
	with("GET", "/console").Reads("Sign in to Coffer").Follows("Forgot").Presses("Mail the link", "email", ann.Email).Reads("on its way")
}

// TestNoLinkLeadsWhereItsReaderMayNotGo walks all pages as each role.
func TestNoLinkLeadsWhereItsReaderMayNotGo(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_STRICT", "0")
	b.Wallet(b.Joins("zarina"), 1000)
	consoletest.OpenShop(b)
	for _, role := range identity.RoleNames(identity.AEVION) {
		who := b.Joins(role)
		b.Grants(who, role)
		client, paths := b.Enters(who), []string{"/console"}
		for i := 0; i < len(paths); i++ {
			page := client.Get(paths[i])
			if page.Status != http.StatusOK {
				t.Errorf("%s is led to %s, which answers %d", role, paths[i], page.Status)
			}
			if page.Text == "" {
				continue // a file
			}
			if policy := page.Header.Get("Content-Security-Policy"); !strings.HasPrefix(policy, "default-src 'none'") || strings.Contains(policy, "unsafe") || strings.Contains(page.Body, " style=") {
				t.Errorf("%s has a style of its own, or the policy %s", paths[i], policy)
			}
			if role != identity.MoneyAdmin && role != identity.Auditor {
				page.Lacks("zarina")
				if role != identity.Accountant && role != identity.Treasurer {
					page.Lacks("customers:ann")
				}
			}
			for _, link := range page.Links() {
				if link, _, _ = strings.Cut(link, "#"); strings.HasPrefix(link, "/console/") && !strings.Contains(link, "/developers") && !slices.Contains(paths, link) {
					paths = append(paths, link)
				}
			}
		}
	}
}
