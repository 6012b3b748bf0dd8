package contract

import (
	"bytes"
	"crypto/rand"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"coffer/http/api/apitest"
	"coffer/node"
)

// apiWitness is the client of a script. It checks every answer against the
// contract. Before each write it asks for a dry run, which must answer the same
// and change nothing. It gives each write a key, and repeats it when it went well.
type apiWitness struct {
	t        testing.TB
	contract *apiContract
	node     *node.Node
	surface  string
	others   map[string]apitest.User // see strangers
	origin   string                  // of what it sees
	once     bool                    // no dry runs and repeats: they would count against rate limits
}

// RoundTrip sends a request.
func (w *apiWitness) RoundTrip(r *http.Request) (*http.Response, error) {
	body := ""
	if r.Body != nil {
		content, err := io.ReadAll(r.Body)
		if err != nil {
			return nil, err
		}
		body = string(content)
	}
	expected := ""
	if w.dries(r) {
		tried, answer, err := w.try(r, body)
		if err != nil {
			return nil, err
		}
		expected = answerText(tried, answer)
		w.isolate(r, body, tried) // before the write, which may be the end of its object
	}
	ofApp := (w.surface == "vaultspay" || w.surface == virtuoz) && !w.once && !encrypts(r) && w.contract.neverDry(r)
	keyed := (w.dries(r) || ofApp || r.Method == http.MethodPut) && r.Header["Idempotency-Key"] == nil && w.contract.takesKey(r)
	if keyed {
		r.Header.Set("Idempotency-Key", rand.Text())
	}
	response, answer, err := apiSend(r, body)
	if err != nil {
		return nil, err
	}
	if keyed && response.StatusCode < http.StatusMultipleChoices {
		w.repeat(r, body, answer)
		w.reuse(r, body)
	}
	checkOutput(w.t, string(answer))
	w.contract.saw(w.t, w.origin, r, body, response, answer)
	if r.Method == http.MethodGet || w.contract.neverDry(r) {
		w.isolate(r, body, response)
	}
	if r.Method == http.MethodGet {
		w.narrow(r, response, answer)
	}
	if expected == "" {
		return response, nil
	}
	if got := answerText(response, answer); got != expected && !fromKey(response, answer) {
		w.t.Errorf("%s %s: the dry run answered\n%s\nthe call answered\n%s", r.Method, r.URL.Path, expected, got)
	}
	return response, nil
}

// shownOnce are the members of answers that a repeated request does not get.
var shownOnce = regexp.MustCompile(`,"(secret|key|notifySecret|apiSecret|signingSecret|clientSecret|signing_secret|webhookSecret)":"[^"]*"|,"token":"mpv_live_[^"]*"`)

// repeat sends a write again under its key: the same answer, and nothing else.
func (w *apiWitness) repeat(r *http.Request, body string, first []byte) {
	response, answer, err := apiSend(r, body)
	again := first
	if !strings.HasPrefix(r.URL.Path, "/ledger/") { // The clients of the ledger API repeat by themselves, so they get all again.
		again = shownOnce.ReplaceAll(first, nil)
	}
	switch {
	case err != nil:
		w.t.Error(err)
	case response.StatusCode == http.StatusUnauthorized: // the write has ended the session
	case response.Header.Get("Idempotent-Replayed") != "true" || !bytes.Equal(again, answer):
		w.t.Errorf("%s %s answers\n%s\nand under the same key %s\n%s", r.Method, r.URL.Path, first, response.Status, answer)
	}
}

// reuse sends another write under the key of one that went well.
func (w *apiWitness) reuse(r *http.Request, body string) {
	if e := w.contract.find(r)[0]; w.surface == virtuoz || e.ofLedgers() {
		w.reuseStrictly(e, r, body)
		return
	}
	other := `{"another":1}`
	if strings.HasPrefix(body, "{") && len(body) > len("{}") {
		other = `{"another":1,` + body[1:]
	}
	r = r.Clone(r.Context())
	r.Header.Set("Content-Type", "application/json")
	response, answer, err := apiSend(r, other)
	if err != nil {
		w.t.Error(err)
		return
	}
	w.contract.saw(w.t, "", r, other, response, answer)
	if response.StatusCode < http.StatusBadRequest {
		w.t.Errorf("%s %s takes another body under the same key: %s", r.Method, r.URL.Path, response.Status)
	}
}

// fromKey tells that an answer comes from an idempotency key that was used
// before. A dry run looks at no keys.
func fromKey(r *http.Response, body []byte) bool {
	return r.Header.Get("Idempotent-Replayed") == "true" || bytes.Contains(body, []byte("idempotency_key_body_mismatch")) ||
		bytes.Contains(body, []byte(`"code":"idempotency_key_reused"`)) || bytes.Contains(body, []byte("Idempotency key reused")) ||
		bytes.Contains(body, []byte("Idempotency-Key already used")) || bytes.Contains(body, []byte("IDEMPOTENCY_KEY_IN_USE"))
}

// dries tells whether a request is a write that can be dry and is not already.
func (w *apiWitness) dries(r *http.Request) bool {
	writes := slices.Contains([]string{http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete}, r.Method)
	return writes && !w.once && !encrypts(r) && !strings.Contains(r.URL.RawQuery, "dryRun") && !w.contract.neverDry(r)
}

// dryAttempts is how often a dry run is watched: the leader may append an entry of
// its own at the same time, but not each time.
const dryAttempts = 3

// try sends the dry run of a write.
func (w *apiWitness) try(r *http.Request, body string) (response *http.Response, answer []byte, err error) {
	dry := r.Clone(r.Context())
	query := dry.URL.Query()
	query.Set("dryRun", "true")
	dry.URL.RawQuery = query.Encode()
	for range dryAttempts {
		before := applied(w.t, w.node)
		if response, answer, err = apiSend(dry, body); err != nil {
			return nil, nil, err
		}
		if applied(w.t, w.node) == before {
			w.checkDry(r, response)
			return response, answer, nil
		}
	}
	w.t.Errorf("%s %s: a dry run commits", r.Method, r.URL.Path)
	return response, answer, nil
}

// checkDry wants the header on everything a route has answered.
func (w *apiWitness) checkDry(r *http.Request, response *http.Response) {
	early := response.StatusCode == http.StatusUnauthorized || response.StatusCode == http.StatusNotFound ||
		response.StatusCode == http.StatusMethodNotAllowed || response.StatusCode == http.StatusForbidden
	if response.Header.Get("Coffer-Dry-Run") != "true" && !early {
		w.t.Errorf("%s %s: a dry run answers %d without Coffer-Dry-Run", r.Method, r.URL.Path, response.StatusCode)
	}
}

// apiSend sends a request with a body and reads the answer whole.
func apiSend(r *http.Request, body string) (*http.Response, []byte, error) {
	r = r.Clone(r.Context())
	r.Body, r.ContentLength = nil, 0
	if encrypts(r) {
		body = encrypt(r, body)
	}
	if body != "" {
		r.Body, r.ContentLength = io.NopCloser(strings.NewReader(body)), int64(len(body))
	}
	response, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		return nil, nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil {
		answer, err = decrypt(response, answer)
	}
	if err != nil {
		return nil, nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(answer))
	return response, answer, nil
}

// passingParts are the parts of an answer that differ from call to call. A dry run
// hides the balance of a payee, and opens no page at Stripe.
var passingParts = regexp.MustCompile(`"request_id":"[^"]*"|"url":"[^"]*/(qpaynet/deposit\?|pay/cs_)[^"]*"|\bRF\d{11}\b|"toBalance(Kzt|Cents)":(\d+|null)|eyJ[A-Za-z0-9_.-]+|whsec_[A-Za-z0-9+/]{43}=|(qpn_live|qash_key_live|qash_secret_live|whsec)_[A-Za-z0-9_-]+|aev-mask-[0-9a-f]+|\b[a-z]{2,5}_[0-9a-f]{32}\b|\b[0-9a-f]{64}\b|\d{4}-\d\d-\d\dT[\d:.]+Z`)

// screenedStatus is what the ledger API says of a party or a payee, whom a dry run does not screen.
var screenedStatus = regexp.MustCompile(`"status":"(clear|review|blocked|rejected)","set":\d+}`)

// answerText is an answer without what differs from call to call.
func answerText(r *http.Response, body []byte) string {
	body = screenedStatus.ReplaceAll(body, nil)
	members := strings.Split(withoutDrawn(withoutShortIDs(string(body))), `,"`)
	for i, member := range members {
		if i > 0 {
			member = `,"` + member
		}
		text, known := steadyMembers.Load(member)
		if !known {
			text = passingParts.ReplaceAllString(member, "…")
			steadyMembers.Store(member, text)
		}
		members[i] = text.(string)
	}
	return r.Status + " " + strings.Join(members, "")
}

// steadyMembers remembers members without their passingParts: most come again, and the search is slow.
var steadyMembers sync.Map
