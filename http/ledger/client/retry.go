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
	// attemptLimit is how long a node may stay silent. It gives up on a write after ten seconds itself.
	attemptLimit = 15 * time.Second
	firstPause   = 20 * time.Millisecond
	maxPause     = time.Second
)

// send tries one node after the other until one gives a lasting answer, or the time is over.
func (c *Client) send(ctx context.Context, r *request) ([]byte, *Error) {
	if err := ctx.Err(); err != nil {
		return nil, &Error{Code: CodeUnavailable, Detail: "the call was not sent", cause: err}
	}
	until := time.Now().Add(c.patience)
	for pause := firstPause; ; pause = min(2*pause, maxPause) {
		turn := c.current.Load()
		answer, failure := c.attempt(ctx, c.nodes[turn%uint32(len(c.nodes))], r, until)
		if failure == nil {
			return answer, nil
		}
		r.doubt = r.doubt || failure.leavesDoubt()
		if !failure.passing {
			return nil, failure
		}
		if ctx.Err() == nil {
			c.current.CompareAndSwap(turn, turn+1)
		}
		wait := max(pause/2+rand.N(pause/2), failure.retryAfter)
		if time.Until(until) < wait {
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

func (c *Client) attempt(ctx context.Context, node string, r *request, until time.Time) ([]byte, *Error) {
	limit := time.Until(until)
	if r.key != "" || len(c.nodes) > 1 && !isReport(r.path) {
		limit = min(limit, attemptLimit)
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	sent, err := http.NewRequestWithContext(ctx, r.method, node+r.target(), bytes.NewReader(r.body))
	if err != nil {
		return nil, &Error{Status: http.StatusBadRequest, Code: "invalid_request", Detail: "the call cannot be sent", cause: err}
	}
	sent.Header["Authorization"] = []string{c.authorization}
	if r.key != "" {
		sent.Header["Idempotency-Key"] = []string{r.key}
		sent.Header["Content-Type"] = []string{"application/json"}
	}
	response, err := c.web.Do(sent)
	if err != nil {
		return nil, unanswered(err)
	}
	defer func() { _ = response.Body.Close() }() // It is only read.
	var body bytes.Buffer
	body.Grow(int(min(max(response.ContentLength, 0), 1<<20)) + bytes.MinRead)
	if _, err := io.Copy(&body, response.Body); err != nil {
		return nil, unanswered(err)
	}
	if response.StatusCode < http.StatusMultipleChoices {
		return body.Bytes(), nil
	}
	failure := problemOf(response.StatusCode, body.Bytes())
	failure.settled = response.Header.Get("Coffer-Index") != ""
	if seconds, err := strconv.Atoi(response.Header.Get("Retry-After")); err == nil && failure.Status == http.StatusTooManyRequests {
		failure.retryAfter = time.Duration(seconds) * time.Second
	}
	return nil, failure
}

// isReport tells a read that takes as long as the ledger is large, so that silence is no sign of a lost node.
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

// unanswered is the failure of an attempt without an answer. A certificate that is not trusted will stay so.
func unanswered(cause error) *Error {
	var untrusted *tls.CertificateVerificationError
	return &Error{Code: CodeUnavailable, Detail: "no node has answered", cause: cause, passing: !errors.As(cause, &untrusted)}
}
