package openapi

import (
	"net/http"

	"github.com/swaggest/openapi-go/openapi31"
)

// Plain is a path at which the server itself answers GET with text, before any surface.
type Plain struct {
	Path, Tag, Summary, Media string
	Absent                    string // when the answer is 404
}

func (d *document) addPlain(p Plain) error {
	text := map[string]openapi31.MediaType{p.Media: {Schema: map[string]any{"type": "string"}}}
	o := openapi31.Operation{Responses: &openapi31.Responses{MapOfResponseOrReferenceValues: map[string]openapi31.ResponseOrReference{
		"200": {Response: &openapi31.Response{Description: http.StatusText(http.StatusOK), Content: text}},
		"404": {Response: &openapi31.Response{Description: p.Absent}},
	}}}
	o.WithID(operationID(http.MethodGet, p.Path)).WithSummary(p.Summary).WithTags(p.Tag)
	markPublic(&o)
	return d.reflector.Spec.AddOperation("get", p.Path, o)
}
