package listen

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestTheResponseToAHeaderThatIsTooLargeArrivesWhole(t *testing.T) {
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.Listener = LimitConnections(server.Listener, 4)
	server.Config.MaxHeaderBytes = 1000
	server.Start()
	defer server.Close()
	response, err := server.Client().Get(server.URL + "/" + strings.Repeat("x", 30_000))
	if err != nil {
		t.Fatal(err)
	}
	_, err = io.ReadAll(response.Body)
	err = errors.Join(err, response.Body.Close())
	if err != nil || response.StatusCode != http.StatusRequestHeaderFieldsTooLarge {
		t.Errorf("status %d: %v", response.StatusCode, err)
	}
}
