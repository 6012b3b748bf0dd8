// Package platform is the part of VirtuOZ for those who run it: status, readiness, and the
// reloads that operators sign.
package platform

import (
	"coffer/fsm"
	"coffer/fsm/money"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

const tag = "Platform"

type area struct{ api.Services }

// New makes the routes below the prefix, and the probes at the root.
func New(s api.Services) []api.Area {
	a := area{s}
	probes := wire.Area("probes", tag, nil, a.probeRoutes()...)
	probes.Prefix = ""
	status := api.Get("/status", a.status, api.Spec{Summary: "Version, languages and currencies", Auth: api.Public, Read: fsm.Stale, AnyOrigin: true})
	shard := api.Post("/platform/storage/shard-path", computeShardPath, api.Spec{
		Summary: "Compute where tools put a file that they copy out", Permission: rbac.OperatePlatform, ReadOnly: true,
	})
	return []api.Area{wire.Area("platform", tag, words, append(a.reloadRoutes(), status, shard)...), probes}
}

type status struct {
	Status     string     `json:"status"`
	Service    string     `json:"service"`
	Version    string     `json:"version"`
	Time       api.Time   `json:"time"`
	Sandbox    bool       `json:"sandbox" doc:"Money is play money"`
	Locales    []string   `json:"locales"`
	Currencies []currency `json:"currencies"`
}

type currency struct {
	Code     string   `json:"code"`
	Decimals int      `json:"decimals"`
	Networks []string `json:"networks"`
}

func (a area) status(c *api.Call, _ api.Empty) (status, error) {
	out := status{Status: "ok", Service: wire.Surface, Version: a.Version, Time: api.Time(store.TimeOf(c.Time()))}
	for _, known := range asset.All {
		out.Currencies = append(out.Currencies, currency{known.Code, money.Decimals(known.Code), known.Networks})
	}
	err := c.Read(func(v *store.View) error {
		out.Sandbox, out.Locales = settings.Sandbox.Of(v), platform.Current(v).Locales
		return nil
	})
	return out, err
}
