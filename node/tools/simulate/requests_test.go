package simulate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"time"

	"coffer/http/api/secret"
	"coffer/http/vaultspay/session"
)

var publicClient = &http.Client{Transport: &http.Transport{}, Timeout: time.Minute}

type object = map[string]any

// caller is somebody who calls the public routes below a prefix, through the bank's TLS proxy.
type caller struct {
	w      *world
	prefix string
	header http.Header
	key    *session.Key // encrypts the calls of VaultsPay
}

// callerOf takes the names and values of headers in turns.
func (w *world) callerOf(prefix string, headers ...string) caller {
	c := caller{w: w, prefix: prefix, header: http.Header{"Content-Type": {"application/json"}, "X-Forwarded-Proto": {"https"}}}
	return c.with(headers...)
}

func (c caller) with(headers ...string) caller {
	c.header = maps.Clone(c.header)
	for pair := range slices.Chunk(headers, 2) {
		c.header.Set(pair[0], pair[1])
	}
	return c
}

func (c caller) bearing(token string) caller { return c.with("Authorization", "Bearer "+token) }

// answer is what a route has answered.
type answer struct {
	request string
	status  int
	header  http.Header
	body    []byte
}

func (a answer) isGood() bool { return a.status < http.StatusMultipleChoices }

func (a answer) String() string { return fmt.Sprintf("%s gives %d %s", a.request, a.status, a.body) }

// call makes a request, and decodes a good answer.
func (c caller) call(method, path string, in, out any) answer {
	var body []byte
	var err error
	if in != nil {
		body, err = json.Marshal(in)
		c.w.must(err)
	}
	nonce := session.NewNonce()
	if c.key != nil {
		c = c.with("X-Session-Nonce", nonce.String())
	}
	if c.key != nil && in != nil {
		body = c.key.Seal(nonce, body)
	}
	request, err := http.NewRequestWithContext(c.w.ctx, method, c.w.node.URL()+c.prefix+path, bytes.NewReader(body))
	c.w.must(err)
	request.Header = c.header
	request.Host = c.header.Get("Host")
	a := c.w.exchange(publicClient, request)
	nonce, isEncrypted := session.ParseNonce(a.header.Get("X-Session-Nonce"))
	if isEncrypted {
		a.body, err = c.key.Open(nonce, a.body)
		c.w.must(err)
	}
	if a.isGood() && out != nil {
		c.w.must(json.Unmarshal(a.body, out))
	}
	return a
}

func (w *world) exchange(client *http.Client, request *http.Request) answer {
	response, err := client.Do(request)
	w.must(err)
	body, err := io.ReadAll(response.Body)
	_ = response.Body.Close() // It was only read.
	w.must(err)
	return answer{request: request.Method + " " + request.URL.RequestURI(), status: response.StatusCode, header: response.Header, body: body}
}

// attempt reports whether a request has succeeded. A refusal that has none of the given words ends the story.
func (c caller) attempt(method, path string, in, out any, refusals ...string) bool {
	a := c.call(method, path, in, out)
	says := func(words string) bool { return bytes.Contains(a.body, []byte(words)) }
	needsArchive := c.w.isArchiveAway && says("archive_unavailable")
	if !a.isGood() && !needsArchive && !slices.ContainsFunc(refusals, says) {
		c.w.fail(manualWorks, "%s", a)
	}
	return a.isGood()
}

func (c caller) post(path string, in, out any, refusals ...string) bool {
	return c.attempt(http.MethodPost, path, in, out, refusals...)
}

func (c caller) get(path string, out any, refusals ...string) bool {
	return c.attempt(http.MethodGet, path, nil, out, refusals...)
}

const password = "Correct horse battery 7!"

// person has an account at one API.
type person struct {
	name, id  string
	appSecret string // of the second factor
	codeAt    time.Time
}

// code returns what a person's authenticator app shows. A code works once, so the person may have to wait for the next.
func (w *world) code(p *person) string {
	const period = 30 * time.Second
	if w.clock.Now().Sub(p.codeAt) < period {
		w.clock.Advance(period)
	}
	p.codeAt = w.clock.Now()
	code, err := secret.AppCode(p.appSecret, p.codeAt)
	w.must(err)
	return code
}

// login is a token, and when it was issued.
type login struct {
	token string
	at    time.Time
}

// token returns somebody's token, and has them log in if they have none that is young enough.
func (w *world) token(who string, maxAge time.Duration, logIn func() string) string {
	if w.clock.Now().Sub(w.logins[who].at) > maxAge {
		token := logIn()
		w.logins[who] = login{token: token, at: w.clock.Now()}
	}
	return w.logins[who].token
}

// request makes a request now, and again after each restore that has forgotten it.
func (w *world) request(send func()) {
	w.requests = append(w.requests, send)
	send()
}

func (w *world) reference(kind string) string { return fmt.Sprint(kind, "-", w.steps) }
