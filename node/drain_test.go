package node

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"testing"
	"time"
)

func TestADrainingNodeAnswersAndThenEndsEachConnection(t *testing.T) {
	t.Parallel()
	h := mustHost(t, filepath.Join(t.TempDir(), "data"), func(c *Config) { c.DrainDelay = time.Minute })
	ann := newClient(h.URL()).register(t, "ann@example.org", 0)
	openWallet := func(name string) string {
		body := fmt.Sprintf(`{"name":%q}`, name)
		return fmt.Sprintf("POST /api/qpaynet/wallets HTTP/1.1\r\nHost: coffer\r\nAuthorization: Bearer %s\r\n"+
			"Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", ann.token, len(body), body)
	}
	const probe = "GET /readyz HTTP/1.1\r\nHost: coffer\r\n\r\n"
	kept := visit(t, h)
	kept.wants(t, openWallet("before"), ending{status: http.StatusCreated})

	h.drainUntilCleanup(t)
	visit(t, h).wants(t, probe, ending{status: http.StatusServiceUnavailable, closes: true})
	kept.wants(t, openWallet("old connection"), ending{status: http.StatusCreated, closes: true})
	visit(t, h).wants(t, openWallet("new connection"), ending{status: http.StatusCreated, closes: true})
}

// ending is the status of a response, and whether it announces the end of its connection.
type ending struct {
	status int
	closes bool
}

func (v *visitor) wants(t *testing.T, request string, want ending) {
	t.Helper()
	noError(t, v.SetDeadline(time.Now().Add(patience)))
	_, err := io.WriteString(v, request)
	noError(t, err)
	response, err := http.ReadResponse(v.answers, nil)
	noError(t, err)
	noError(t, response.Body.Close())
	got := ending{response.StatusCode, response.Close}
	if got != want {
		t.Errorf("%.26q gets %+v, want %+v", request, got, want)
	}
}

// drainUntilCleanup begins a stop, and ends its drain delay when the test ends.
func (h *hosted) drainUntilCleanup(t *testing.T) {
	stopped := make(chan error)
	go func() { stopped <- h.Stop(t.Context()) }()
	t.Cleanup(func() {
		err := <-stopped
		if err != nil { // The end of the test has cut the stop short.
			noError(t, h.stop(context.Background()))
		}
	})
	<-h.stopping
}
