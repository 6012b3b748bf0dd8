//go:build linux

package rig

import (
	"cmp"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	ledger "coffer/http/ledger/client"
)

// behaviour is what a proxy does with one request. It gets the node's answer by calling forward.
type behaviour func(w http.ResponseWriter, r *http.Request, forward func() *httptest.ResponseRecorder)

func relay(w http.ResponseWriter, answer *httptest.ResponseRecorder, body []byte) {
	maps.Copy(w.Header(), answer.Header())
	w.WriteHeader(answer.Code)
	_, _ = w.Write(body) // The client may have left.
}

func passes(w http.ResponseWriter, _ *http.Request, forward func() *httptest.ResponseRecorder) {
	answer := forward()
	relay(w, answer, answer.Body.Bytes())
}

func hangs(_ http.ResponseWriter, r *http.Request, _ func() *httptest.ResponseRecorder) {
	_, _ = io.Copy(io.Discard, r.Body) // Only then does the server notice that the client leaves.
	<-r.Context().Done()
}

func losesTheAnswer(_ http.ResponseWriter, _ *http.Request, forward func() *httptest.ResponseRecorder) {
	forward()
	panic(http.ErrAbortHandler)
}

// cuts sends half of the answer, under the length of the whole or of that half.
func cuts(hidesIt bool) behaviour {
	return func(w http.ResponseWriter, _ *http.Request, forward func() *httptest.ResponseRecorder) {
		answer := forward()
		length := answer.Body.Len()
		half := answer.Body.Bytes()[:length/2]
		if hidesIt {
			length = len(half)
		}
		answer.Header().Set("Content-Length", strconv.Itoa(length))
		relay(w, answer, half)
	}
}

func dropsHeaders(w http.ResponseWriter, _ *http.Request, forward func() *httptest.ResponseRecorder) {
	answer := forward()
	answer.Header().Del("Coffer-Index")
	relay(w, answer, answer.Body.Bytes())
}

// answers does not forward the request. Names and values of headers come in turns.
func answers(status int, body string, headers ...string) behaviour {
	return func(w http.ResponseWriter, _ *http.Request, _ func() *httptest.ResponseRecorder) {
		for i := 0; i < len(headers); i += 2 {
			w.Header().Set(headers[i], headers[i+1])
		}
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body) // The client may have left.
	}
}

// refusesAs answers as a node does.
func refusesAs(status int, code string, headers ...string) behaviour {
	return answers(status, fmt.Sprintf(`{"status":%d,"code":%q,"detail":"as the test says"}`, status, code), headers...)
}

// onlyAsRepeat passes a request only if it asks the ledger to remember a refusal.
func onlyAsRepeat(w http.ResponseWriter, r *http.Request, forward func() *httptest.ResponseRecorder) {
	if r.Header.Get("Coffer-Repeat") != "true" {
		refusesAs(http.StatusBadRequest, "not_marked_as_repeat")(w, r, forward)
		return
	}
	passes(w, r, forward)
}

var (
	limits          = refusesAs(http.StatusTooManyRequests, "rate_limit_exceeded", "Retry-After", "3600")
	maintenancePage = answers(http.StatusOK, "<h1>Back soon</h1>", "Content-Type", "text/html")
)

// proxy stands before a node. It shows its behaviours one after another, and then keeps the last.
type proxy struct {
	behaviours []behaviour
	// isMisnamed lets the client call it under a name that its certificate lacks.
	hasTLS, isMisnamed bool
}

func doing(behaviours ...behaviour) proxy { return proxy{behaviours: behaviours} }

// attempt is one call of a scenario. After the first, each repeats the idempotency key that the first has reported.
type attempt struct {
	isShort bool // it has one second
	code    string
	isFinal bool
	says    string
}

type clientFailure struct {
	name    string
	proxies []proxy
	calls   []attempt
	booked  int64 // how often the payment is in the ledger in the end
	debit   string
}

var (
	succeeds    = attempt{code: "ok"}
	isUnknown   = attempt{code: "outcome_unknown"}
	timesOut    = attempt{code: "outcome_unknown", isShort: true}
	trustedNode = proxy{behaviours: []behaviour{passes}, hasTLS: true}
	badNode     = proxy{behaviours: []behaviour{passes}, hasTLS: true, isMisnamed: true}
)

// failures are what every client must get through.
func failures(killLeader func()) []clientFailure {
	killsTheLeader := func(_ http.ResponseWriter, _ *http.Request, forward func() *httptest.ResponseRecorder) {
		forward()
		killLeader()
		panic(http.ErrAbortHandler)
	}
	mustNotBeAsked := refusesAs(http.StatusConflict, "asked_again")
	return []clientFailure{
		{name: "a node hangs", proxies: []proxy{doing(hangs, mustNotBeAsked), doing(passes)}, calls: []attempt{timesOut, succeeds}, booked: 1},
		{name: "a private authority", proxies: []proxy{trustedNode}, calls: []attempt{succeeds}, booked: 1},
		{name: "one bad certificate", proxies: []proxy{badNode, trustedNode}, calls: []attempt{succeeds}, booked: 1},
		{name: "only bad certificates", proxies: []proxy{badNode, badNode}, calls: []attempt{{code: "unavailable", says: "cert"}}},
		{name: "a maintenance page", proxies: []proxy{doing(maintenancePage)}, calls: []attempt{timesOut}},
		{name: "a foreign 200, then a node", proxies: []proxy{doing(maintenancePage), doing(passes)}, calls: []attempt{succeeds}, booked: 1},
		{name: "an empty 200", proxies: []proxy{doing(answers(200, ""), passes)}, calls: []attempt{succeeds}, booked: 1},
		{name: "foreign JSON", proxies: []proxy{doing(answers(200, `{"id":"1"}`, "Content-Type", "application/json"), passes)}, calls: []attempt{succeeds}, booked: 1},
		{name: "a firewall before one node", proxies: []proxy{doing(answers(403, `{"code":"denied"}`)), doing(passes)}, calls: []attempt{succeeds}, booked: 1},
		{name: "a redirect", proxies: []proxy{doing(answers(307, "", "Location", "/elsewhere"), mustNotBeAsked)}, calls: []attempt{{code: "unexpected_answer"}}},
		{name: "a proxy drops headers", proxies: []proxy{doing(dropsHeaders, mustNotBeAsked)}, calls: []attempt{succeeds}, booked: 1},
		{name: "a cut answer", proxies: []proxy{doing(cuts(false), cuts(true), onlyAsRepeat)}, calls: []attempt{succeeds}, booked: 1},
		{name: "429", proxies: []proxy{doing(limits)}, calls: []attempt{{code: "rate_limit_exceeded"}}},
		{name: "429 after a doubt", proxies: []proxy{doing(losesTheAnswer, limits, limits, passes)}, calls: []attempt{isUnknown, isUnknown, succeeds}, booked: 1},
		{name: "a foreign 400 after a doubt", proxies: []proxy{doing(losesTheAnswer, answers(400, "no"))}, calls: []attempt{isUnknown, isUnknown}, booked: 1},
		{
			name: "a revoked key after a doubt", proxies: []proxy{doing(losesTheAnswer, refusesAs(401, "unauthorized", "Coffer-Index", "1:9"))},
			calls: []attempt{isUnknown, isUnknown}, booked: 1,
		},
		{name: "a node fails inside", proxies: []proxy{doing(refusesAs(500, "internal_error", "Coffer-Index", "1:9"))}, calls: []attempt{isUnknown}},
		{
			name: "the ledger refuses after a doubt", proxies: []proxy{doing(losesTheAnswer, limits, onlyAsRepeat, limits)}, debit: "seller",
			calls: []attempt{isUnknown, {code: "insufficient_funds", isFinal: true}, {code: "rate_limit_exceeded"}},
		},
		{name: "the leader is killed", proxies: []proxy{doing(killsTheLeader, passes)}, calls: []attempt{succeeds}, booked: 1},
	}
}

// start returns the address of the proxy, and the certificate of its authority.
func (p proxy) start(t *testing.T, node *Node) (address, ca string) {
	var requests atomic.Int64
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		at := min(int(requests.Add(1)), len(p.behaviours)) - 1
		p.behaviours[at](w, r, func() *httptest.ResponseRecorder { return forward(node, r) })
	}))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	t.Cleanup(server.Close)
	if !p.hasTLS {
		server.Start()
		return server.URL, ""
	}
	server.StartTLS()
	ca = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	if p.isMisnamed {
		return strings.Replace(server.URL, "127.0.0.1", "localhost", 1), ca
	}
	return server.URL, ca
}

func forward(node *Node, r *http.Request) *httptest.ResponseRecorder {
	answer := httptest.NewRecorder()
	toNode := &httputil.ReverseProxy{Rewrite: func(p *httputil.ProxyRequest) { p.SetURL(&url.URL{Scheme: "http", Host: node.HTTP}) }}
	toNode.ServeHTTP(answer, r)
	return answer
}

// callOrder is a line for a program of testdata/clients/calls-*.
type callOrder struct {
	URLs           []string              `json:"urls"`
	Key            string                `json:"key"`
	CA             string                `json:"ca"`
	Tour           bool                  `json:"tour"`
	Transaction    ledger.NewTransaction `json:"transaction"`
	IdempotencyKey string                `json:"idempotencyKey"`
	TimeoutMs      int64                 `json:"timeoutMs"`
	Receiver       string                `json:"receiver,omitempty"`
	Verify         *signedWebhook        `json:"verify,omitempty"`
}

type callResult struct {
	Code, Key, Message string
	Final              bool
	Secrets            []string
}

// startCaller starts such a program, and returns the function that gives it an order.
func startCaller(t *testing.T, l Language) func(*testing.T, callOrder) callResult {
	var messages strings.Builder
	process := installProgram(t, l, "calls").Command(t, "exec "+l.Run)
	process.Stderr = &messages
	input, errInput := process.StdinPipe()
	output, errOutput := process.StdoutPipe()
	if err := cmp.Or(errInput, errOutput, process.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = process.Wait() }) // The end of the test has killed it.
	orders, results := json.NewEncoder(input), json.NewDecoder(output)
	return func(t *testing.T, order callOrder) (result callResult) {
		if err := cmp.Or(orders.Encode(order), results.Decode(&result)); err != nil {
			t.Fatalf("%v, %v\n%s", err, process.Wait(), &messages)
		}
		return result
	}
}

func openAccounts(t *testing.T, books *ledger.Client, types map[string]string) {
	for name, kind := range types {
		if _, err := books.OpenAccount(t.Context(), ledger.NewAccount{Name: name, Type: kind, Currency: "EUR"}); err != nil {
			t.Fatal(err)
		}
	}
}

func paying(debit, credit string, amount int64) ledger.NewTransaction {
	return ledger.NewTransaction{Postings: []ledger.Posting{{Debit: debit, Credit: credit, Amount: amount}}}
}

func TestEveryClientHasTheSameCallsAndGetsThroughTheSameFailures(t *testing.T) {
	t.Parallel()
	c := New(t)
	for _, l := range languages {
		t.Run(l.Name, func(t *testing.T) {
			call := startCaller(t, l)
			key, urls, books := createLedger(t, c, l.Name)
			openAccounts(t, books, map[string]string{"bank": "asset", "ann": "liability", "seller": "liability", "fees": "revenue"})
			if _, err := books.Post(t.Context(), paying("bank", "ann", 1000)); err != nil {
				t.Fatal(err)
			}
			toured := call(t, callOrder{URLs: urls, Key: key, Tour: true, TimeoutMs: Patience.Milliseconds()})
			if want := `["invalid_request",true,201,"insufficient_funds",450,4,1507,57,1000,"whsec_",1,0,2,true,"%PDF",[34,0,33,33],true,466,416]`; toured.Message != want {
				t.Errorf("the calls give %+v, want %s", toured, want)
			}
			checkWebhookCalls(t, c, l, call)

			leader := c.Leader()
			follower := c.Others(leader)[0]
			for i, s := range failures(leader.Kill) {
				payee := fmt.Sprint("payee-", i)
				openAccounts(t, books, map[string]string{payee: "liability"})
				s.play(t, call, follower, callOrder{Key: key, Transaction: paying(cmp.Or(s.debit, "bank"), payee, 1000)})
				if got, err := books.Account(t.Context(), payee); err != nil || got.Balance != 1000*s.booked {
					t.Errorf("%s: the payee has %d, want %d (%v)", s.name, got.Balance, 1000*s.booked, err)
				}
			}
			leader.Start()
		})
	}
}

func (s clientFailure) play(t *testing.T, call func(*testing.T, callOrder) callResult, node *Node, order callOrder) {
	for _, p := range s.proxies {
		address, ca := p.start(t, node)
		order.URLs = append(order.URLs, address)
		order.CA = cmp.Or(order.CA, ca)
	}
	for i, want := range s.calls {
		order.TimeoutMs = 60_000
		if want.isShort {
			order.TimeoutMs = 1000
		}
		got := call(t, order)
		if got.Code != want.code || got.Final != want.isFinal || !strings.Contains(got.Message, want.says) {
			t.Errorf("%s, call %d: got %+v, want %+v", s.name, i+1, got, want)
		}
		order.IdempotencyKey = cmp.Or(order.IdempotencyKey, got.Key)
	}
}
