package contract

import (
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
)

// historyPage matches the only pages that may need the archive, because they ask for history: a customer's
// transactions, an entry, an object's events, statements of a period, the exports of such lists, and a search for an old payment.
var historyPage = regexp.MustCompile(`/transactions(\?(wallet|customer)=|\.csv)|/ledger/\d|/history/|/accounts/[^/?]+(/statement)?\?|report=journal|/search\?q=(tx|po)_`)

// staffBrowser keeps the cookies of a member of staff.
type staffBrowser struct {
	url  string
	http *http.Client
}

// enterOffices signs in somebody who decides in the main console, and the stories' staff of the other offices.
func (b *agedBank) enterOffices() staffBrowser {
	s := b.hires("gina", identity.MoneyAdmin, identity.QGoodAdmin, identity.OnCall)
	s.signsIn(b.t, "/console/virtuoz", "compliance")
	s.signsIn(b.t, "/console/mypayverse", "admin")
	return s
}

// hires signs somebody new in to the main console.
func (b *agedBank) hires(name string, roles ...string) staffBrowser {
	who := subject(signUp(b.t, b.node, name))
	for _, role := range roles {
		operate(b.t, b.node, identity.GrantRole, identity.RoleChange{Subject: who, Role: role})
	}
	jar, err := cookiejar.New(nil)
	b.check(err)
	s := staffBrowser{b.node.URL(), &http.Client{Jar: jar, Timeout: patience}}
	s.signsIn(b.t, "/console", name)
	return s
}

func (s staffBrowser) signsIn(t *testing.T, office, name string) {
	t.Helper()
	status, page := s.open(t, office+"/sign-in", url.Values{"email": {name + "@example.org"}, "password": {apiPassword}})
	if status != http.StatusOK || !strings.Contains(page, "Sign out") {
		t.Fatalf("%s is not signed in at %s: %d %s", name, office, status, page)
	}
}

// open gets a page, or posts a form, and follows redirects.
func (s staffBrowser) open(t *testing.T, path string, form url.Values) (status int, page string) {
	t.Helper()
	var response *http.Response
	var err error
	if form == nil {
		response, err = s.http.Get(s.url + path)
	} else {
		response, err = s.http.PostForm(s.url+path, form)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(body)
}

var (
	consoleLink = regexp.MustCompile(`<a [^>]*href="(/console[^"#]*)`)
	matterLink  = regexp.MustCompile(`href="(/console/waiting/[^"]+)"`)
	consoleForm = regexp.MustCompile(`(?s)<form [^>]*action="([^"]+)".*?</form>`)
	hiddenInput = regexp.MustCompile(`<input type="hidden" name="([^"]+)" value="([^"]*)"`)
	varyingPart = regexp.MustCompile(`\?.*|[^/?]*[0-9A-Z][^/?]*`)
)

// decides approves one of AEVION's old payouts, and rejects the wish to refund an archived payment.
func (s staffBrowser) decides(t *testing.T) {
	_, queue := s.open(t, "/console/waiting", nil)
	var payout, refund string
	for _, link := range matterLink.FindAllStringSubmatch(queue, -1) {
		_, card := s.open(t, link[1], nil)
		switch {
		case strings.Contains(card, "The history of this item is unavailable"):
			refund = card
		case payout == "" && strings.Contains(card, "Payout to ann"):
			payout = card
		}
	}
	s.presses(t, payout, ">Send ", "Approved")
	s.presses(t, refund, ">Reject request", "Rejected the request")
}

// presses sends the form of a page that has a button, and wants the next page to say what was done.
func (s staffBrowser) presses(t *testing.T, page, button, done string) {
	t.Helper()
	for _, form := range consoleForm.FindAllStringSubmatch(page, -1) {
		if !strings.Contains(form[0], button) {
			continue
		}
		fields := url.Values{"reason": {"It is too late."}}
		for _, input := range hiddenInput.FindAllStringSubmatch(form[0], -1) {
			fields.Set(input[1], html.UnescapeString(input[2]))
		}
		if status, next := s.open(t, form[1], fields); status != http.StatusOK || !strings.Contains(next, done) {
			t.Errorf("%s leads to %d %s", button, status, next)
		}
		return
	}
	t.Errorf("no card has the button %s: %s", button, page)
}

// maxOfAShape bounds how many pages are opened whose addresses differ only in ids and parameters.
// Every matter of the queue is opened.
const maxOfAShape = 3

// browses follows the links of the console from its overviews on, and wants every page to open.
func (s staffBrowser) browses(t *testing.T) {
	paths, opened := []string{"/console", "/console/virtuoz", "/console/mypayverse"}, map[string]int{}
	for i := 0; i < len(paths); i++ {
		status, page := s.open(t, paths[i], nil)
		if status >= http.StatusInternalServerError {
			t.Errorf("%s answers %d", paths[i], status)
		}
		for _, link := range consoleLink.FindAllStringSubmatch(page, -1) {
			path := html.UnescapeString(link[1])
			shape := varyingPart.ReplaceAllString(path, "*")
			enough := opened[shape] >= maxOfAShape && !strings.Contains(path, "/waiting/")
			if !enough && !historyPage.MatchString(path) && !slices.Contains(paths, path) {
				opened[shape]++
				paths = append(paths, path)
			}
		}
	}
}
