package openapi

import (
	"cmp"
	"fmt"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/swaggest/openapi-go/openapi31"

	"coffer/http/api"
)

const (
	mediaJSON = "application/json"
	mediaForm = "application/x-www-form-urlencoded"
)

// add describes one route.
func (d *document) add(area *api.Area, route api.Route, path string) error {
	id := route.Spec.Operation
	if id == "" {
		id = operationID(route.Method, path)
	}
	if other, twice := d.operations[id]; twice {
		return fmt.Errorf("operation id %s is that of %s too; give one a Spec.Operation", id, other)
	}
	d.operations[id] = route.Method + " " + path

	o := &openapi31.Operation{}
	o.WithID(id).WithSummary(route.Spec.Summary)
	if description := explain(route); description != "" {
		o.WithDescription(description)
	}
	if area.Tag != "" {
		o.WithTags(area.Tag)
		d.tags = append(d.tags, area.Tag)
	}
	if route.Spec.Auth.Optional() {
		o.Security = append(o.Security, map[string][]string{}) // none will do
	}
	heeded := route.Spec.Auth.Heeded()
	if len(heeded) > 0 {
		o.Security = append(o.Security, map[string][]string{})
	}
	for _, scheme := range append(heeded, route.Spec.Auth.Schemes()...) {
		o.Security = append(o.Security, d.requirement(scheme))
	}
	if len(o.Security) == 0 {
		markPublic(o)
	}
	if len(route.Spec.Roles) > 0 {
		o.WithMapOfAnythingItem("x-roles", route.Spec.Roles)
	}
	if err := d.addRequest(o, area, route); err != nil {
		return err
	}
	d.addUnbound(o, area, route)
	if err := d.addStreamed(o, route.Spec.Streams); err != nil {
		return err
	}
	if err := d.addResponses(o, area, route); err != nil {
		return err
	}
	return d.reflector.Spec.AddOperation(strings.ToLower(route.Method), path, *o)
}

// markPublic writes an empty list of security requirements, which the library would leave out of its own field.
func markPublic(o *openapi31.Operation) { o.WithMapOfAnythingItem("security", []any{}) }

// requirement names a scheme and all that has to come with it.
func (d *document) requirement(name string) map[string][]string {
	all := map[string][]string{name: {}}
	for _, scheme := range d.surface.Schemes {
		for _, further := range scheme.With {
			if scheme.Name == name {
				all[further.Name] = []string{}
			}
		}
	}
	return all
}

// operationID makes post_wallets_id_close of POST /wallets/{id}/close.
func operationID(method, path string) string {
	words := strings.FieldsFunc(path, func(c rune) bool {
		return (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && (c < '0' || c > '9')
	})
	return strings.Join(append([]string{strings.ToLower(method)}, words...), "_")
}

// addRequest describes parameters and body.
func (d *document) addRequest(o *openapi31.Operation, area *api.Area, route api.Route) error {
	for _, in := range []string{"path", "query", "header"} {
		if err := d.addParameters(o, route.In, in); err != nil {
			return err
		}
	}
	if !route.Writes() {
		d.addSent(o, "Coffer-Consistency", "Coffer-Min-Index")
		return d.addBody(o, route.In, mediaJSON, "json")
	}
	if area.Idempotent(route) {
		d.addSent(o, "Idempotency-Key")
		if area.SpacesInKeys { // the areas of one document agree in this
			d.reflector.Spec.ComponentsEns().WithParametersItem("Idempotency-Key", keyHeader("^[ -~]+$"))
		}
	}
	if !route.Spec.NoDryRun {
		o.Parameters = append(o.Parameters, parameter("dryRun", "query",
			"Answers as if, and changes nothing.", map[string]any{"type": "boolean"}))
	}
	if area.Idempotent(route) {
		d.addSent(o, "Coffer-Repeat") // It comes last, because generated clients may pass parameters by position.
	}
	if route.Spec.RawBody || route.Spec.Pairs || len(route.Spec.Parts) > 0 {
		o.RequestBody = &openapi31.RequestBodyOrReference{RequestBody: undecoded(route.Spec)}
		return nil
	}
	if err := d.addBody(o, route.In, mediaJSON, "json"); err != nil {
		return err
	}
	return d.addBody(o, route.In, mediaForm, "form")
}

// addUnbound describes the parameters that are read outside the input type.
func (d *document) addUnbound(o *openapi31.Operation, area *api.Area, route api.Route) {
	if route.Spec.Prefixed != "" {
		o.Parameters = append(o.Parameters, prefixedFilter(route.Spec.Prefixed))
	}
	d.addDescribed(o, "", slices.Concat(route.Spec.Reads, area.Reads))
	// The first parameter outside the path adds an argument to a generated method. This header is not worth breaking its callers.
	if slices.ContainsFunc(o.Parameters, isOutsidePath) {
		d.addSent(o, "X-Request-Id")
	}
}

func isOutsidePath(p openapi31.ParameterOrReference) bool {
	return p.Parameter == nil || p.Parameter.In != openapi31.ParameterInPath
}

// prefixedFilter describes the parameters whose names have a prefix. OpenAPI has no style that joins
// names by a dot, so the keys of the object carry the prefix themselves.
func prefixedFilter(prefix string) openapi31.ParameterOrReference {
	filter := parameter(strings.TrimSuffix(prefix, "."), "query",
		"Keeps the items that have all these pairs. Each is sent as `"+prefix+"NAME=value`, so begin each key with `"+prefix+"`.",
		map[string]any{"type": "object", "additionalProperties": isText, "propertyNames": map[string]any{"pattern": "^" + regexp.QuoteMeta(prefix) + "."}})
	filter.Parameter.WithStyle(openapi31.ParameterStyleForm).WithExplode(true)
	return filter
}

// undecoded describes a body that no Go type has: its parts, its pairs, or any bytes.
func undecoded(spec api.Spec) *openapi31.RequestBody {
	body := &openapi31.RequestBody{Content: map[string]openapi31.MediaType{"*/*": {}}}
	if len(spec.Parts) > 0 {
		members, required := map[string]any{}, []string{}
		for _, part := range spec.Parts {
			described := map[string]any{"type": "string", "maxLength": part.Limit}
			if part.File {
				described = map[string]any{"type": "string", "contentMediaType": "application/octet-stream"}
			}
			if part.Doc != "" {
				described["description"] = part.Doc
			}
			if part.Most > 1 {
				described = map[string]any{"type": "array", "maxItems": part.Most, "items": described}
			}
			members[part.Name] = described
			if !part.Optional {
				required = append(required, part.Name)
			}
		}
		schema := map[string]any{"type": "object", "properties": members, "required": required, "additionalProperties": false}
		body.Content = map[string]openapi31.MediaType{"multipart/form-data": {Schema: schema}}
	}
	if spec.Pairs {
		schema := map[string]any{"type": "object", "additionalProperties": map[string]any{"type": []any{"string", "null"}}}
		body.Content = map[string]openapi31.MediaType{mediaJSON: {Schema: schema}}
	}
	body.WithRequired(true)
	return body
}

// addBody describes a body if the input has members with the tag.
func (d *document) addBody(o *openapi31.Operation, in reflect.Type, media, tag string) error {
	schema, required, err := d.bodySchema(in, tag)
	if err != nil || schema == nil {
		return err
	}
	body := openapi31.RequestBody{Content: map[string]openapi31.MediaType{media: {Schema: schema}}}
	body.WithRequired(required)
	o.RequestBody = &openapi31.RequestBodyOrReference{RequestBody: &body}
	return nil
}

func parameter(name, in, description string, schema map[string]any) openapi31.ParameterOrReference {
	p := openapi31.Parameter{Name: name, In: openapi31.ParameterIn(in), Schema: schema}
	if description != "" {
		p.WithDescription(description)
	}
	if in == "path" {
		p.WithRequired(true)
	}
	return openapi31.ParameterOrReference{Parameter: &p}
}

// addResponses describes the result and, by status, the problems.
func (d *document) addResponses(o *openapi31.Operation, area *api.Area, route api.Route) error {
	success, err := d.success(area, route)
	if err != nil {
		return err
	}
	status := route.Spec.Status
	if status == 0 {
		status = http.StatusOK
	}
	o.ResponsesEns().WithMapOfResponseOrReferenceValuesItem(strconv.Itoa(status), openapi31.ResponseOrReference{Response: success})

	if route.Spec.Repeats {
		o.Responses.WithMapOfResponseOrReferenceValuesItem(strconv.Itoa(http.StatusOK), openapi31.ResponseOrReference{Response: success})
	}
	if route.Spec.FourEyes != "" {
		if err := d.addWaiting(o, area); err != nil {
			return err
		}
	}
	byStatus, err := answersOf(area, route)
	if err != nil {
		return err
	}
	for status, answers := range byStatus {
		described, err := d.problem(area, status, answers)
		if err != nil {
			return err
		}
		o.Responses.WithMapOfResponseOrReferenceValuesItem(strconv.Itoa(status), described)
	}
	return nil
}

// addWaiting describes the answer of an act that waits for a second person.
func (d *document) addWaiting(o *openapi31.Operation, area *api.Area) error {
	schema, err := d.answerSchema(area.Envelope.ResultSchema(reflect.TypeFor[api.Waiting]()))
	waiting := &openapi31.Response{Description: "Waits for the approval of a second person, and nothing has happened yet"}
	waiting.WithContentItem(mediaJSON, openapi31.MediaType{Schema: schema})
	o.Responses.WithMapOfResponseOrReferenceValuesItem(strconv.Itoa(http.StatusAccepted), openapi31.ResponseOrReference{Response: waiting})
	return err
}

// success describes the result.
func (d *document) success(area *api.Area, route api.Route) (*openapi31.Response, error) {
	status := route.Spec.Status
	if status == 0 {
		status = http.StatusOK
	}
	response := &openapi31.Response{Description: http.StatusText(status)}
	d.addAnswered(response, area, route)
	if status == http.StatusNoContent {
		return response, nil
	}
	media := route.Spec.Media
	if len(media) == 0 {
		media = []string{mediaJSON}
	}
	for _, name := range media {
		name, _, _ = strings.Cut(name, ";")
		content := openapi31.MediaType{}
		if name == mediaJSON && (!writesItself(route.Out) || route.Out.Kind() == reflect.Struct && hasTag(route.Out, "json")) {
			schema, err := d.answerSchema(area.Envelope.ResultSchema(route.Out))
			if err != nil {
				return nil, err
			}
			content.Schema = schema
		} else {
			content.Schema = rawSchema(name)
		}
		response.WithContentItem(name, content)
	}
	return response, nil
}

// rawSchema describes what no Go type does: text, and JSON of any form.
func rawSchema(media string) map[string]any {
	if media == mediaJSON {
		return map[string]any{"type": "object"}
	}
	return map[string]any{"type": "string"}
}

var responderType = reflect.TypeFor[api.Responder]()

// writesItself tells that a result is written by its own type.
func writesItself(t reflect.Type) bool {
	return t.Implements(responderType) || reflect.PointerTo(t).Implements(responderType)
}

// explain is what a route says of itself, and the rules that it shares with others.
func explain(route api.Route) string {
	limit := cmp.Or(route.Spec.Rate, api.RateRead)
	if route.Spec.Rate == "" && route.Writes() {
		limit = api.RateWrite
	}
	text := route.Spec.Description
	if text != "" && !strings.HasSuffix(text, ".") {
		text += "."
	}
	text += " Counts against the limit " + string(limit) + "."
	if route.Writes() && !route.Spec.NoDryRun {
		text += " With dryRun=true it checks and answers alike, and changes nothing."
	}
	return strings.TrimSpace(text)
}
