package listen

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

// TestHalfAStreamKeepsNobodyOut: over HTTP/2 one whole request protected a connection for
// as long as half-sent ones stayed beside it.
func TestHalfAStreamKeepsNobodyOut(t *testing.T) {
	begun := make(chan struct{})
	server := httptest.NewUnstartedServer(nil)
	room := LimitConnections(server.Listener, 1)
	server.Listener, server.EnableHTTP2 = room, true
	server.Config.ConnContext, server.Config.ConnState = room.Name, room.Watch
	server.Config.Handler = MarkBusy(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			close(begun)
			_, _ = io.Copy(io.Discard, r.Body)
			return
		}
		room.mu.Lock()
		defer room.mu.Unlock()
		if r.ProtoMajor != 2 || room.leastMissed() != nil {
			t.Errorf("a whole request over %s could be cut", r.Proto)
		}
	}))
	server.StartTLS()
	defer server.Close()
	slow := server.Client()
	customer := &http.Client{Transport: slow.Transport.(*http.Transport).Clone(), Timeout: 20 * time.Second}
	half, rest := io.Pipe()
	defer rest.Close()
	go func() { _, _ = slow.Post(server.URL, "text/plain", half) }() // it is cut
	<-begun
	for _, client := range []*http.Client{slow, customer} {
		answer, err := client.Get(server.URL)
		if err != nil {
			t.Fatal(err)
		}
		_ = answer.Body.Close()
	}
}
