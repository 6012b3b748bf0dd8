package testenv

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestClosingOneServerLeavesTheConnectionsToAnother(t *testing.T) {
	clients := make(chan string, 2)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { clients <- r.RemoteAddr }))
	defer server.Close()
	for range 2 {
		response, err := http.Get(server.URL)
		if err != nil {
			t.Fatal(err)
		}
		if err := response.Body.Close(); err != nil {
			t.Fatal(err)
		}
		httptest.NewServer(http.NotFoundHandler()).Close()
	}
	first, second := <-clients, <-clients
	if first != second {
		t.Errorf("the second request has come from %s, and not on the connection from %s", second, first)
	}
}
