// Package wire is what all areas of MyPayVerse share: credentials, envelopes, error texts,
// and the objects that several of them show.
package wire

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/http/api"
)

// Surface names it in settings and subscriptions.
const Surface = identity.MyPayVerse

// Area makes a part of /api/v1. Its routes take tokens and keys alike; roles depend on the
// customer, so reads and commands check them. The second factor is checked before either.
func Area(name, tag string, routes ...[]api.Route) api.Area {
	a := api.Area{
		Name: Surface + "-" + name, Prefix: "/api/v1/" + name, Tag: tag, Envelope: envelope{}, Codes: codes,
		RequestHeaders: "X-Customer-Id", Routes: slices.Concat(routes...),
	}
	for i := range a.Routes {
		spec := &a.Routes[i].Spec
		spec.Auth, spec.Scope, spec.Permission = Bearer, access.Scope, access.Session{}
		if spec.ReplacesKey {
			spec.Auth = anyBearer
		}
		spec.Rejections = spec.Rejections.And(identity.ErrWeakSession)
		if a.Routes[i].Writes() {
			spec.Accepts = append(spec.Accepts, CustomerField)
		}
	}
	return a
}

// Accounts makes the area /api/auth, whose answers are flat.
func Accounts(routes ...[]api.Route) api.Area {
	return api.Area{
		Name: Surface + "-auth", Prefix: "/api/auth", Tag: "Accounts", Envelope: flat{}, Codes: codes, NoKeys: true,
		Routes: api.IgnoringUnknown(slices.Concat(routes...)),
	}
}
