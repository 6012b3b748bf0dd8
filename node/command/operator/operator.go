package operator

import (
	"context"
	"net/http"

	"coffer/http/admin"
	"coffer/node/adminsocket"
)

// Operator talks to a running node through the socket in its data directory.
type Operator struct {
	socket string
	Client *http.Client
	// streaming has no limit for the whole answer.
	streaming *http.Client
	Name      string
	Reason    string // why they ask, for the record; may be empty
}

// NewOperator finds the socket of a node.
func NewOperator(dataDir string) *Operator {
	c := adminsocket.NewCaller(dataDir)
	streaming := &http.Client{Transport: c.Client.Transport}
	return &Operator{socket: c.Socket, Client: c.Client, streaming: streaming, Name: c.Name, Reason: c.Reason}
}

// Settings returns all settings as they stand.
func (o *Operator) Settings(ctx context.Context) (all admin.Settings, err error) {
	return all, o.Call(ctx, http.MethodGet, "/admin/v1/settings", nil, &all)
}

// Change sets one setting, or takes it back with nil.
func (o *Operator) Change(ctx context.Context, name string, value *string) (done admin.Updated, err error) {
	update := admin.Update{Changes: []admin.Change{{Name: name, Value: value}}}
	return done, o.Call(ctx, http.MethodPost, "/admin/v1/settings", update, &done)
}

// Status returns the node's picture of itself.
func (o *Operator) Status(ctx context.Context) (s admin.Status, err error) {
	return s, o.Call(ctx, http.MethodGet, "/admin/v1/status", nil, &s)
}

// Call sends one JSON request to the node and decodes its answer into out.
func (o *Operator) Call(ctx context.Context, method, path string, in, out any) error {
	return o.caller().Call(ctx, method, path, in, out)
}

// Get sends a GET request to an admin route and decodes the response as a T. The path may include a query.
func Get[T any](ctx context.Context, o *Operator, path string) (T, error) {
	var out T
	err := o.Call(ctx, http.MethodGet, path, nil, &out)
	return out, err
}

// Post sends in as JSON to an admin route and decodes the response as a T. The path may include a query.
func Post[T any](ctx context.Context, o *Operator, path string, in any) (T, error) {
	var out T
	err := o.Call(ctx, http.MethodPost, path, in, &out)
	return out, err
}

// caller has the fields as they are now, since a user of Operator may set them.
func (o *Operator) caller() adminsocket.Caller {
	return adminsocket.Caller{Socket: o.socket, Client: o.Client, Name: o.Name, Reason: o.Reason}
}
