// Package aevion is the AEVION surface: accounts, wallets, the public chain and
// reputation. Its areas stand in folders of their own.
package aevion

import (
	"context"
	"fmt"
	"maps"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/aevion/auth"
	"coffer/http/aevion/pages"
	"coffer/http/aevion/platform"
	"coffer/http/aevion/qchaingov"
	"coffer/http/aevion/qgood"
	"coffer/http/aevion/qmaskcard"
	"coffer/http/aevion/qpaynet"
	"coffer/http/aevion/veilnetx"
	"coffer/http/aevion/wire"
	"coffer/http/aevion/ztide"
	"coffer/http/api"
	credentials "coffer/http/api/auth"
	"coffer/http/api/clock"
	"coffer/http/api/personal"
	"coffer/store"
)

const serviceKeyVariable = "ZTIDE_SERVICE_KEY"

// New makes the surface.
func New(s api.Services) api.Surface {
	surface := api.Surface{Name: "aevion", Title: "AEVION Fintech", Tenant: identity.AEVION, Tour: tour, Webhooks: wire.Webhooks}
	values := api.Settings(s, func(v *store.View) values {
		read := readValues(v)
		read.hash = func(address string) string {
			hash, _ := s.Personal.Hash(context.Background(), personal.Mail, address)
			return hash
		}
		return read
	})
	tokens, err := credentials.NewTokens(credentials.Options{
		Secret: []byte(s.Secret("AUTH_JWT_SECRET")), Lifetime: func() time.Duration { return values().lifetime }, Now: clock.Of(s.Reader),
	})
	if err != nil {
		surface.Off = fmt.Sprintf("AUTH_JWT_SECRET: %v", err)
		return surface
	}
	serviceKey := s.Secret(serviceKeyVariable)
	if serviceKey == "" && s.MakeSecret != nil {
		serviceKey = s.MakeSecret(serviceKeyVariable)
	}
	service, err := credentials.NewServiceKey("ztide", "X-Ztide-Service-Key", []string{serviceKey}, errServiceKey)
	if err != nil {
		surface.Off = err.Error()
		return surface
	}

	merchants := &credentials.Keys{Header: "X-Api-Key", Prefix: "qpn_live_", ID: "mk", Tokens: s.Tokens}
	merchantKey := merchants.Scheme(qpaynet.MerchantKey)
	merchantKey.Verify = wire.VerifySignature
	surface.Schemes = []api.Scheme{tokens.Scheme(), service.Scheme(ztide.ServiceKey), merchantKey}
	surface.Limits = func(class api.Rate, who *fsm.Actor) api.Limit { return values().limit(class, who) }
	surface.Areas = append([]api.Area{platform.New(), pages.New(), auth.New(s, tokens), qpaynet.New(s, merchants), qmaskcard.New(s), ztide.New(s), qgood.New(s), qchaingov.New(s)}, veilnetx.New(s)...)
	for i := range surface.Areas {
		area := &surface.Areas[i]
		envelope := wire.Envelope{Legacy: func() bool { return values().legacy }, Prefix: area.Prefix}
		area.Envelope, area.Codec, area.SpacesInKeys = envelope, api.Codec{Open: envelope.Open}, true
		area.Origins = func(origin string) string { return values().origin(origin) }
		area.Codes = withShared(area.Codes)
	}
	addDocuments(&surface, s.Version)
	return surface
}

// withShared adds the codes that all areas share.
func withShared(own api.Codes) api.Codes {
	all := maps.Clone(wire.Codes)
	maps.Copy(all, own)
	return all
}

// errServiceKey answers a wrong service key.
var errServiceKey = &api.Problem{Kind: fsm.Forbidden, Code: api.CodeForbidden}
