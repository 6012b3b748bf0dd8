package openapi

import (
	"fmt"
	"sync"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// Served is a document with the route that answers it.
type Served struct {
	Area    string // whose route it is
	Pattern string // below the prefix of that area
	// Offered tells that the document is there now; nil for always.
	Offered func(store.Reader) bool
	// Options may depend on the public address of the server, which is empty unless it is set.
	Options func(address string) Options
}

// Serve adds a route for each document to a surface that has all its others.
// They name the public address of the server, which is a setting.
func Serve(surface *api.Surface, documents ...Served) {
	d := &library{documents: documents}
	for number, document := range documents {
		for i := range surface.Areas {
			area := &surface.Areas[i]
			if area.Name != document.Area {
				continue
			}
			area.Routes = append(area.Routes, d.route(number))
			surface.Documents = append(surface.Documents, api.Document{
				Title: document.Options("").Title, Path: area.Prefix + document.Pattern,
			})
		}
	}
	d.surface = *surface
}

// library holds the documents of a surface. They are made when somebody asks,
// and again when the address changes: that takes longer than all else at a start.
type library struct {
	surface   api.Surface
	documents []Served

	mu     sync.Mutex
	named  string   // address that the bodies name
	bodies [][]byte // each nil until somebody asks for it
}

func (l *library) route(number int) api.Route {
	spec := api.Spec{Summary: "OpenAPI document", Auth: api.Public, Read: fsm.Stale, AnyOrigin: true, Media: []string{"application/json"}}
	offered := l.documents[number].Offered
	if offered != nil {
		spec.Codes = []string{api.CodeNotFound}
	}
	return api.Get(l.documents[number].Pattern, func(c *api.Call, _ api.Empty) (api.Content, error) {
		address := ""
		err := c.Read(func(v *store.View) error {
			if offered != nil && !offered(v) {
				return &api.Problem{Kind: fsm.NotFound, Code: api.CodeNotFound}
			}
			address = settings.Backend(v)
			return nil
		})
		if err != nil {
			return api.Content{}, err
		}
		body, err := l.body(number, address)
		c.SetHeader("Cache-Control", "public, max-age=300")
		return api.Content{Media: "application/json; charset=utf-8", Body: body}, err
	}, spec)
}

// body is one document that names an address.
func (l *library) body(number int, address string) ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.bodies == nil || address != l.named {
		l.named, l.bodies = address, make([][]byte, len(l.documents))
	}
	if document := l.documents[number]; l.bodies[number] == nil {
		body, err := Document(l.surface, document.Options(address))
		if err != nil {
			return nil, fmt.Errorf("openapi document %s of %s: %w", document.Pattern, document.Area, err)
		}
		l.bodies[number] = body
	}
	return l.bodies[number], nil
}
