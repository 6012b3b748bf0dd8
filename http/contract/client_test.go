package contract

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"
)

// patience is how long a test waits for anything.
const patience = 2 * time.Minute

// client makes API calls and never repeats one by itself.
type client struct {
	url  string
	http *http.Client
}

func newClient(url string) *client {
	return &client{url, &http.Client{Timeout: patience, Transport: &http.Transport{MaxIdleConnsPerHost: 64}}}
}

func (c *client) close() { c.http.CloseIdleConnections() }

// reply is an answer that has arrived whole.
type reply struct {
	status   int
	replayed bool
	body     []byte

	cacheControl string
}

// do makes one call. An error means that there is no answer.
func (c *client) do(method, path, token, key string, body []byte) (reply, error) {
	request, err := http.NewRequest(method, c.url+path, bytes.NewReader(body))
	if err != nil {
		return reply{}, err
	}
	request.GetBody = nil // net/http would repeat a request with a key by itself
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	if key != "" {
		request.Header.Set("Idempotency-Key", key)
	}
	if len(body) > 0 {
		request.Header.Set("Content-Type", "application/json")
	}
	response, err := c.http.Do(request)
	if err != nil {
		return reply{}, err
	}
	answer, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil {
		return reply{}, err
	}
	return reply{response.StatusCode, response.Header.Get("Idempotent-Replayed") == "true", answer, response.Header.Get("Cache-Control")}, nil
}

// must makes a call that has to succeed and decodes its answer.
func must[T any](t testing.TB, c *client, method, path, token, body string) (out T) {
	t.Helper()
	r, err := c.do(method, path, token, "", []byte(body))
	if err != nil {
		t.Fatalf("%s %s: %v", method, path, err)
	}
	if r.status >= http.StatusMultipleChoices {
		t.Fatalf("%s %s answered %d: %s", method, path, r.status, r.body)
	}
	if err := json.Unmarshal(r.body, &out); err != nil {
		t.Fatalf("%s %s answered %s: %v", method, path, r.body, err)
	}
	return out
}

// balance reads what is in a wallet of tenge.
func (c *client) balance(t testing.TB, token, wallet string) int64 {
	t.Helper()
	return must[struct{ BalanceKzt int64 }](t, c, http.MethodGet, "/api/qpaynet/wallets/"+wallet, token, "").BalanceKzt
}

// height reads how many entries the chain has.
func (c *client) height(t testing.TB) uint64 {
	t.Helper()
	return must[struct{ Height uint64 }](t, c, http.MethodGet, "/api/veilnetx-ledger/chain/head", "", "").Height
}

// checkOutput refuses an answer with the traces of a panic.
func checkOutput(t testing.TB, text string) {
	t.Helper()
	for _, trace := range []string{"panic:", "goroutine ", "fatal error:"} {
		if strings.Contains(text, trace) {
			t.Errorf("the answer holds %q:\n%s", trace, text)
		}
	}
}

// eventually waits for a condition.
func eventually(t testing.TB, what string, ask func() bool) {
	t.Helper()
	ticker := time.NewTicker(5 * time.Millisecond)
	defer ticker.Stop()
	limit := time.After(patience)
	for !ask() {
		select {
		case <-ticker.C:
		case <-limit:
			t.Fatalf("%s: not within %v", what, patience)
		}
	}
}
