package api

import (
	"cmp"
	"net/http"
	"reflect"

	"coffer/fsm"
)

// Spec is what a route declares beside its types.
type Spec struct {
	Summary     string
	Description string
	Operation   string // operationId of OpenAPI; made of method and path when empty
	Version     uint32 // of the state machine that it needs; before that it answers CodeNotFinalized

	Auth  Auth     // must be given
	Roles []string // a user needs one of them; the names are those of Options.Authorise
	Scope string   // an API key needs it; without one the route takes no keys
	// Permission decides in place of the Roles, which then only describe it.
	Permission Permission
	// ReplacesKey marks the route at which an API key replaces itself. It needs no scope, and admits keys that may do nothing else.
	ReplacesKey bool
	// AnyStatus lets a tenant read for a user of its own who is not active.
	AnyStatus bool
	// Audited puts each read on the record of operators, before anything is shown.
	Audited bool
	// ReadOnly is for a POST that takes a body and changes nothing.
	ReadOnly bool
	// Follows lets a write answer what has become of its command, see Call.Follow.
	Follows bool
	// FourEyes names an act that waits for a second person while settings want one.
	// That person needs one of the Roles; see Waiting.
	FourEyes string
	Rate     Rate // RateRead for GET, else RateWrite, when empty

	Rejections fsm.Rejections // what the handler may answer besides its result
	Acts       fsm.Rejections // of what it lets happen, whose own routes answer them too
	Codes      []string       // of problems made by the handler or a Checker itself
	Words      Codes          // where the route answers otherwise than its area
	NotFound   *fsm.Rejection // for a malformed id in the path; else CodeNotFound
	Read       fsm.Level      // of Call.Read; the zero value is the strictest
	Status     int            // of success, 200 when zero
	Repeats    bool           // may answer 200 with what an earlier request has made, see StatusCoder
	BodyLimit  int            // bytes, BodyLimit when zero
	RawBody    bool           // the body is taken as it comes, for Call.Body: a signature is over its bytes
	Pairs      bool           // the body is one JSON object of texts and nulls under any names, which the handler reads from Call.Body
	Parts      []Part         // the body is multipart and streamed, see Call.Parts
	Media      []string       // media types of the answer; JSON when empty
	NoDryRun   bool           // a trial would tell of a credential, an address or others' money, and leave no trace
	// Unknown says what becomes of a write with a field that the route does not know. It is refused unless this says otherwise.
	Unknown Unknown
	// Accepts are fields of the body or the query that the API's description names, and that the input lacks. They are not unknown.
	Accepts []string
	// IsRepeat is for a route whose requests carry a reference of their own, by which a retry gets the first result.
	IsRepeat RepeatTest
	// Shared lets a route of another surface have the same method and path. The
	// request tells which of them it means; see Recognise.
	Shared bool
	// Prefixed begins the names of further parameters of the query, which the handler reads itself.
	Prefixed  string
	AnyOrigin bool // every web origin may read it, whatever the area says
	Hidden    bool // not in OpenAPI
	// Reads describes what the handler takes from the request itself, and Sets the headers that it answers.
	Reads, Sets []Parameter
	// Streams has a value of the data of each server-sent event, by the event's type.
	Streams map[string]any
}

// rejections are those of the handler, of its acts and of the credential.
func (s *Spec) rejections() fsm.Rejections {
	return s.Rejections.And(s.Acts...).And(s.Auth.refusals...)
}

// BodyLimit is how many bytes a body may have, unless the route says more.
const BodyLimit = 1 << 20

// MaxBodyLimit is the most a route may say.
const MaxBodyLimit = 16 << 20

// MaxBody is how many bytes a body of the route may have.
func (s *Spec) MaxBody() int64 { return int64(cmp.Or(s.BodyLimit, BodyLimit)) }

// Route is one endpoint: its types come from the handler, the rest from the
// Spec. Make one with Get, Post, Patch, Put or Delete.
type Route struct {
	Method  string
	Pattern string // below the prefix of its area, with parameters in braces
	Spec    Spec
	In, Out reflect.Type

	run    func(*Call, *binder) (out any, err error)
	handle func(c *Call, in any) (out any, err error) // is the part of run after the binding
	fit    func(*Call, *binder) (Fit, error)          // see Recognise
	raw    http.Handler

	unbound bool // its handler reads the request
}

// Empty is the input or output of a route that has none.
type Empty struct{}

// Get declares a route that changes nothing.
func Get[In, Out any](pattern string, handle func(*Call, In) (Out, error), spec Spec) Route {
	return route(http.MethodGet, pattern, handle, spec)
}

// Post declares a route that does something.
func Post[In, Out any](pattern string, handle func(*Call, In) (Out, error), spec Spec) Route {
	return route(http.MethodPost, pattern, handle, spec)
}

// Patch declares a route that changes parts of an object.
func Patch[In, Out any](pattern string, handle func(*Call, In) (Out, error), spec Spec) Route {
	return route(http.MethodPatch, pattern, handle, spec)
}

// Put declares a route that replaces an object.
func Put[In, Out any](pattern string, handle func(*Call, In) (Out, error), spec Spec) Route {
	return route(http.MethodPut, pattern, handle, spec)
}

// Delete declares a route that removes an object.
func Delete[In, Out any](pattern string, handle func(*Call, In) (Out, error), spec Spec) Route {
	return route(http.MethodDelete, pattern, handle, spec)
}

// Raw declares a GET route that a handler of the standard library answers, such
// as embedded pages. It has no typed input, no session check and no envelope.
// Its pattern may end with a parameter like {rest...} for all that follows.
func Raw(pattern string, handler http.Handler, spec Spec) Route {
	return Route{Method: http.MethodGet, Pattern: pattern, Spec: spec, In: emptyType, Out: emptyType, raw: handler}
}

// Unbound declares a route whose handler reads the request itself, such as a page with
// forms. All checks before the body are made, and the body is cut at its limit.
func Unbound(method, pattern string, handle func(*Call, *http.Request) (Responder, error), spec Spec) Route {
	run := func(c *Call, _ *binder) (any, error) {
		c.setPathValues()
		c.request.Body = http.MaxBytesReader(c.writer, awaitedBody{c.request.Body, c}, spec.MaxBody())
		return handle(c, c.request)
	}
	return Route{Method: method, Pattern: pattern, Spec: spec, In: emptyType, Out: emptyType, run: run, unbound: true}
}

var emptyType = reflect.TypeFor[Empty]()

// route is copied by the compiler for each route, so it only converts.
func route[In, Out any](method, pattern string, handle func(*Call, In) (Out, error), spec Spec) Route {
	return untypedRoute(method, pattern, &spec, reflect.TypeFor[In](), reflect.TypeFor[Out](), func(c *Call, in any) (any, error) {
		out, err := handle(c, *in.(*In))
		return &out, err
	})
}

// untypedRoute makes a route whose handler takes a pointer to its input, and returns one to its output.
func untypedRoute(method, pattern string, spec *Spec, input, output reflect.Type, handle func(*Call, any) (any, error)) Route {
	audited := spec.Audited
	run := func(c *Call, b *binder) (any, error) {
		in := reflect.New(input)
		if problem := b.bind(c, in.Elem()); problem != nil {
			return nil, problem
		}
		out, err := handle(c, in.Interface())
		if err == nil && audited {
			err = c.record()
		}
		if err != nil {
			return nil, err
		}
		return out, nil
	}
	return Route{Method: method, Pattern: pattern, Spec: *spec, In: input, Out: output, run: run, handle: handle}
}

// Writes tells that the route may change something, so that it takes an idempotency key
// and, without Spec.NoDryRun, a dry run.
func (r Route) Writes() bool { return r.HasBody() && !r.Spec.ReadOnly }

// HasBody tells that the route takes a body.
func (r Route) HasBody() bool { return r.Method != http.MethodGet }

// ReadsJSON tells that the body is read member by member, so that unknown ones are noticed.
func (r Route) ReadsJSON() bool {
	return r.HasBody() && !r.unbound && !r.Spec.RawBody && !r.Spec.Pairs && len(r.Spec.Parts) == 0
}

// Rate is the class whose limit counts the requests of the route.
func (r Route) Rate() Rate { return rateOf(r.Method, r.Spec.Rate) }
