// Package client calls Coffer's ledger API. It needs only the standard library.
//
// Every write gets an idempotency key, and is repeated on any of the nodes until its outcome is known,
// so it counts once through a change of leader. If that is not known in time, the [Error] has the code
// outcome_unknown and the key: repeat the call [WithKey]. To be safe from a crash of your own program
// too, give transactions and holds a reference.
//
// Amounts are minor units, and dates are written like 2026-11-30. A [Client] is safe for concurrent use.
package client

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"
)

// Config says where a ledger is.
type Config struct {
	// URLs are the addresses of some nodes of one cluster, such as https://ledger-1.example.org.
	URLs []string
	// Key is an API key of the ledger.
	Key string
	// Patience is how long a call is tried, unless its context ends earlier. It is a minute if it is zero.
	Patience time.Duration
	// Transport may be nil. Give one for a certificate authority of your own.
	Transport http.RoundTripper
}

// Client is one ledger.
type Client struct {
	nodes         []string
	authorization string
	patience      time.Duration
	web           *http.Client
	current       atomic.Uint32 // counts the changes of node
	queue         queue
}

// New checks a configuration, and calls nobody.
func New(c Config) (*Client, error) {
	if len(c.URLs) == 0 || c.Key == "" || !isVisible(strings.TrimSpace(c.Key)) {
		return nil, errors.New("coffer: a client needs URLs and a Key")
	}
	client := &Client{authorization: "Bearer " + strings.TrimSpace(c.Key), patience: cmp.Or(c.Patience, time.Minute)}
	for i, address := range c.URLs {
		u, err := url.Parse(address)
		if err != nil || u.Host == "" || u.RawQuery != "" || u.Scheme != "http" && u.Scheme != "https" {
			return nil, fmt.Errorf("coffer: URLs[%d] is not like https://HOST", i)
		}
		client.nodes = append(client.nodes, strings.TrimSuffix(strings.TrimRight(address, "/"), prefix)+prefix)
	}
	if c.Transport == nil {
		c.Transport = &http.Transport{Proxy: http.ProxyFromEnvironment, MaxIdleConnsPerHost: 64, IdleConnTimeout: time.Minute}
	}
	// A redirect would turn a write into a read, or take the key elsewhere.
	client.web = &http.Client{Transport: c.Transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	return client, nil
}

const prefix = "/ledger/v1"

func isVisible(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' })
}

// Option changes one write.
type Option func(*request)

// WithKey sets the idempotency key, of up to 255 visible ASCII characters. Coffer remembers it for a day, unless its operator has chosen otherwise.
func WithKey(key string) Option { return func(r *request) { r.key = key } }

// DryRun answers as if, and changes nothing.
func DryRun() Option { return func(r *request) { r.dryRun = true } }

// request is one call, however often it is sent.
type request struct {
	method, path string
	body         []byte
	key          string // empty for a read
	dryRun       bool
	doubt        bool // an attempt may have taken effect
}

func newRequest(method, path string, in any, options []Option) (r *request, err error) {
	r = &request{method: method, path: path}
	for _, option := range options {
		option(r)
	}
	if !isVisible(r.key) {
		return nil, &Error{Code: "invalid_request", Detail: "an idempotency key must be visible ASCII characters"}
	}
	if r.key == "" && method != http.MethodGet {
		var random [16]byte
		_, _ = rand.Read(random[:]) // It never fails.
		r.key = hex.EncodeToString(random[:])
	}
	if in != nil {
		r.body, err = json.Marshal(in)
	}
	return r, err
}

// Do makes any call of the API, with the same retries as all others. The path is below /ledger/v1, and may
// have a query. In is sent as JSON unless it is nil. Out takes the JSON of the answer, or as a *[]byte any
// answer as it came; it may be nil.
func (c *Client) Do(ctx context.Context, method, path string, in, out any, options ...Option) error {
	r, err := newRequest(method, path, in, options)
	if err != nil {
		return err
	}
	answer, failure := c.send(ctx, r)
	if failure != nil {
		return r.judge(failure)
	}
	return r.decode(answer, out)
}

func (r *request) decode(answer []byte, out any) error {
	if raw, isRaw := out.(*[]byte); isRaw {
		*raw = bytes.Clone(answer)
		return nil
	}
	if out == nil || len(answer) == 0 {
		return nil
	}
	if err := json.Unmarshal(answer, out); err != nil {
		r.doubt = true
		return r.judge(&Error{Code: CodeUnavailable, Detail: "the answer cannot be read", cause: err})
	}
	return nil
}

func call[Out any](ctx context.Context, c *Client, method, path string, in any, options []Option) (out Out, err error) {
	err = c.Do(ctx, method, path, in, &out, options...)
	return out, err
}
