// Package wire is what all areas of the Qash surface share: credentials, envelope, error
// texts, and the objects that several of them show.
package wire

import (
	"maps"
	"slices"

	"coffer/fsm/wallet"
	"coffer/http/api"
)

// Surface names it in settings, subscriptions and chain entries.
const Surface = "qash"

// Booking is that of all movements.
var Booking = wallet.Booking{Module: Surface, Exempt: true, Numbered: true}

// Area makes a part of the surface. All routes count against one limit, and every key of
// a partner opens all that take keys.
func Area(name, prefix, tag string, routes ...[]api.Route) api.Area {
	a := api.Area{Name: name, Prefix: prefix, Tag: tag, Envelope: envelope{}, Codes: maps.Clone(codes), Routes: slices.Concat(routes...)}
	for i := range a.Routes {
		spec := &a.Routes[i].Spec
		spec.Rate = Surface
		if a.Routes[i].Writes() && slices.Contains(spec.Auth.Schemes(), operatorScheme) {
			spec.Reads = append(spec.Reads, api.Parameter{Name: api.HeaderReason, Doc: "Why the operator does this, for the audit log."})
		}
		if spec.Auth.Missing() == codeNoKey {
			spec.Scope = Scope
		}
	}
	return a
}
