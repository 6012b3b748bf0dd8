package contract

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"

	"coffer/fsm"
	coffer "coffer/http"
	"coffer/http/api"
)

// endpoint is one route of a surface, with what the surface's document says of it.
type endpoint struct {
	name      string // method and path, as the document writes them
	surface   *api.Surface
	area      *api.Area
	route     api.Route
	described *openapi3.Operation
	document  *openapi3.T
	schemas   *schemas
	answers   func() []api.Answer // every refusal that the route declares
}

// endpointsOf joins the routes of all surfaces to their documents. Pages are none: they
// answer the same whatever happens.
func endpointsOf(document func(path string) *openapi3.T) (all []*endpoint) {
	for _, surface := range declaredSurfaces() {
		described := document(surface.Documents[0].Path)
		schemas := schemasOf(described)
		for i := range surface.Areas {
			area := &surface.Areas[i]
			for _, route := range area.Routes {
				if route.Spec.Hidden {
					continue
				}
				path := strings.ReplaceAll(area.Prefix+route.Pattern, "...}", "}")
				e := &endpoint{name: route.Method + " " + path, surface: &surface, area: area, route: route, document: described, schemas: schemas}
				e.answers = sync.OnceValue(e.declared)
				if item := described.Paths.Value(path); item != nil {
					e.described = item.GetOperation(route.Method)
				}
				all = append(all, e)
			}
		}
	}
	slices.SortFunc(all, func(a, b *endpoint) int { return strings.Compare(a.String(), b.String()) })
	return all
}

// declaredSurfaces are those of every node, with secrets enough to be on.
var declaredSurfaces = sync.OnceValue(func() []api.Surface {
	return coffer.Surfaces(api.Services{Secret: anySecret})
})

func (e *endpoint) String() string { return e.surface.Name + " " + e.name }

func (e *endpoint) protected() bool { return !e.route.Spec.Auth.Public() }

func (e *endpoint) declared() []api.Answer {
	answers, err := e.area.Answers(e.route)
	if err != nil {
		panic(err) // the node has started with this route
	}
	return answers
}

// refusal is what a code of package api looks like here.
func (e *endpoint) refusal(code string) api.Answer {
	return e.area.Answer(&e.route, &api.Problem{Kind: fsm.Internal, Code: code})
}

var parts = regexp.MustCompile(`<\w+>`)

// says tells that a body holds the code of a refusal, as text or as a number. A code that
// is a sentence may have <parts> that stand for any words.
func says(body string, a api.Answer) bool {
	if strings.Contains(a.Code, "<") {
		return regexp.MustCompile(parts.ReplaceAllString(regexp.QuoteMeta(strconv.Quote(a.Code)), `[^"]+`)).MatchString(body)
	}
	return strings.Contains(body, strconv.Quote(a.Code)) || strings.Contains(body, ":"+a.Code+",") || strings.Contains(body, ":"+a.Code+"}")
}

// judge holds an answer against what is declared, and returns the name under which
// it is counted. That is empty where a health route says that it is down.
func (e *endpoint) judge(got *http.Response, body []byte) (answered string, err error) {
	if e.described == nil {
		return "", fmt.Errorf("%s is not in the document", e)
	}
	response := e.described.Responses.Value(strconv.Itoa(got.StatusCode))
	if response == nil {
		return "", fmt.Errorf("%s answers %d, which it does not declare: %s", e, got.StatusCode, body)
	}
	media, _, _ := strings.Cut(got.Header.Get("Content-Type"), ";")
	content := response.Value.Content[media]
	if content == nil && (media != "" || len(response.Value.Content) > 0) {
		return "", fmt.Errorf("%s answers %d as %q, which it does not declare", e, got.StatusCode, media)
	}
	if success := e.described.Responses.Value("200"); isDown(got.StatusCode, body) && success != nil {
		return "", e.fits(success.Value.Content[media].Schema, body)
	}
	if media == "application/json" || media == api.ProblemDetailsMedia {
		if err := e.fits(content.Schema, body); err != nil {
			return "", err
		}
	}
	if got.StatusCode < http.StatusBadRequest {
		return e.answer(got.StatusCode, ""), nil
	}
	for _, a := range slices.Backward(e.answers()) { // sentences that begin with a part come last
		if a.Status == got.StatusCode && says(string(body), a) {
			return e.answer(a.Status, a.Code), nil
		}
	}
	return "", fmt.Errorf("%s answers %d with no declared code: %s", e, got.StatusCode, body)
}

func (e *endpoint) answer(status int, code string) string {
	return strings.TrimSuffix(fmt.Sprintf("%s %d %s", e, status, code), " ")
}

// ofAct tells that a refusal is that of an act which the route lets happen. The act's
// own route has to reach it.
func (e *endpoint) ofAct(a api.Answer) bool {
	in := func(list fsm.Rejections) bool {
		return slices.ContainsFunc(list, func(r *fsm.Rejection) bool {
			return a == e.area.Answer(&e.route, &api.Problem{Kind: r.Kind, Code: r.Code})
		})
	}
	return in(e.route.Spec.Acts) && !in(e.route.Spec.Rejections)
}

// success names the answer that all want.
func (e *endpoint) success() string { return e.answer(max(e.route.Spec.Status, http.StatusOK), "") }

// isDown tells that a health route answers its result with the status of a
// failure (contract, health).
func isDown(status int, answer []byte) bool {
	return status == http.StatusServiceUnavailable &&
		(bytes.HasPrefix(answer, []byte(`{"status":"down",`)) || bytes.HasPrefix(answer, []byte(`{"status":"not_ready",`)))
}

// fits checks a body against its schema.
func (e *endpoint) fits(schema *openapi3.SchemaRef, body []byte) error {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	var value any
	if err := decoder.Decode(&value); err != nil {
		return fmt.Errorf("%s answers no JSON: %w: %s", e, err, body)
	}
	if schema == nil {
		return errors.New(e.String() + " answers JSON without a schema")
	}
	if err := e.schemas.validate(schema.Value, value); err != nil {
		return fmt.Errorf("%s answers what its schema does not allow: %w\n%s", e, err, body)
	}
	return nil
}
