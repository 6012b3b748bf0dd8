// Package wire is what all areas of the VirtuOZ surface share: who may call, errors, money
// and lists.
package wire

import (
	"maps"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// Surface names it in settings and metrics; Prefix is where its paths begin.
const Surface, Prefix = "virtuoz", "/api/v1"

// The two ways of an access token. The header wins.
const BearerScheme, CookieScheme = "bearerAuth", "cookieAuth"

// ErrTokenExpired refuses an access token that a refresh would replace.
var ErrTokenExpired = fsm.Reject(fsm.Unauthenticated, "token_expired")

// Session opens a route to whoever has a session that lives, however old the token.
var Session = api.Require(BearerScheme, CookieScheme).Saying(codeNoCredential).Refusing(identity.ErrAuthRequired)

// User opens a route to whoever is signed in. Routes with a permission have it by themselves.
var User = Session.Refusing(ErrTokenExpired)

// MachineScheme is the service key; IngestPath is the route that takes nothing else.
const MachineScheme, IngestPath = "serviceKey", "/platform/crypto/scanner/ingest"

// The routes that the service key opens. It needs no permission there.
var (
	Machine       = api.Require(MachineScheme).Saying(codeNoCredential)
	UserOrMachine = api.Require(MachineScheme, BearerScheme, CookieScheme).Saying(codeNoCredential).Refusing(User.Refusals()...)
)

// Area makes a part of the surface, with its words for rejections beside the common ones.
// A route names its row of package rbac as its Permission, and takes its roles from there.
func Area(name, tag string, words api.Codes, routes ...api.Route) api.Area {
	a := api.Area{
		Name: Surface + "-" + name, Prefix: Prefix, Tag: tag, Routes: slices.Clone(routes),
		Envelope: envelope{}, Codes: codes(), StrictFields: true, Parameters: []string{localeParameter}, Reads: localeSources,
	}
	maps.Copy(a.Codes, words)
	for i := range a.Routes {
		route := &a.Routes[i]
		if p, ok := route.Spec.Permission.(*rbac.Permission); ok {
			permit(&route.Spec, p)
		}
		if route.HasBody() && slices.Contains(route.Spec.Auth.Schemes(), CookieScheme) {
			route.Spec.Auth = route.Spec.Auth.Refusing(identity.ErrForbidden) // from a foreign origin
		}
	}
	return a
}

// permit declares what follows from a permission.
func permit(spec *api.Spec, p *rbac.Permission) {
	if len(spec.Auth.Schemes()) == 0 {
		spec.Auth = User
	}
	spec.Roles = p.Roles
	spec.Rejections = slices.DeleteFunc(spec.Rejections.And(rbac.Rejections...), func(r *fsm.Rejection) bool {
		return r == identity.ErrStepUp && len(p.StepUp) == 0 || r == identity.ErrForbidden && len(p.Roles) == len(rbac.Roles)
	})
	if len(p.StepUp) > 0 {
		spec.Description = strings.TrimSpace(spec.Description + " A second factor not older than 5 minutes is needed by: " + strings.Join(p.StepUp, ", ") + ".")
	}
}

// Complete gives areas what depends on the state: the web origins that may use cookies,
// and refusals in the caller's language.
func Complete(s api.Services, areas []api.Area) {
	allowed := api.Settings(s, func(v *store.View) []string { return settings.VirtuOZOrigins.Of(v) })
	origins := func(origin string) string {
		if slices.Contains(*allowed(), origin) {
			return origin
		}
		return ""
	}
	for i := range areas {
		areas[i].Origins, areas[i].Cookies, areas[i].Refuse = origins, true, refuser{s}.refuse
	}
}
