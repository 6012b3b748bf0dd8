package client

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"strconv"
	"strings"
	"time"
)

const (
	// attemptTimeout is how long one attempt waits for a node. The node itself gives up on a write after ten seconds.
	attemptTimeout = 15 * time.Second
	firstPause     = 20 * time.Millisecond
	maxPause       = time.Second
)

// send tries one node after another, until an attempt succeeds or fails with an error that is not
// retryable. It gives up when the retry timeout or the context ends.
func (c *Client) send(ctx context.Context, r *request) ([]byte, *Error) {
	if err := ctx.Err(); err != nil {
		return nil, &Error{Code: CodeUnavailable, Detail: "the call was not sent", cause: err}
	}
	deadline := time.Now().Add(c.retryTimeout)
	for pause := firstPause; ; pause = min(2*pause, maxPause) {
		current := c.current.Load()
		answer, failure := c.attempt(ctx, c.nodes[current%uint32(len(c.nodes))], r, deadline)
		if failure == nil {
			return answer, nil
		}
		r.maybeApplied = r.maybeApplied || failure.mayHaveApplied()
		if !failure.retryable {
			return nil, failure
		}
		if ctx.Err() == nil {
			c.current.CompareAndSwap(current, current+1)
		}
		wait := max(pause/2+rand.N(pause/2), failure.retryAfter)
		if time.Until(deadline) < wait {
			return nil, failure
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			failure.cause = ctx.Err()
			return nil, failure
		}
	}
}

func (c *Client) attempt(ctx context.Context, node string, r *request, deadline time.Time) ([]byte, *Error) {
	timeout := time.Until(deadline)
	hasKey := r.key != ""
	canFailOver := len(c.nodes) > 1 && !isReport(r.path)
	if hasKey || canFailOver {
		timeout = min(timeout, attemptTimeout)
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	sent, err := http.NewRequestWithContext(ctx, r.method, node+r.target(), bytes.NewReader(r.body))
	if err != nil {
		return nil, &Error{Status: http.StatusBadRequest, Code: "invalid_request", Detail: "the call cannot be sent", cause: err}
	}
	sent.Header["Authorization"] = []string{c.authorization}
	if hasKey {
		sent.Header["Idempotency-Key"] = []string{r.key}
		sent.Header["Content-Type"] = []string{"application/json"}
	}
	response, err := c.httpClient.Do(sent)
	if err != nil {
		return nil, unanswered(err)
	}
	defer func() { _ = response.Body.Close() }() // The body is only read, so an error of Close loses nothing.
	var body bytes.Buffer
	body.Grow(int(min(max(response.ContentLength, 0), 1<<20)) + bytes.MinRead)
	if _, err := io.Copy(&body, response.Body); err != nil {
		return nil, unanswered(err)
	}
	if response.StatusCode < http.StatusMultipleChoices {
		return body.Bytes(), nil
	}
	failure := problemOf(response.StatusCode, body.Bytes())
	failure.definitive = response.Header.Get("Coffer-Index") != ""
	if seconds, err := strconv.Atoi(response.Header.Get("Retry-After")); err == nil && failure.Status == http.StatusTooManyRequests {
		failure.retryAfter = time.Duration(seconds) * time.Second
	}
	return nil, failure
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

// unanswered returns the error of an attempt that got no response. The error is retryable, unless the
// certificate of the node is not trusted: a retry would not change that.
func unanswered(cause error) *Error {
	var untrusted *tls.CertificateVerificationError
	return &Error{Code: CodeUnavailable, Detail: "no node has answered", cause: cause, retryable: !errors.As(cause, &untrusted)}
}
