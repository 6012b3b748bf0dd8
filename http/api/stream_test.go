package api

import (
	"bufio"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// pipes listens for connections that hold nothing: what one side writes, the other reads.
type pipes struct {
	net.Listener
	dialled chan net.Conn
}

func (p pipes) Accept() (net.Conn, error) {
	c, open := <-p.dialled
	if !open {
		return nil, net.ErrClosed
	}
	return c, nil
}

func (p pipes) Close() error   { return nil }
func (p pipes) Addr() net.Addr { return &net.TCPAddr{} }

// listenTo asks for the events and reads nothing.
func (p pipes) listenTo(t *testing.T) net.Conn {
	here, there := net.Pipe()
	p.dialled <- there
	if _, err := here.Write([]byte("GET /api/events HTTP/1.1\r\nHost: test\r\n\r\n")); err != nil {
		t.Fatal(err)
	}
	return here
}

// Whoever stops reading holds nobody else, and is dropped: nothing is kept for them. They
// come again with the id that they have seen last.
func TestASlowReaderOfAStreamIsDropped(t *testing.T) {
	reader := &fakeReader{db: emptyDB(t)}
	synctest.Test(t, func(t *testing.T) {
		services := Services{Watch: func() (<-chan struct{}, func()) { return nil, func() {} }}
		stream := Get("/events", func(*Call, Empty) (Stream, error) {
			return Stream{Services: services, Next: func(_ *store.View, dst []byte) ([]byte, bool, error) {
				return append(dst, "data: more\n\n"...), true, nil
			}}, nil
		}, Spec{Summary: "Events", Auth: Public, Media: []string{"text/event-stream"}})
		m, err := NewMux(Options{
			Surfaces: []Surface{{Name: "s", Areas: []Area{{Name: "a", Prefix: "/api", Envelope: ProblemDetails{}, Routes: []Route{stream}}}}},
			Reader:   reader, Fatal: func(err error) { t.Error(err) },
			Authorise: func(*store.View, *fsm.Actor, *Route) error { return nil },
		})
		if err != nil {
			t.Fatal(err)
		}
		server, p := NewHTTPServer(m, slog.New(slog.DiscardHandler)), pipes{dialled: make(chan net.Conn)}
		go func() { _ = server.Serve(p) }()
		slow, quick := p.listenTo(t), p.listenTo(t)
		lines, began := bufio.NewScanner(quick), time.Now()
		for seen := 0; seen < 1000 && lines.Scan(); {
			if lines.Text() == "data: more" {
				seen++
			}
		}
		if waited := time.Since(began); waited > 0 || lines.Err() != nil {
			t.Errorf("a reader waits %v for another: %v", waited, lines.Err())
		}
		<-time.After(streamWrite + time.Second)
		if rest, err := io.ReadAll(slow); err != nil || len(rest) > 0 {
			t.Errorf("who has read nothing for so long still gets %.100q, %v", rest, err)
		}
		close(p.dialled)
		_ = server.Close()
	})
}

// A stream lives on behind the timeouts that end all other requests.
func TestAStreamOutlivesTheTimeoutsOfTheServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		changed := make(chan struct{}, 1)
		sent := 0
		services := Services{Watch: func() (<-chan struct{}, func()) { return changed, func() {} }}
		stream := Get("/events", func(*Call, Empty) (Stream, error) {
			return Stream{Services: services, Next: func(_ *store.View, dst []byte) ([]byte, bool, error) {
				sent++
				return fmt.Appendf(dst, "data: %d\n\n", sent), false, nil
			}}, nil
		}, Spec{Summary: "Events", Auth: Public, Media: []string{"text/event-stream"}})
		m, err := NewMux(Options{
			Surfaces: []Surface{{Name: "s", Areas: []Area{{Name: "a", Prefix: "/api", Envelope: ProblemDetails{}, Routes: []Route{stream}}}}},
			Reader:   &fakeReader{db: emptyDB(t)}, Fatal: func(err error) { t.Error(err) },
			Authorise: func(*store.View, *fsm.Actor, *Route) error { return nil },
		})
		if err != nil {
			t.Fatal(err)
		}
		server := NewHTTPServer(m, slog.New(slog.DiscardHandler))
		server.ReadTimeout, server.WriteTimeout = 100*time.Millisecond, 100*time.Millisecond
		p := pipes{dialled: make(chan net.Conn)}
		go func() { _ = server.Serve(p) }()
		conn := p.listenTo(t)
		defer func() {
			close(p.dialled)
			_ = conn.Close()
			_ = server.Close()
		}()
		response, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := response.Header.Get("X-Accel-Buffering"); got != "no" {
			t.Errorf("nginx would hold the events back: X-Accel-Buffering is %q", got)
		}
		lines := bufio.NewScanner(response.Body)
		for want := 1; want <= 2; want++ {
			if !lines.Scan() || lines.Text() != fmt.Sprintf("data: %d", want) || !lines.Scan() {
				t.Fatalf("event %d is %q, %v", want, lines.Text(), lines.Err())
			}
			if want == 1 {
				<-time.After(4 * server.ReadTimeout) // the point of this test
				changed <- struct{}{}
			}
		}
	})
}
