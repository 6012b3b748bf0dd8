package sample

import (
	"context"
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
	return client.New(client.Config{URLs: []string{h.URL}, Key: key, Transport: dev.InProcess{Handler: h.API}})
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
