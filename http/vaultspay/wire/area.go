// Package wire is what all areas of the VaultsPay surface share: scopes, envelope, error
// codes, ids, times and pages.
package wire

import (
	"cmp"
	"slices"

	"coffer/fsm/identity"
	"coffer/http/api"
)

// Surface names it in settings, subscriptions and chain entries.
const Surface = "vaultspay"

// Simulator begins the paths that only the sandbox has.
const Simulator = "/sim/api/v1"

// Scheme names the access token in the OpenAPI document.
const Scheme = "accessToken"

// The scopes (contract, section 2.3). Each route names one in Spec.Scope, and no Spec.Auth.
const (
	None  = "none"  // no headers, no encryption
	Login = "login" // headers and encryption, but no token

	Read       = "read"
	Issuing    = "issuing"
	Transfer   = "transfer"
	Reveal     = "reveal"
	CardPage   = "cardpage"
	Fulfilment = "fulfilment"
	KYC        = "kyc"
	Treasury   = "treasury"
	Network    = "network"
	Admin      = "admin"
	Platform   = "platform"
)

// Area makes a part of the surface. Its name is permanent; several may share a prefix.
// Handlers return what stands in data, or a List.
func Area(name, prefix, tag string, words Words, routes ...[]api.Route) api.Area {
	a := api.Area{
		Name: Surface + "-" + name, Prefix: prefix, Tag: tag, Envelope: envelope{}, Codes: common(),
		Malformed: codeMalformed, Replayed: "Idempotency-Replayed",
	}
	for _, r := range slices.Concat(routes...) {
		complete(&r)
		a.Routes = append(a.Routes, Saying(words, r))
	}
	return a
}

// complete declares what follows from the scope of a route. Scopes that are counted apart
// name its class of rates.
func complete(r *api.Route) {
	s := &r.Spec
	s.NotFound = cmp.Or(s.NotFound, errBadPath)
	s.Auth, s.Rate = api.Require(Scheme).Refusing(identity.KeyRejections...), Surface
	switch s.Scope {
	case "":
		s.Auth = api.Auth{} // no node starts
	case None, Login:
		s.Auth, s.Rate, s.Scope, s.NoDryRun = api.Public, api.Rate(s.Scope), "", r.Writes()
	case Network:
		s.Rate = Network
	}
}
