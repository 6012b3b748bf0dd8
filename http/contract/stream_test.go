package contract

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/node"
)

// apiStream is an open event stream.
type apiStream struct {
	*http.Response
	t       testing.TB
	request *http.Request
	lines   *bufio.Scanner
	last    string // id seen last
}

// listen opens the stream of an administrator behind an event.
func listen(t testing.TB, n *node.Node, token, last string) *apiStream {
	t.Helper()
	return listenAt(t, n.URL()+"/api/qpaynet/admin/events", token, last)
}

func listenAt(t testing.TB, url, token, last string) *apiStream {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+token)
	if last != "" {
		r.Header.Set("Last-Event-ID", last)
	}
	response, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = response.Body.Close() })
	return &apiStream{Response: response, t: t, request: r, lines: bufio.NewScanner(response.Body), last: last}
}

// next returns the type and the data of the next event, or nothing at the end.
func (s *apiStream) next() (kind, data string) {
	for s.lines.Scan() {
		name, value, _ := strings.Cut(s.lines.Text(), ": ")
		switch {
		case name == "event":
			kind = value
		case name == "data":
			data = value
		case name == "id":
			s.last = value
		case name == "" && kind != "":
			return kind, data
		}
	}
	return "", ""
}

func (s *apiStream) hears(kinds ...string) {
	s.t.Helper()
	for _, want := range kinds {
		if kind, data := s.next(); kind != want {
			s.t.Fatalf("the stream brings %q %s, want %q", kind, data, want)
		}
	}
}

// walkStreams watches what happens to all users, as an administrator does.
func walkStreams(t *testing.T, c *apiContract) {
	n := startAPI(t, nil)
	client := newClient(n.URL())
	t.Cleanup(client.close)
	admin, ann := signUp(t, n, "admin"), signUp(t, n, "ann")
	purse, savings := openWallet(t, client, ann.token, "purse"), openWallet(t, client, ann.token, "savings")
	deposit := func(amount int) {
		must[any](t, client, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":%d}`, purse, amount))
	}
	deposit(1000) // before anybody listens

	for token, want := range map[string]int{"": http.StatusUnauthorized, ann.token: http.StatusForbidden} {
		if got := listen(t, n, token, "").StatusCode; got != want {
			t.Errorf("who may not listen gets %d, want %d", got, want)
		}
	}
	first := listen(t, n, admin.token, "")
	first.hears("hello")
	c.saw(t, "", first.request, "", first.Response, nil)
	must[any](t, client, "POST", "/api/qpaynet/transfer", ann.token, fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amount":10}`, purse, savings))
	first.hears("transfer.completed", "balance.updated", "transfer.completed", "balance.updated")
	_ = first.Body.Close()
	deposit(2) // while nobody listens

	again := listen(t, n, admin.token, first.last)
	again.hears("hello", "deposit.completed")
	if kind, data := again.next(); kind != "balance.updated" || !strings.Contains(data, savings) && !strings.Contains(data, purse) {
		t.Errorf("then comes %q %s", kind, data)
	}

	for range 4 {
		// The first stream counts until the node has noticed that its client is gone.
		more := listen(t, n, admin.token, "")
		for began := time.Now(); more.StatusCode == http.StatusTooManyRequests && time.Since(began) < patience; {
			time.Sleep(100 * time.Millisecond)
			more = listen(t, n, admin.token, "")
		}
		more.hears("hello")
	}
	refused := listen(t, n, admin.token, "")
	answer, err := io.ReadAll(refused.Body)
	if err != nil || refused.StatusCode != http.StatusTooManyRequests {
		t.Errorf("one stream too many answers %d %s %v", refused.StatusCode, answer, err)
	}
	c.saw(t, "", refused.request, "", refused.Response, answer)

	must[any](t, client, "POST", "/api/auth/logout", admin.token, "")
	if kind, data := again.next(); kind != "" {
		t.Errorf("after the session has ended comes %q %s", kind, data)
	}
}

// A node that stops does not wait for those who listen.
func TestAStoppingNodeEndsStreams(t *testing.T) {
	t.Parallel()
	var s *apiStream
	t.Run("node", func(inner *testing.T) {
		n := startAPI(inner, nil) // it stops when this ends, and fails the test if it has to cut a request
		s = listen(t, n, signUp(inner, n, "admin").token, "")
		s.hears("hello")
	})
	if kind, _ := s.next(); kind != "" {
		t.Errorf("after the stop came %q", kind)
	}
}
