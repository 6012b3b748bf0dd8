package sample

import (
	"bytes"
	"context"
	"io"
	"net/http"

	"coffer/fsm"
	"coffer/http/api/personal"
	"coffer/http/ledger/client"
	"coffer/node/adminsocket"
	"coffer/node/dev"
	"coffer/store"
)

// Host is the running node that has the sample, or gets it.
type Host struct {
	URL      string
	DataDir  string
	API      http.Handler // the public one
	Reader   fsm.Reader
	Proposer fsm.Proposer
	Personal *personal.Keys
	Testbed  *dev.Testbed
}

// client returns a client of the ledger API. It calls the node's handler directly, so it need not trust the node's certificate.
func (h *Host) client(key string) (*client.Client, error) {
	return client.New(client.Config{URLs: []string{h.URL}, Key: key, Transport: inProcess{h.API}})
}

// operate makes one call as the command line does. The path is relative to /admin/v1, and out may be nil.
func (h *Host) operate(ctx context.Context, method, path string, in, out any) error {
	if out == nil {
		out = &struct{}{}
	}
	caller := adminsocket.NewCaller(h.DataDir)
	defer caller.Client.CloseIdleConnections()
	return caller.Call(ctx, method, "/admin/v1"+path, in, out)
}

func (h *Host) read(ctx context.Context, read func(*store.View)) error {
	return h.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		read(v)
		return nil
	})
}

// inProcess is a transport that hands each request to a handler of this process.
type inProcess struct{ handler http.Handler }

func (p inProcess) RoundTrip(sent *http.Request) (*http.Response, error) {
	if err := sent.Context().Err(); err != nil {
		return nil, err
	}
	received := sent.Clone(sent.Context())
	received.RemoteAddr = "127.0.0.1:0"
	if received.Body == nil {
		received.Body = http.NoBody
	}
	answer := &recorder{header: http.Header{}, status: http.StatusOK}
	p.handler.ServeHTTP(answer, received)
	return &http.Response{StatusCode: answer.status, Header: answer.header, Body: io.NopCloser(answer), Request: sent}, nil
}

// recorder keeps the response of a handler.
type recorder struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *recorder) Header() http.Header { return r.header }

func (r *recorder) WriteHeader(status int) { r.status = status }
