package api

import (
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
)

// Surface is one public API: what shares OpenAPI documents, credentials and rate
// limits.
type Surface struct {
	Name    string // "aevion", as COFFER_SURFACES has it
	Title   string // "AEVION Fintech", for people
	Tenant  string // of callers whose credential names none
	Areas   []Area
	Schemes []Scheme
	Limits  Limits // nil switches rate limits off

	// Hosts are the names by which a client means this surface where paths are
	// shared, as the setting COFFER_HOST_<NAME> has them; nil for none.
	Hosts func() []string
	// On tells that the surface answers now; nil for always. The server sets it.
	On func() bool

	Webhooks  Webhooks   // for surfaces whose areas have tellers
	Documents []Document // OpenAPI documents that its routes serve
	Tour      []Step     // its main job, for developers
	Purpose   string     // what one builds with it, for developers; the server sets it
	Featured  bool       // the tour and the pages for developers begin with it
	// Browsed is what the API browser shows now; nil for the Documents.
	Browsed func() []Document
	// Off says which secret or setting is missing. The surface then has no routes.
	Off string
}

func (s *Surface) on() bool { return s.On == nil || s.On() }

// Owns tells that a client means this surface by the host it asks.
func (s *Surface) Owns(host string) bool {
	return s.Hosts != nil && slices.ContainsFunc(s.Hosts(), func(own string) bool { return strings.EqualFold(own, hostName(host)) })
}

// Document is where an OpenAPI document can be read.
type Document struct{ Title, Path string }

// Area is a part of a surface: routes below one prefix that speak one envelope.
type Area struct {
	Name     string // "qpaynet"; scopes idempotency keys, so it never changes
	Prefix   string // "/api/qpaynet", or empty for the root
	Tag      string // of its operations in OpenAPI
	Envelope Envelope
	Codec    Codec // changes bodies, such as encrypted ones; the zero value does not
	Codes    Codes
	// Rejections are those every route may answer, such as that of a revoked
	// session.
	Rejections fsm.Rejections
	// AlwaysOn keeps the area served while its surface is switched off.
	AlwaysOn bool
	// KeyPrefix begins the bearer keys that only this area's surface issues. The area answers a request with such a key
	// that has no route, whatever its path. It may be empty.
	KeyPrefix string
	// StrictFields refuses unknown members of a body in every version, also where Spec.Unknown is IgnoreUnknown.
	StrictFields bool
	// StrictQuery refuses unknown parameters on every route, so that a misspelt dryRun changes nothing.
	// Otherwise only lists, reads with parameters and the writes of RefuseUnknown do.
	StrictQuery bool
	// LaxQuery is for an area that only this program calls. An empty parameter counts as absent, and a write ignores unknown ones.
	LaxQuery bool
	// NoKeys ignores Idempotency-Key, which all other writes of known callers honour:
	// an answer that holds a credential must not be given twice.
	NoKeys bool
	// SpacesInKeys lets an Idempotency-Key hold spaces.
	SpacesInKeys bool
	// KeepRejections remembers rejections under idempotency keys too.
	KeepRejections bool
	// Malformed is the code of a body that is no JSON object, CodeValidation when empty.
	Malformed string
	// Replayed is a second name of the header Idempotent-Replayed, in canonical form.
	Replayed string
	// Guard may refuse a request before it is counted, also one that no route answers.
	Guard func(*Call) error
	// ProblemMedia is the media type of problems, JSON when empty.
	ProblemMedia string
	// Refuse writes refusals in place of the envelope, where they depend on the request.
	Refuse func(*Call, http.ResponseWriter, *http.Request, *Refusal)
	// Headers sets what all answers of its routes have, refusals too; nil for nothing.
	Headers func(http.Header)
	// Origins chooses the web origin that may read an answer. Nil allows all.
	Origins Origins
	// Cookies lets an origin that was chosen by its name send them.
	Cookies bool
	// RequestHeaders are those of its own that web pages may send, with commas.
	RequestHeaders string
	// Parameters are those of the query that every route takes beside its own.
	Parameters []string
	// Reads and Sets are as in Spec, for all its routes.
	Reads, Sets []Parameter
	// Events describe the webhooks that it sends.
	Events []Event
	// Tellers say what the area tells outside, by the kind of event.
	Tellers map[string]Teller
	// Supplement may be nil.
	Supplement Supplement
	Routes     []Route
}
