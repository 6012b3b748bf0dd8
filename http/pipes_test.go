package http

import (
	"context"
	"net"
	"net/http"
	"testing"
)

// pipes is a network in memory. Its deadlines follow the clock of synctest, which a busy machine does not move.
type pipes struct {
	dialled chan net.Conn
	closed  chan struct{}
}

// serveOnPipes runs a server until the test ends, and then waits for its handlers.
func serveOnPipes(t *testing.T, server *http.Server) pipes {
	p := pipes{dialled: make(chan net.Conn), closed: make(chan struct{})}
	go func() { _ = server.Serve(p) }()
	t.Cleanup(func() { _ = server.Shutdown(context.Background()) })
	return p
}

func (p pipes) Accept() (net.Conn, error) {
	select {
	case conn := <-p.dialled:
		return conn, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

func (p pipes) Close() error {
	close(p.closed)
	return nil
}

func (p pipes) Addr() net.Addr { return &net.TCPAddr{} }

func (p pipes) dial() net.Conn {
	here, there := net.Pipe()
	p.dialled <- there
	return here
}

// client reaches the server under any host name.
func (p pipes) client() *http.Client {
	dial := func(context.Context, string, string) (net.Conn, error) { return p.dial(), nil }
	return &http.Client{Transport: &http.Transport{DialContext: dial}}
}
