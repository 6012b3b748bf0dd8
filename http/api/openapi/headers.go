package openapi

import (
	"cmp"
	"net/http"
	"reflect"
	"slices"

	"github.com/swaggest/openapi-go/openapi31"

	"coffer/http/api"
)

// sentHeaders and answeredHeaders are those that many routes share. A document
// describes each once, among its components.
var (
	sentHeaders = map[string]openapi31.ParameterOrReference{
		"Coffer-Consistency": parameter("Coffer-Consistency", "header",
			"How fresh the answer must be. `linearizable`, usual without this header: it holds every write that was answered before. "+
				"`session`: at least what Coffer-Min-Index names. `stale`: what this node has, also when no majority can be reached. "+
				"What takes a role never gets older.",
			map[string]any{"type": "string", "enum": []string{"linearizable", "session", "stale"}}),
		"Coffer-Min-Index": parameter("Coffer-Min-Index", "header",
			"A Coffer-Index that the client has seen: the answer is no older, not even a stale one.",
			map[string]any{"type": "string", "pattern": indexPattern}),
		"Idempotency-Key": keyHeader("^[!-~]+$"),
		"Coffer-Repeat": parameter("Coffer-Repeat", "header",
			"Send `true` if an earlier request with this Idempotency-Key has an unknown outcome. A refusal is then remembered too.",
			map[string]any{"type": "boolean"}),
		"X-Request-Id": parameter("X-Request-Id", "header",
			"Names the request in the node's log: up to 64 letters, digits, dots, hyphens and underscores. The node replaces any other value.", isText),
	}
	answeredHeaders = map[string]openapi31.Header{
		"Coffer-Consistency": header("How fresh the answer is. A write has it only if it has read first.", map[string]any{"type": "string"}),
		"Coffer-Dry-Run":     header("There after dryRun=true: nothing has changed.", isTrue),
		api.HeaderIgnored: header("The members of the body that the operation does not know, and that had no effect: percent-encoded, with commas, "+
			"such as `capture, transfers[].capture`. "+
			"An operation that moves money, or that makes or limits a credential or a card, refuses them instead.", map[string]any{"type": "string"}),
		"Coffer-Index": header("The entry of the log that the answer reflects, as epoch:index. Send it as Coffer-Min-Index to see no less on another node.",
			map[string]any{"type": "string", "pattern": indexPattern}),
		"Idempotent-Replayed": header("There when the answer is that of an earlier request with the same Idempotency-Key.", isTrue),

		"X-Request-Id":        header("Names the request in the node's log. Any request may bring its own, and refusals have it too.", isText),
		"Coffer-Sandbox":      header("On every answer of a sandbox.", isTrue),
		"Coffer-Rehearsal":    header("On every answer of a node that rehearses a restore.", map[string]any{"type": "string", "const": "1"}),
		"Content-Disposition": header("The name of the file, if the answer is one to save.", isText),
		"WWW-Authenticate":    header("The credentials that the operation takes.", isText),
		"Retry-After":         header("Seconds to wait before another attempt, if the node can tell.", isInteger),

		"RateLimit-Limit":       header("The requests that are allowed in a minute."+whenCounted, isInteger),
		"RateLimit-Remaining":   header("The requests that are left."+whenCounted, isInteger),
		"RateLimit-Reset":       header("Seconds until the limit is reset."+whenCounted, isInteger),
		"RateLimit-Policy":      header("The limit and its window in seconds, such as `600;w=60`."+whenCounted, isText),
		"X-RateLimit-Limit":     header("The same as RateLimit-Limit.", isInteger),
		"X-RateLimit-Remaining": header("The same as RateLimit-Remaining.", isInteger),
		"X-RateLimit-Reset":     header("The time of RateLimit-Reset, in Unix seconds.", isInteger),
	}
	// refusalHeaders are by status. A refusal may also have those of the result, which are not listed again.
	refusalHeaders = map[int][]string{
		http.StatusUnauthorized:       {"WWW-Authenticate"},
		http.StatusServiceUnavailable: {"Retry-After"},
		http.StatusTooManyRequests: {
			"Retry-After", "RateLimit-Limit", "RateLimit-Remaining", "RateLimit-Reset", "RateLimit-Policy",
			"X-RateLimit-Limit", "X-RateLimit-Remaining", "X-RateLimit-Reset",
		},
	}
	isText    = map[string]any{"type": "string"}
	isInteger = map[string]any{"type": "integer", "format": "int64"}
	isTrue    = map[string]any{"type": "string", "const": "true"}
)

const whenCounted = " Every answer has it while a limit applies, also a success."

const indexPattern = "^[0-9]+:[0-9]+$"

func header(description string, schema map[string]any) openapi31.Header {
	return openapi31.Header{Description: &description, Schema: schema}
}

func keyHeader(pattern string) openapi31.ParameterOrReference {
	return parameter("Idempotency-Key", "header", "Repeating a request with its key repeats the answer and nothing else. "+
		"After an unknown outcome, also send `Coffer-Repeat: true`, so that a refusal is remembered too.",
		map[string]any{"type": "string", "minLength": 1, "maxLength": 255, "pattern": pattern})
}

// addSent names headers that clients of an operation may send.
func (d *document) addSent(o *openapi31.Operation, names ...string) {
	for _, name := range names {
		d.addParameter(o, name, sentHeaders[name])
	}
}

// addDescribed adds parameters that a surface describes itself. The prefix begins the names of their components.
func (d *document) addDescribed(o *openapi31.Operation, prefix string, parameters []api.Parameter) {
	for _, p := range parameters {
		d.addParameter(o, prefix+p.Name, parameter(p.Name, cmp.Or(p.In, "header"), p.Doc, isText))
	}
}

func (d *document) addParameter(o *openapi31.Operation, component string, described openapi31.ParameterOrReference) {
	d.reflector.Spec.ComponentsEns().WithParametersItem(component, described)
	o.Parameters = append(o.Parameters, openapi31.ParameterOrReference{
		Reference: &openapi31.Reference{Ref: "#/components/parameters/" + component},
	})
}

// addAnswered names the headers of a result.
func (d *document) addAnswered(response *openapi31.Response, area *api.Area, route api.Route) {
	names := []string{"Coffer-Index", "Coffer-Consistency", "X-Request-Id", "Coffer-Sandbox", "Coffer-Rehearsal"}
	if route.Writes() && !route.Spec.NoDryRun {
		names = append(names, "Coffer-Dry-Run")
	}
	if route.ReadsJSON() && area.MayIgnore(route) {
		names = append(names, api.HeaderIgnored)
	}
	if area.Idempotent(route) {
		names = append(names, "Idempotent-Replayed")
		if area.Replayed != "" {
			d.addHeader(response, area.Replayed, answeredHeaders["Idempotent-Replayed"])
		}
	}
	if answersFile(route) {
		names = append(names, "Content-Disposition")
	}
	d.addShared(response, names...)
	for _, own := range slices.Concat(route.Spec.Sets, area.Sets) {
		d.addHeader(response, own.Name, header(own.Doc, isText))
	}
}

func answersFile(route api.Route) bool {
	isFile := func(media string) bool {
		return media != mediaJSON && media != "text/event-stream" && media != "text/html"
	}
	return route.Out == reflect.TypeFor[api.Download]() || slices.ContainsFunc(route.Spec.Media, isFile)
}

// addShared adds some of the answeredHeaders.
func (d *document) addShared(response *openapi31.Response, names ...string) {
	for _, name := range names {
		d.addHeader(response, name, answeredHeaders[name])
	}
}

func (d *document) addHeader(response *openapi31.Response, name string, described openapi31.Header) {
	d.reflector.Spec.ComponentsEns().WithHeadersItem(name, openapi31.HeaderOrReference{Header: &described})
	response.WithHeadersItem(name, openapi31.HeaderOrReference{
		Reference: &openapi31.Reference{Ref: "#/components/headers/" + name},
	})
}
