package api

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// ErrNoCredential is what Scheme.Identify returns when the request carries no
// credential of its kind.
var ErrNoCredential = errors.New("no credential")

// Scheme is one kind of credential of a surface. Identify reads the request and
// never the state; any error but ErrNoCredential refuses the credential, and a
// *Problem is answered as it is.
type Scheme struct {
	Name     string // in OpenAPI, such as "bearerAuth"
	Identify func(*http.Request) (fsm.Actor, error)
	// Verify checks the signature of a write over its body as it came. It is asked for
	// actors who sign, once their credential holds and before the body is read.
	Verify func(r *http.Request, body []byte, now time.Time) error
	// User reads for whom an API key acts, from a second credential. It is asked once the
	// key is known to hold; nil for keys that act for nobody.
	User func(*http.Request) (id string, err error)

	// How OpenAPI describes it: either a bearer token with its format, or the
	// header or the cookie that carries a key.
	BearerFormat string
	Header       string
	Cookie       string
	Description  string
	With         []Scheme // further headers that belong to the credential, described likewise
}

// Auth says which credentials open a route. Its zero value is refused at
// start, so that nobody forgets it.
type Auth struct {
	schemes  []string
	declared bool
	optional bool
	missing  string // see Saying
	refusals fsm.Rejections
	heeded   []string // the schemes of a public route that Call.Presented reads
	scope    string   // that an API key needs to be heeded
}

// The policies most routes have.
var (
	// Public routes answer anybody, and their handlers see nobody. A credential
	// only decides the rate tier.
	Public = Auth{declared: true}
	// Bearer routes need a token of the scheme "bearerAuth".
	Bearer = Require("bearerAuth")
	// BearerOptional routes answer anybody, and more to whoever has a token. A wrong
	// token is refused; without one their handlers see nobody.
	BearerOptional = Auth{schemes: []string{"bearerAuth"}, declared: true, optional: true}
	// PublicOrBearer routes are Public, so no token is refused, but their handlers may ask
	// Call.Presented whose it is.
	PublicOrBearer = Auth{declared: true, heeded: []string{"bearerAuth"}}
)

// Require makes a policy: one of the schemes. The first one that the request
// carries decides, in the order given here.
func Require(schemes ...string) Auth {
	if len(schemes) == 0 {
		panic("api: Require names no scheme; say Public")
	}
	return Auth{schemes: slices.Clone(schemes), declared: true}
}

// PublicOr is PublicOrBearer for other schemes. An API key counts only if it has the scope.
func PublicOr(scope string, schemes ...string) Auth {
	return Auth{declared: true, heeded: slices.Clone(schemes), scope: scope}
}

// Saying is the policy with a code of its own for requests without a credential.
func (a Auth) Saying(code string) Auth {
	a.missing = code
	return a
}

// OrNobody is the policy that also answers requests without an Authorization header, whose
// handlers see nobody unless another credential holds.
func (a Auth) OrNobody() Auth {
	a.optional = true
	return a
}

// Refusing is the policy with what its credentials may be refused with.
func (a Auth) Refusing(rejections ...*fsm.Rejection) Auth {
	a.refusals = a.refusals.And(rejections...)
	return a
}

// Refusals are what Refusing was given.
func (a Auth) Refusals() fsm.Rejections { return a.refusals }

// Missing is the code of a request without a credential.
func (a Auth) Missing() string { return cmp.Or(a.missing, CodeAuthRequired) }

// Schemes names the schemes of the policy; a public route has none.
func (a Auth) Schemes() []string { return slices.Clone(a.schemes) }

// Public tells that anybody may call.
func (a Auth) Public() bool { return a.declared && len(a.schemes) == 0 }

// Optional tells that anybody may call, but a credential counts.
func (a Auth) Optional() bool { return a.optional }

// Heeded names the schemes whose credentials count on a public route.
func (a Auth) Heeded() []string { return slices.Clone(a.heeded) }

// Presented is who asks, also on a PublicOrBearer or PublicOr route: there it is the user or the key
// whose credential holds in the view, or else nobody.
func (c *Call) Presented(v *store.View) fsm.Actor {
	policy := c.target.Spec.Auth
	for _, scheme := range c.target.schemes {
		if !slices.Contains(policy.heeded, scheme.Name) {
			continue
		}
		who, err := scheme.Identify(c.request)
		who.Tenant = cmp.Or(who.Tenant, c.actor.Tenant)
		route := c.target.Route
		route.Spec.Scope = policy.scope
		if err == nil && (who.Kind == fsm.User || who.Kind == fsm.Key) && c.mux.options.Authorise(v, &who, &route) == nil {
			return who
		}
	}
	return c.actor
}

// admitsNobody tells that a request without any credential is answered.
func (a Auth) admitsNobody(r *http.Request) bool {
	return a.optional && len(r.Header["Authorization"]) == 0
}

// identify tries schemes in order and says why a protected route refuses. It
// refuses nothing by itself: the request has to be counted first.
func identify(r *http.Request, schemes []Scheme) (fsm.Actor, *Problem) {
	for i := range schemes {
		actor, err := schemes[i].Identify(r)
		if err == nil {
			return actor, nil
		}
		if errors.Is(err, ErrNoCredential) {
			continue
		}
		var problem *Problem
		if !errors.As(err, &problem) {
			problem = &Problem{Kind: fsm.Unauthenticated, Code: CodeAuthRequired, Cause: err}
		}
		return fsm.Actor{}, problem
	}
	return fsm.Actor{}, &Problem{Kind: fsm.Unauthenticated, Code: CodeAuthRequired}
}
