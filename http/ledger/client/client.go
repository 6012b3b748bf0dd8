// Package client calls Coffer's ledger API. It needs only the standard library.
//
// Every write gets an idempotency key, and is retried on any of the nodes until its outcome is known.
// So it takes effect once, even if the leader changes. If the outcome is not known in time, the
// [Error] has the code outcome_unknown and carries the key: repeat the call with [WithKey]. An
// idempotency key counts only under the API key that sent it, and a generated one is lost if your own
// program crashes. So also give transactions and holds a reference.
//
// The clients for Go, TypeScript and Python treat a failed attempt in the same way:
//
//   - If a node hangs, the client moves on after 15 seconds. If the call's own deadline comes first,
//     later calls go to the next node.
//   - If a certificate is not trusted, or a proxy refuses the call, the client tries each other node.
//     If all of them fail in this way, the error names the cause at once.
//   - If something else answers with 200, such as a maintenance page, the client retries. It
//     recognizes the ledger by the header Coffer-Index.
//   - If the response is cut off, or the leader is lost, the client retries.
//   - If the API key has reached its rate limit, the client pauses, provided that the call has that
//     much time left.
//
// A write that no node answers also ends with outcome_unknown. So does the repeat of such a write, if
// the ledger does not answer it either.
//
// Amounts are minor units, and dates are written like 2026-11-30. A [Client] is safe for concurrent use.
package client

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// Config says where a ledger is and how to call it.
type Config struct {
	// URLs are the addresses of some nodes of one cluster, such as https://ledger-1.example.org.
	URLs []string
	// Key is an API key of the ledger.
	Key string
	// Transport sends the requests, and may be nil.
	Transport http.RoundTripper
	// RetryTimeout is how long a call is tried, unless its context ends earlier. The default is a minute.
	RetryTimeout time.Duration
	// CA is the certificate of a private authority as PEM text, which is then trusted instead of the
	// system's authorities. It cannot stand beside Transport.
	CA string
}

// Client calls the API of one ledger.
type Client struct {
	nodes         []string
	authorization string
	retryTimeout  time.Duration
	httpClient    *http.Client
	current       atomic.Uint32 // counts the failovers; modulo len(nodes), it is the index of the node to call
	queue         queue
	doubts        doubts
}

// New checks the configuration and returns a client. It sends no request.
func New(c Config) (*Client, error) {
	if len(c.URLs) == 0 || c.Key == "" || !isVisibleASCII(strings.TrimSpace(c.Key)) {
		return nil, errors.New("coffer: a client needs URLs and a Key")
	}
	client := &Client{authorization: "Bearer " + strings.TrimSpace(c.Key), retryTimeout: cmp.Or(c.RetryTimeout, time.Minute)}
	for i, address := range c.URLs {
		u, err := url.Parse(address)
		isHTTP := err == nil && slices.Contains([]string{"http", "https"}, u.Scheme)
		if !isHTTP || u.Host == "" || u.RawQuery != "" {
			return nil, fmt.Errorf("coffer: URLs[%d] is not like https://HOST", i)
		}
		client.nodes = append(client.nodes, strings.TrimSuffix(strings.TrimRight(address, "/"), prefix)+prefix)
	}
	transport, err := c.transport()
	if err != nil {
		return nil, err
	}
	// The client follows no redirect, which could turn a write into a read, or send the API key to another host.
	client.httpClient = &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	return client, nil
}

func (c *Config) transport() (http.RoundTripper, error) {
	if c.Transport != nil && c.CA != "" {
		return nil, errors.New("coffer: give either CA or a Transport that trusts it")
	}
	if c.Transport != nil {
		return c.Transport, nil
	}
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, MaxIdleConnsPerHost: 64, IdleConnTimeout: time.Minute}
	if c.CA == "" {
		return transport, nil
	}
	trusted := x509.NewCertPool()
	if !trusted.AppendCertsFromPEM([]byte(c.CA)) {
		return nil, errors.New("coffer: CA must be the text of a certificate, which begins with -----BEGIN CERTIFICATE-----")
	}
	transport.TLSClientConfig = &tls.Config{RootCAs: trusted, MinVersion: tls.VersionTLS12}
	return transport, nil
}

const prefix = "/ledger/v1"

func isVisibleASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' })
}

// Option changes one write.
type Option func(*request)

// WithKey sets the idempotency key, which has up to 255 visible ASCII characters. Coffer remembers the
// key for a day, unless its operator has chosen another period.
func WithKey(key string) Option { return func(r *request) { r.key = key } }

// DryRun makes a write return the result that it would have, without changing anything.
func DryRun() Option { return func(r *request) { r.dryRun = true } }

// request is one call. All of its attempts share it.
type request struct {
	method, path string
	body         []byte
	key          string // the idempotency key; empty for a read
	dryRun       bool
	out          any  // receives the answer; see Client.Do
	maybeApplied bool // an attempt may have taken effect
	wasInDoubt   bool // an earlier call with its key has ended with CodeOutcomeUnknown
}

func (r *request) isInDoubt() bool { return r.maybeApplied || r.wasInDoubt }

func (r *request) isWrite() bool { return r.key != "" && !r.dryRun }

func (c *Client) newRequest(method, path string, in, out any, options []Option) (r *request, err error) {
	r = &request{method: method, path: path, out: out}
	for _, option := range options {
		option(r)
	}
	if !isVisibleASCII(r.key) {
		return nil, &Error{Code: "invalid_request", Detail: "an idempotency key must be visible ASCII characters"}
	}
	if err := cmp.Or(checkQuery(path), checkBody(in)); err != nil {
		return nil, err
	}
	r.wasInDoubt = r.isWrite() && c.doubts.has(r.key)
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

// Do makes any call of the API, with the same retries as the other methods. The path is relative to
// /ledger/v1, and may have a query. Do sends in as JSON unless it is nil. It decodes the JSON response
// into out, which may be nil too. If out is a *[]byte, it receives the raw body, in whatever format.
// If the response has an integer that a float64 would round, all numbers that go into an any are a json.Number.
func (c *Client) Do(ctx context.Context, method, path string, in, out any, options ...Option) error {
	r, err := c.newRequest(method, path, in, out, options)
	if err != nil {
		return err
	}
	return c.conclude(r, c.send(ctx, r))
}

func call[Out any](ctx context.Context, c *Client, method, path string, in any, options []Option) (out Out, err error) {
	err = c.Do(ctx, method, path, in, &out, options...)
	return out, err
}
