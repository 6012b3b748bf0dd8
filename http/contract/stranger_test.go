package contract

import (
	"crypto/rand"
	"maps"
	"net/http"
	"regexp"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/http/api/apitest"
)

const anotherUser = "another user"

// strangers are who must not find what belongs to others: another user of the
// surface, and a user of another tenant who has got hold of a credential.
func (w *apiWitness) strangers() map[string]apitest.User {
	if w.surface == book.Platform && w.others == nil { // A key without a route's scope would be refused for that alone.
		w.others = map[string]apitest.User{anotherUser: ledgerAccount(w.t, w.node, "stranger.all"), "another tenant": ledgerAccount(w.t, w.node, "foreign-stranger.all")}
	}
	if own, ok := doors[w.surface]; ok && w.others == nil {
		w.others = map[string]apitest.User{anotherUser: own.account(w.t, w.node, "stranger"), "another tenant": own.account(w.t, w.node, "foreign-stranger")}
	}
	if w.others == nil {
		w.others = map[string]apitest.User{
			anotherUser:      account(w.t, w.node, w.surface, "stranger"),
			"another tenant": signUpIn(w.t, w.node, w.anotherTenant(), "stranger").inScripts("stranger"),
		}
	}
	return w.others
}

func (w *apiWitness) anotherTenant() string {
	if w.surface == identity.VirtuOZ {
		return identity.AEVION
	}
	return identity.VirtuOZ
}

// shared are objects that strangers may use: a path holds a secret, everybody votes, or it
// names a place or a day.
var shared = map[string]bool{
	"POST /api/qpaynet/requests/{id}/pay": true, "POST /api/qchaingov/proposals/{id}/votes": true,
	"GET /us/api/v1/states/{countryId}": true, "GET /us/api/v1/cities/{stateId}": true, "GET /tme/api/v1/settlements/{date}": true,
	"GET /api/veilnetx-ledger/entries/{id}/proof": true, // public, but for its content
}

// common is what everybody of a tenant knows of. Those of another tenant do not.
var common = map[string]bool{
	"GET /api/qgood/campaigns/{id}": true, "GET /api/qgood/campaigns/{id}/donations": true,
	"POST /api/qgood/campaigns/{id}/donations": true, "POST /api/qgood/campaigns/{id}/close": true,
	"GET /api/v1/partner/users/{userId}": true, "POST /api/v1/partner/deposits/{id}/reverse": true,
}

// isolate sends the success of a protected route with an object in its path again,
// as strangers do. They get what an id gives that nobody has. It is enough to try
// each route once.
func (w *apiWitness) isolate(sent *http.Request, body string, got *http.Response) {
	found := w.contract.find(sent)
	if w.once || len(found) == 0 || got.StatusCode >= http.StatusMultipleChoices {
		return
	}
	e := found[0]
	_, always := doors[w.surface] // their lists show strangers, so it must not matter which script is first
	if !e.protected() || !strings.Contains(e.name, "{") || !w.contract.first(e) && !always || shared[e.name] {
		return
	}
	for who, stranger := range w.strangers() {
		if common[e.name] && who == anotherUser {
			continue
		}
		ask := func(path string) string {
			r := sent.Clone(sent.Context())
			r.URL.Path, r.URL.RawPath = path, ""
			r.Header.Del("Idempotency-Key")
			for _, scheme := range e.surface.Schemes {
				r.Header.Del(scheme.Header)
			}
			maps.Copy(r.Header, stranger.Header)
			if e.route.Writes() && !e.route.Spec.NoDryRun {
				r.URL.RawQuery = "dryRun=true" // a stranger who succeeds must not spoil the script
			}
			response, answer, err := apiSend(r, body)
			if err != nil {
				w.t.Fatal(err)
			}
			w.contract.saw(w.t, "", r, body, response, answer)
			return answerText(response, answer)
		}
		if own, unknown := ask(sent.URL.Path), ask(e.unknown(sent.URL.Path)); own != unknown {
			w.t.Errorf("%s answers %s\n%s\nand of an unknown id\n%s", e, who, own, unknown)
		}
	}
}

// first tells once that no stranger has been at an endpoint.
func (c *apiContract) first(e *endpoint) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	been := c.isolated[e]
	c.isolated[e] = true
	return !been
}

var idForm = regexp.MustCompile(`[0-9a-f]{8,}$|[0-9]+$`)

// unknown is a path whose objects have the same form and do not exist.
func (e *endpoint) unknown(path string) string {
	_, pattern, _ := strings.Cut(e.name, " ")
	segments := strings.Split(path, "/")
	for i, wanted := range strings.Split(pattern, "/") {
		if strings.HasPrefix(wanted, "{") {
			segments[i] = idForm.ReplaceAllStringFunc(segments[i], func(known string) string {
				if known == segments[i] && e.ofApps() {
					return "987654321" // small numbers are all taken
				}
				return strings.Map(func(rune) rune { return rune("123456789"[rand.Text()[0]%9]) }, known)
			})
		}
	}
	return strings.Join(segments, "/")
}
