// Package qash is the Qash surface: the back end of a partner registers users, has them
// identified, and moves their money. Each partner is a tenant.
package qash

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/clock"
	"coffer/http/api/openapi"
	"coffer/http/qash/inquiry"
	"coffer/http/qash/operator"
	"coffer/http/qash/partner"
	"coffer/http/qash/user"
	"coffer/http/qash/wire"
	"coffer/store"
)

const operatorTokens = "QASH_ADMIN_TOKEN"

// New makes the surface.
func New(s api.Services) api.Surface {
	surface := api.Surface{Name: wire.Surface, Title: "Qash partner API", Tenant: identity.Qash, Webhooks: wire.Webhooks, Limits: limits(s)}
	tokens, err := wire.NewTokensOn(clock.Of(s.Reader), s.Secret("AUTH_JWT_SECRET"))
	if err != nil {
		surface.Off = fmt.Sprintf("AUTH_JWT_SECRET: %v", err)
		return surface
	}
	list := s.Secret(operatorTokens)
	if list == "" && s.MakeSecret != nil {
		list = s.MakeSecret(operatorTokens)
	}
	if list == "" && s.Production {
		s.Logger.Info("nobody can admit partners", "surface", surface.Name, "reason", operatorTokens+" is not set")
	}
	operators, err := auth.NewOperators("X-Admin-Token", identity.Qash, list)
	if err != nil {
		surface.Off = fmt.Sprintf("%s: %v", operatorTokens, err)
		return surface
	}

	keys := wire.NewKeys(s.Tokens)
	surface.Schemes = wire.Schemes(keys, tokens, operators)
	documents := wire.Area("qash", "/api/v1/qash", "Documents")
	documents.Routes = []api.Route{api.HealthRoute()}
	surface.Areas = []api.Area{partner.New(s, tokens, keys), user.New(s), operator.New(s, keys), documents}
	surface.Areas = append(surface.Areas, inquiry.New(s)...)
	openapi.Serve(&surface, openapi.Served{Area: "qash", Pattern: "/openapi.json", Options: func(string) openapi.Options {
		return openapi.Options{Title: surface.Title, Version: s.Version, Description: description, Tags: tags, Servers: []string{"/"}}
	}})
	return surface
}

const description = "Amounts are integers in the smallest unit: cents of USD, centavos of COP, millionths of USDC. " +
	"Only fromAmount of a quote is in whole units. Every write takes Idempotency-Key. " +
	"Days begin at midnight UTC, except that the peso's rate and QASH_FX_LIMIT go by the day in Bogotá."

var tags = []openapi.Tag{
	{Name: "Partner", Description: "What a partner does in its own name"},
	{Name: "User", Description: "What a partner does for one of its users"},
	{Name: inquiry.Tag, Description: "A partner starts one, its user hands in documents, an operator decides"},
	{Name: "Operator", Description: "Partners, keys, and what the bank says"},
	{Name: "Documents", Description: "This document, and the health of the API"},
}

// strangers is how many requests a minute an address may make without a valid key.
const strangers = 30

// limits counts by key or operator, and all others by address.
func limits(s api.Services) api.Limits {
	requests := api.Settings(s, func(v *store.View) int { return int(settings.QashRequests.Of(v)) })
	return func(class api.Rate, who *fsm.Actor) api.Limit {
		if class == api.RatePublic {
			return api.Limit{Requests: api.HealthRequests}
		}
		if who.Kind == fsm.Anonymous {
			return api.Limit{Requests: min(strangers, *requests())}
		}
		return api.Limit{Requests: *requests(), ByUser: true}
	}
}
