package egress

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestTheGateIsAskedForACallOnAnIdleConnectionToo(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer server.Close()
	var refusal error
	gate := Gate{Admit: func(context.Context) error { return refusal }}
	client := New(Options{Gate: gate, Private: func() bool { return true }, Dial: Fence(Loopback)})
	answer, err := client.Get(server.URL)
	if err != nil || answer.Body.Close() != nil {
		t.Fatal(err)
	}
	refusal = ErrSuperseded
	_, called := client.Get(server.URL)
	_, dialled := gate.DialContext(t.Context(), "tcp", server.Listener.Addr().String())
	if Reason(called) != ErrSuperseded.Error() || !errors.Is(dialled, ErrSuperseded) {
		t.Errorf("a call gets %v, and a connection %v", called, dialled)
	}
}
