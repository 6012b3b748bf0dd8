package contract

import (
	"encoding/json"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"coffer/fsm/outbox"
	coffer "coffer/http"
	"coffer/http/api"
	"coffer/node"
	"coffer/store"
)

// transportHeader matches what HTTP libraries, proxies and browsers handle themselves, and what OpenAPI forbids as a parameter.
var transportHeader = regexp.MustCompile(`^(Accept|Authorization|Content-(Type|Length|Security-Policy)|Connection|Date|Host|User-Agent|Cookie|` +
	`Cache-Control|Vary|Origin|Referrer-Policy|X-(Content-Type-Options|Frame-Options|Accel-Buffering)|(Access-Control|Cross-Origin|Sec-Fetch|X-Forwarded)-.*)$`)

// undescribed lists what an exchange has and its operation does not describe. A refused request may have anything.
func (e *endpoint) undescribed(sent *http.Request, got *http.Response, answer []byte) (lacks []string) {
	for name := range got.Header {
		if !transportHeader.MatchString(name) && !e.answersHeader(name) {
			lacks = append(lacks, "the response header "+name)
		}
	}
	if got.StatusCode >= http.StatusBadRequest {
		return append(lacks, e.undescribedInRefusal(got, answer)...)
	}
	for name := range sent.Header {
		isIgnored := name == "Idempotency-Key" && e.area.NoKeys
		if !isIgnored && !transportHeader.MatchString(name) && !e.takesHeader(name) {
			lacks = append(lacks, "the request header "+name)
		}
	}
	for name := range sent.URL.Query() {
		object, _, _ := strings.Cut(name, ".")
		bustsCaches := name == "_" || name == "t"
		if !bustsCaches && !hasParameter(e.described, "query", name) && !hasParameter(e.described, "query", object) {
			lacks = append(lacks, "the query parameter "+name)
		}
	}
	return lacks
}

func (e *endpoint) undescribedInRefusal(got *http.Response, answer []byte) (lacks []string) {
	var members map[string]any
	if isDown(got.StatusCode, answer) || json.Unmarshal(answer, &members) != nil {
		return nil // It is a result or a page.
	}
	content := e.described.Responses.Status(got.StatusCode).Value.Content.Get(got.Header.Get("Content-Type"))
	for name := range members {
		if content.Schema.Value.Properties[name] == nil {
			lacks = append(lacks, "the error's member "+name)
		}
	}
	return lacks
}

// answersHeader looks at all responses, because a document lists a header only with the status at which it matters most.
func (e *endpoint) answersHeader(name string) bool {
	for _, response := range e.described.Responses.Map() {
		for described := range response.Value.Headers {
			if strings.EqualFold(described, name) {
				return true
			}
		}
	}
	return false
}

// takesHeader counts every credential of the API, since a client sends its own to all routes.
func (e *endpoint) takesHeader(name string) bool {
	for _, scheme := range e.document.Components.SecuritySchemes {
		if strings.EqualFold(scheme.Value.Name, name) {
			return true
		}
	}
	return hasParameter(e.described, "header", name)
}

func hasParameter(o *openapi3.Operation, in, name string) bool {
	return slices.ContainsFunc(o.Parameters, func(p *openapi3.ParameterRef) bool { return p.Value.In == in && strings.EqualFold(p.Value.Name, name) })
}

// checkWebhooks holds the webhook for each event of a node against the documents, whether or not anybody has subscribed.
func (c *apiContract) checkWebhooks(t *testing.T, n *node.Node, name string) {
	e := c.endpoints[slices.IndexFunc(c.endpoints, func(e *endpoint) bool { return e.surface.Name == name })]
	surfaces := coffer.Surfaces(api.Services{Secret: anySecret, Personal: n.Personal()})
	surface := surfaces[slices.IndexFunc(surfaces, func(s api.Surface) bool { return s.Name == name })]
	var letters []api.Letter
	look(t, n, func(v *store.View) {
		for _, lane := range []outbox.Lane{outbox.Singles, outbox.Published} {
			for number := range lane.Length(v) {
				more, err := surface.Tell(v, lane.At(v, number), 0)
				if err != nil {
					t.Error(err)
				}
				letters = append(letters, more...)
			}
		}
	})
	for _, letter := range letters {
		body, err := surface.Webhooks.Write(letter)
		if err != nil {
			t.Fatal(err)
		}
		e.checkEvent(t, asJSON(json.RawMessage(body)))
	}
}

// checkDescribed fails for each part of an exchange that the document does not describe.
func (e *endpoint) checkDescribed(t testing.TB, sent *http.Request, got *http.Response, answer []byte) {
	for _, lack := range e.undescribed(sent, got, answer) {
		t.Errorf("the document of %s lacks %s", e, lack)
	}
	if e.name == "GET /ledger/v1/events" && got.StatusCode == http.StatusOK { // It lists the bodies of webhooks.
		for _, event := range asJSON(json.RawMessage(answer)).(map[string]any)["items"].([]any) {
			e.checkEvent(t, event)
		}
	}
}

// checkEvent holds a body against the webhook of its type in the endpoint's document.
func (e *endpoint) checkEvent(t testing.TB, body any) {
	kind, _ := body.(map[string]any)["type"].(string)
	described := e.document.Webhooks[kind]
	if described == nil {
		t.Errorf("the document of %s lacks the webhook %s", e.surface.Name, kind)
		return
	}
	schema := described.Post.RequestBody.Value.Content["application/json"].Schema.Value
	if err := e.schemas.validate(schema, body); err != nil {
		t.Errorf("the webhook %s of %s does not fit its schema: %v", kind, e.surface.Name, err)
	}
}
