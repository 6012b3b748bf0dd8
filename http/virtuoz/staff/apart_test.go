package staff_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	coffer "coffer/http"
	"coffer/http/aevion"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/qash"
	"coffer/http/service/page/pagetest"
	"coffer/http/vaultspay"
	"coffer/http/virtuoz"
)

// walk follows all links within a console, none of which may be refused.
func (h house) walk(c *pagetest.Client, start string, each func(*pagetest.Page)) {
	h.T.Helper()
	for paths, i := []string{start}, 0; i < len(paths); i++ {
		page := c.Get(paths[i])
		if each(page); page.Status != http.StatusOK || strings.Contains(page.Path, "/sign-in") {
			h.T.Errorf("a link leads to %s, which answers %d: %s", paths[i], page.Status, page.Text)
		}
		if page.Text == "" {
			continue // a file
		}
		for _, link := range page.Links() {
			if link, _, _ = strings.Cut(link, "#"); strings.HasPrefix(link, "/console") && !strings.Contains(link, "/developers") && !slices.Contains(paths, link) {
				paths = append(paths, link)
			}
		}
	}
}

func TestAPageOpensToWhomTheAPIAnswers(t *testing.T) {
	h := open(t)
	b := h.trades()
	routes := map[string]string{
		"/users": "/admin/users", "/users/" + b.buyer.ID: "/admin/users/" + b.buyer.ID,
		"/kyc": "/admin/kyc/queue", "/kyc/" + b.buyer.ID: "/admin/kyc/" + b.buyer.ID, "/waiting/" + b.buyer.ID: "/admin/kyc/queue",
		"/transactions": "/admin/transactions", "/transactions/" + b.entry: "/admin/transactions/" + b.entry, "/waiting/" + b.entry: "/admin/transactions",
		"/contracts": "/admin/escrow/contracts", "/contracts/" + b.contract: "/escrow/contracts/" + b.contract,
		"/reports": "/admin/compliance/reports", "/reports/" + b.report: "/admin/compliance/reports",
		"/travel-rule": "/compliance/travel-rule/recent", "/travel-rule/" + b.transfer: "/compliance/travel-rule/recent", "/waiting/" + b.transfer: "/compliance/travel-rule/recent",
		"/history/escrow/" + b.contract: "/admin/events/export/escrow/" + b.contract,
	}
	for _, role := range rbac.Roles {
		who := h.joins(role, role)
		c := h.enters(who)
		for path, route := range routes {
			page, answer := c.Get(root+path).Status, c.Do(http.MethodGet, "/api/v1"+route, nil, "Authorization", "Bearer "+who.Token).Status
			if (page == http.StatusOK) != (answer == http.StatusOK) || page >= http.StatusInternalServerError || role == rbac.Auditor && page != http.StatusOK {
				t.Errorf("%s gets %d at %s, and %d of the API", role, page, path, answer)
			}
		}
		if role == rbac.Customer {
			continue
		}
		h.walk(c, root, func(page *pagetest.Page) {
			if role == rbac.Auditor || role == rbac.Support {
				page.Lacks("…", "Compare with")
			}
		})
	}
}

// guarded lists method and path of all pages that need a session, by the root of their console.
func guarded() map[string][][2]string {
	s := api.Services{Secret: func(string) string { return strings.Repeat("a secret", 8) }}
	parts := []console.Part{aevion.Console(s), qash.Console(s), vaultspay.Console(s), virtuoz.Console(s)}
	pages := map[string][][2]string{}
	for _, area := range console.New(console.Options{Services: s, Node: &console.Node{}, Parts: coffer.WithCommonParts(s, parts)}).Areas {
		for _, r := range area.Routes {
			if !r.Spec.Auth.Public() {
				pages[area.Prefix] = append(pages[area.Prefix], [2]string{r.Method, area.Prefix + strings.NewReplacer("{", "", "}", "").Replace(r.Pattern)})
			}
		}
	}
	return pages
}

// cookies are those of a sign-in at one console, under the names of both.
func (h house) cookies(at string, who pagetest.Person) string {
	once := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	answer, err := once.PostForm(h.URL+at+"/sign-in", url.Values{"email": {who.Email}, "password": {pagetest.Password}})
	if err != nil || answer.Body.Close() != nil || len(answer.Cookies()) != 1 {
		h.T.Fatalf("the answer is %v: %v", answer, err)
	}
	return fmt.Sprintf("__Host-coffer-session=%[1]s; __Host-coffer-session-virtuoz=%[1]s", answer.Cookies()[0].Value)
}

func TestNoSessionOpensAPageOfTheOtherConsole(t *testing.T) {
	h := open(t)
	b, pages, outsider := h.trades(), guarded(), h.Joins("erlan")
	h.Grants(outsider, slices.DeleteFunc(identity.RoleNames(identity.AEVION), func(role string) bool { return role == identity.Accountant })...)
	if !slices.Contains(pages[console.Prefix], [2]string{http.MethodPost, "/console/backup"}) || len(pages[root]) == 0 {
		t.Fatalf("the pages are %v", pages)
	}
	for who, consoles := range map[pagetest.Person][2]string{
		outsider: {console.Prefix, root}, b.admin: {root, console.Prefix}, h.registers("dana", rbac.Auditor): {root, console.Prefix},
	} {
		cookies := h.cookies(consoles[0], who)
		h.Stranger().Do(http.MethodGet, consoles[0], nil, "Cookie", cookies).Reads("Sign out")
		for _, page := range pages[consoles[1]] {
			want := consoles[1] + "/sign-in"
			if page[1] == console.Prefix { // the overview leads staff of a branch to their own first page
				want = root + "/waiting"
			}
			if got := h.Stranger().Do(page[0], page[1], nil, "Cookie", cookies); !strings.HasPrefix(got.Path, want) {
				t.Errorf("%s gets %d at %s", who.Email, got.Status, page)
			}
		}
	}

	inside, outside := h.enters(b.admin), h.Enters(outsider)
	h.Wallet(outsider, 100)
	inside.Get(root + "/users/" + outsider.ID).Reads("There is no such page")
	h.walk(inside, root, func(page *pagetest.Page) { page.Lacks("erlan") })
	h.walk(outside, console.Prefix, func(page *pagetest.Page) {
		page.Lacks("zarina", "aigul", "Compliance:", "Funds:", "Escrow:", "8,000.00", b.buyer.ID, b.report)
	})
	for _, sought := range []string{b.buyer.ID, b.buyer.Email, b.entry, b.contract} {
		outside.Get("/console/search?q=" + sought).Reads("Nothing was found")
	}
	for _, path := range []string{"/customers/" + b.buyer.ID, "/customers?tenant=virtuoz", "/transactions?customer=" + b.buyer.ID, "/deliveries?tenant=virtuoz"} {
		outside.Get(console.Prefix + path).Reads("There is no such page")
	}
}

func TestAnAccountantReadsTheBooksAndNothingOfThePeople(t *testing.T) {
	h := open(t)
	b, alma, dana := h.trades(), h.Joins("alma"), h.Joins("dana")
	h.Grants(alma, identity.Accountant)
	h.Grants(dana, identity.Auditor)
	c := h.Enters(alma)
	c.Get(console.Prefix+"/books").Reads("virtuoz:customers", "virtuoz:escrow")
	c.Get(console.Prefix + "/transactions").Reads("8,000.00")
	h.walk(c, console.Prefix, func(page *pagetest.Page) { page.Lacks("zarina", "aigul", b.buyer.Email, b.report) })
	for reader, has := range map[*pagetest.Client]bool{c: true, h.Enters(dana): false} {
		for _, link := range []string{"Trial balance as CSV", "Journal as CSV"} {
			if file := reader.Get(console.Prefix + "/books").Follows(link); strings.Contains(file.Body, "virtuoz:") != has {
				t.Errorf("%s is %s", link, file.Body)
			}
		}
	}
}
