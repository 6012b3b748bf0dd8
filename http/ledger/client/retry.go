package client

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptrace"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

const (
	// attemptTimeout is how long one attempt waits for a node. The node itself gives up on a write after ten seconds.
	attemptTimeout = 15 * time.Second
	firstPause     = 20 * time.Millisecond
	maxPause       = time.Second
)

// send tries one node after another, until an attempt succeeds or the ledger refuses the call. It gives up when
// the retry timeout or the context ends, or when every node has a fault that no retry would mend.
func (c *Client) send(ctx context.Context, r *request) *Error {
	if err := ctx.Err(); err != nil {
		return &Error{Code: CodeUnavailable, Detail: "the call was not sent", cause: err}
	}
	deadline := time.Now().Add(c.retryTimeout)
	var faulty []string
	for pause := firstPause; ; pause = min(2*pause, maxPause) {
		current := c.current.Load()
		node := c.nodes[current%uint32(len(c.nodes))]
		failure := c.attempt(ctx, node, r, deadline)
		if failure == nil {
			return nil
		}
		r.maybeApplied = r.maybeApplied || failure.maybeApplied
		if !failure.retryable {
			return failure
		}
		// The client moves on even if this caller's time is up, so that the next caller does not wait for the same node.
		c.current.CompareAndSwap(current, current+1)
		if failure.isOfNode {
			faulty = append(faulty, node)
		}
		hasNodeLeft := slices.ContainsFunc(c.nodes, func(other string) bool { return !slices.Contains(faulty, other) })
		wait := max(pause/2+rand.N(pause/2), failure.retryAfter)
		if !hasNodeLeft || time.Until(deadline) < wait {
			return failure
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			failure.cause = fmt.Errorf("%w, after: %w", ctx.Err(), cmp.Or(failure.cause, errors.New(failure.Code)))
			return failure
		}
	}
}

func (c *Client) attempt(ctx context.Context, node string, r *request, deadline time.Time) *Error {
	timeout := time.Until(deadline)
	hasKey := r.key != ""
	canFailOver := len(c.nodes) > 1 && !isReport(r.path)
	if hasKey || canFailOver {
		timeout = min(timeout, attemptTimeout)
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	// The transport may try a second connection by itself, so only this tells that nothing was sent on a first one.
	var wasConnected atomic.Bool
	if strings.HasPrefix(node, "https:") {
		ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { wasConnected.Store(true) }})
	}
	sent, err := http.NewRequestWithContext(ctx, r.method, node+r.target(), bytes.NewReader(r.body))
	if err != nil {
		return &Error{Status: http.StatusBadRequest, Code: "invalid_request", Detail: "the call cannot be sent", cause: err}
	}
	sent.Header["Authorization"] = []string{c.authorization}
	if hasKey {
		sent.Header["Idempotency-Key"] = []string{r.key}
		sent.Header["Content-Type"] = []string{"application/json"}
	}
	if r.isWrite() && r.isInDoubt() {
		sent.Header["Coffer-Repeat"] = []string{"true"} // An earlier attempt that is still on its way then cannot overturn a refusal.
	}
	response, err := c.httpClient.Do(sent)
	if err != nil {
		return unanswered(err, wasConnected.Load())
	}
	defer func() { _ = response.Body.Close() }() // The body is only read, so an error of Close loses nothing.
	var body bytes.Buffer
	body.Grow(int(min(max(response.ContentLength, 0), 1<<20)) + bytes.MinRead)
	if _, err := io.Copy(&body, response.Body); err != nil {
		return unanswered(err, wasConnected.Load())
	}
	return r.read(response, body.Bytes())
}

// isReport reports whether path is a read whose duration grows with the ledger. A long wait for such a
// read does not mean that the node is down.
func isReport(path string) bool {
	for _, report := range [...]string{"/balance", "/trial-balance", "/income-statement", "/journal"} {
		if strings.HasPrefix(path, report) {
			return true
		}
	}
	return false
}

func (r *request) target() string {
	switch {
	case !r.dryRun:
		return r.path
	case strings.Contains(r.path, "?"):
		return r.path + "&dryRun=true"
	}
	return r.path + "?dryRun=true"
}
