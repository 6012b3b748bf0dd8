package api

import (
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// getOverHTTP2 serves one route at /api/long, and returns its whole response. It must run in a bubble of synctest.
func getOverHTTP2(t *testing.T, reader fsm.Reader, route Route) (string, error) {
	t.Helper()
	m, err := NewMux(Options{
		Surfaces:  []Surface{{Name: "s", Areas: []Area{{Name: "a", Prefix: "/api", Envelope: ProblemDetails{}, Routes: []Route{route}}}}},
		Reader:    reader,
		Fatal:     func(err error) { t.Error(err) },
		Authorise: func(*store.View, *fsm.Actor, *Route) error { return nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	var onlyHTTP2 http.Protocols
	onlyHTTP2.SetUnencryptedHTTP2(true)
	server := NewHTTPServer(m, slog.New(slog.DiscardHandler))
	server.Protocols = &onlyHTTP2
	listener := pipes{dialled: make(chan net.Conn)}
	go func() { _ = server.Serve(listener) }()
	transport := &http.Transport{Protocols: &onlyHTTP2, DialContext: func(context.Context, string, string) (net.Conn, error) {
		here, there := net.Pipe()
		listener.dialled <- there
		return here, nil
	}}
	defer func() {
		close(listener.dialled)
		_ = server.Close()
		transport.CloseIdleConnections()
	}()
	response, err := (&http.Client{Transport: transport}).Get("http://coffer.test/api/long")
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	return string(body), err
}

func TestAQuietStreamStaysOpenUnderHTTP2(t *testing.T) {
	reader := &fakeReader{db: emptyDB(t)}
	synctest.Test(t, func(t *testing.T) {
		services := Services{Watch: func() (<-chan struct{}, func()) { return nil, func() {} }}
		route := Get("/long", func(*Call, Empty) (Stream, error) {
			return Stream{Services: services, Next: func(_ *store.View, dst []byte) ([]byte, bool, error) { return dst, false, nil }}, nil
		}, Spec{Summary: "Events", Auth: Public, Media: []string{"text/event-stream"}})
		began := time.Now()
		body, err := getOverHTTP2(t, reader, route)
		if err != nil || time.Since(began) != streamLife || !strings.HasPrefix(body, ":\n\n") {
			t.Errorf("the stream ends after %v and %d bytes with %v", time.Since(began), len(body), err)
		}
	})
}

func TestAFileThatPausesArrivesWholeUnderHTTP2(t *testing.T) {
	reader := &fakeReader{db: emptyDB(t)}
	synctest.Test(t, func(t *testing.T) {
		slowly := func(to io.Writer) error {
			for range 2 {
				<-time.After(2 * WriteTimeout)
				if _, err := io.WriteString(to, "row\n"); err != nil {
					return err
				}
			}
			return nil
		}
		route := Get("/long", func(*Call, Empty) (Flow, error) {
			return Flow{Media: "text/csv", Write: slowly}, nil
		}, Spec{Summary: "Rows", Auth: Public, Media: []string{"text/csv"}})
		body, err := getOverHTTP2(t, reader, route)
		if err != nil || body != "row\nrow\n" {
			t.Errorf("the file is %q: %v", body, err)
		}
	})
}
