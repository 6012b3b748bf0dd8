package contract

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
)

// apiContract is every endpoint of every surface, and what tests have seen of it.
type apiContract struct {
	endpoints []*endpoint

	mu       sync.Mutex
	seen     map[string]bool           // answers, as endpoint.answer writes them
	good     map[*endpoint]apiExchange // a success of each
	names    map[string]string         // of users, by their credentials
	isolated map[*endpoint]bool        // strangers have been there
	narrowed map[*endpoint]bool        // it has kept its rows in a range of their own time
}

// apiExchange is a request that can be sent again.
type apiExchange struct {
	origin string // the script; of several successes the one of the first counts
	user   string // who sent it, empty for nobody
	path   string // with query
	header http.Header
	body   string
}

// readContract asks a node for the documents of its surfaces.
func readContract(t *testing.T) *apiContract {
	t.Helper()
	n := startAPI(t, nil)
	return &apiContract{
		endpoints: endpointsOf(func(path string) *openapi3.T { return loadDocument(t, fetchDocument(t, n, path)) }),
		seen:      map[string]bool{}, good: map[*endpoint]apiExchange{}, names: map[string]string{}, isolated: map[*endpoint]bool{},
		narrowed: map[*endpoint]bool{},
	}
}

// find returns what answers a request: several surfaces where they share a path.
func (c *apiContract) find(r *http.Request) (found []*endpoint) {
	best := 0
	for _, e := range c.endpoints {
		method, pattern, _ := strings.Cut(e.name, " ")
		literals, ok := pathFits(pattern, r.URL.Path)
		if !ok || method != r.Method || literals < best {
			continue
		}
		if literals > best {
			best, found = literals, nil
		}
		found = append(found, e)
	}
	return found
}

// pathFits tells whether a path fits a pattern, and how many of its segments are
// there literally.
func pathFits(pattern, path string) (literals int, ok bool) {
	if fixed, _, _ := strings.Cut(pattern, "{"); !strings.HasPrefix(path, fixed) {
		return 0, false
	}
	want, got := strings.Split(pattern, "/"), strings.Split(path, "/")
	if strings.HasSuffix(pattern, "/{path}") { // which holds slashes
		got = strings.SplitN(path, "/", len(want))
	}
	if len(want) != len(got) {
		return 0, false
	}
	for i := range want {
		switch {
		case want[i] == got[i]:
			literals++
		case !strings.HasPrefix(want[i], "{"):
			return 0, false
		}
	}
	return literals, true
}

// classOf tells refusals apart that code shared by all routes gives, and that only a
// failing node can provoke. A handler that reads before it writes fails at its
// read, one that does not fails at its write, and a health route says "down"
// instead: so each of these must be seen of reads and of writes, not of each
// route. The class is empty for all other answers.
func (e *endpoint) classOf(a api.Answer) string {
	for _, code := range []string{api.CodeInternal, api.CodeOutcomeUnknown} {
		if a == e.refusal(code) {
			return fmt.Sprint(code, " of a write: ", e.route.Writes())
		}
	}
	return ""
}

// impossible are answers that commands declare for safety and no history can
// lead to.
var impossible = map[string]bool{
	// An account's debits never exceed its credits, which overflow first.
	"aevion POST /api/qpaynet/withdraw 400 amount_overflow": true,
	// The first call ends the key pair, so a second one gets 401 before anything looks at its Idempotency-Key.
	"qash POST /api/v1/partner/key/replace 409 Idempotency-Key already used with different parameters":  true,
	"mypayverse POST /api/v1/customers/key/replace 409 Idempotency key reused with a different payload": true,
	// Only version 1 gives these, and the domains' tests of refusals reach them there.
	"aevion POST /api/qgood/donations/{id}/refund 400 wallet_inactive":     true,
	"aevion POST /api/qpaynet/admin/payouts/{id}/reject 400 wallet_closed": true,
}

// ofOldKeys are the routes on which only a key from before version 7 waits for an approver. No script can have such a key, so the
// domains' tests of refusals reach these answers.
var ofOldKeys = []string{
	"POST /api/v1/user/deposit", "POST /api/v1/user/transfer", "POST /api/v1/user/payout",
	"POST /tc/api/v1/direct-transfer", "POST /cn/api/v1/refunds", "POST /cn/api/v1/reversals",
	"POST /pcs/api/v1/get-card-pan", "POST /pcs/api/v1/get-card-cvv", "POST /pcs/api/v1/get-card-expiry", "POST /pcs/api/v1/card-page-links",
	"POST /pcs/api/v1/set-pin", "POST /pcs/api/v1/activate-card", "GET /pcs/api/v1/card-production", "POST /pcs/api/v1/update-card-account",
}

func needsAnOldKey(e *endpoint, a api.Answer) bool {
	return slices.Contains(ofOldKeys, e.name) && a == e.refusal(fsm.ErrApproverRequired.Code)
}

// missing fails for every declared answer that no test has seen.
func (c *apiContract) missing(t *testing.T) {
	t.Helper()
	for name := range impossible {
		if c.seen[name] {
			t.Errorf("%s is reached, though it is said to be impossible", name)
		}
	}
	classes, all, unseen := map[string]bool{}, 0, []string(nil)
	for _, e := range c.endpoints {
		for _, a := range e.answers() {
			if c.seen[e.answer(a.Status, a.Code)] {
				classes[e.classOf(a)] = true
			}
		}
	}
	for _, e := range c.endpoints {
		if e.described == nil {
			t.Errorf("%s is in no document", e)
		}
		if strings.Contains(e.name, "{") && e.protected() && !c.isolated[e] {
			t.Errorf("no stranger has tried %s", e)
		}
		if end, _ := e.rangeEnd(t); end != "" && !c.narrowed[e] && !e.hidesTimes() {
			t.Errorf("no script lists a row with %s, so nobody has tried its %s", e, end)
		}
		if all++; !c.seen[e.success()] {
			unseen = append(unseen, e.success())
		}
		for _, a := range e.answers() {
			if slices.Contains(e.route.Spec.Media, "text/event-stream") && !slices.Contains(e.route.Spec.Codes, a.Code) {
				continue // roads send successes again, and this one has no end; walkStreams tries who may listen
			}
			if a.Code == ledger.ErrNotReady.Code {
				continue // The leader ends this state by itself within milliseconds of an upgrade, and nothing holds it back.
			}
			if needsAnOldKey(e, a) {
				continue
			}
			name, class := e.answer(a.Status, a.Code), e.classOf(a)
			if all++; !c.seen[name] && !impossible[name] && !e.ofAct(a) && (class == "" || !classes[class]) {
				unseen = append(unseen, name)
			}
		}
	}
	if len(unseen) > 0 {
		t.Errorf("%d of %d declared answers are never reached:\n%s", len(unseen), all, strings.Join(unseen, "\n"))
	}
	t.Logf("%d answers of %d endpoints are declared and reached", all-len(unseen), len(c.good))
}

// saw checks one answer against the contract and notes it.
func (c *apiContract) saw(t testing.TB, origin string, sent *http.Request, body string, got *http.Response, answer []byte) {
	found := c.find(sent)
	if len(found) == 0 || got.StatusCode == http.StatusMisdirectedRequest || got.StatusCode == http.StatusRequestURITooLong {
		return
	}
	if got.StatusCode == http.StatusUnauthorized && got.Header.Get("WWW-Authenticate") == "" {
		t.Errorf("%s %s: a 401 has no challenge", sent.Method, sent.URL.Path)
	}
	var first error
	for _, e := range found {
		answered, err := e.judge(got, answer)
		if err == nil {
			e.checkDescribed(t, sent, got, answer)
			c.note(e, answered, got.StatusCode, apiExchange{
				origin: origin, user: c.userOf(sent), path: sent.URL.RequestURI(), header: sent.Header.Clone(), body: body,
			})
			return
		}
		if first == nil {
			first = err
		}
	}
	t.Error(first)
}

// note remembers an answer, and a success to be sent again.
func (c *apiContract) note(e *endpoint, answered string, status int, sent apiExchange) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.seen[answered] = true
	if status >= http.StatusMultipleChoices || sent.origin == "" {
		return
	}
	if known, has := c.good[e]; !has || sent.origin < known.origin {
		sent.header.Del("Authorization")
		if e.takesHeaders() { // roads choose whether to encrypt
			sent.header.Del("X-Session-Nonce")
			sent.header.Set(headerEncryption, "false")
		}
		if e.ofMembers() && e.protected() && roleOf(sent.user) == rbac.Customer && sent.user != machine {
			sent.user = roadCustomer
		}
		c.good[e] = sent
	}
}

// knows remembers whose credential it is.
func (c *apiContract) knows(credential, name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.names[credential] = name
}

// userOf is who sends a request. Somebody who has signed in by a script is as good
// as ann, a key pair as that of partner.
func (c *apiContract) userOf(sent *http.Request) string {
	credential := credentialOf(sent.Header)
	if credential == "" {
		return ""
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if name, known := c.names[credential]; known {
		return name
	}
	if sent.Header.Get("Authorization") == "" {
		return "partner"
	}
	if sent.Header.Get("X-Device-Id") != "" {
		return "app"
	}
	return "ann"
}

// reached lists the endpoints with a known success.
func (c *apiContract) reached() []*endpoint {
	return slices.SortedFunc(maps.Keys(c.good), func(a, b *endpoint) int { return strings.Compare(a.String(), b.String()) })
}

func (c *apiContract) writes() []*endpoint {
	return slices.DeleteFunc(c.reached(), func(e *endpoint) bool { return !e.route.Writes() })
}

// neverDry tells that what answers a request has no dry run.
func (c *apiContract) neverDry(r *http.Request) bool {
	return slices.ContainsFunc(c.find(r), func(e *endpoint) bool { return e.route.Spec.NoDryRun || e.route.Spec.ReadOnly })
}

// takesKey tells that what answers a request honours Idempotency-Key.
func (c *apiContract) takesKey(r *http.Request) bool {
	return slices.ContainsFunc(c.find(r), func(e *endpoint) bool { return e.area.Idempotent(e.route) })
}
