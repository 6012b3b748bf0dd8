package qchaingov

import (
	"cmp"
	"encoding/json/jsontext"
	"slices"

	"coffer/fsm"
	"coffer/fsm/product/aevion/governance"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) statsRoutes() []api.Route {
	return []api.Route{
		api.Get("/stats", a.stats, api.Spec{Summary: "Totals, turnout, categories", Auth: api.Public}),
		api.Get("/health", a.health, api.Spec{Summary: "Liveness and open-proposal count", Description: wire.HealthNote, Auth: api.Public, Read: fsm.Stale}),
	}
}

type statusCounts struct {
	Draft    int64 `json:"draft"`
	Open     int64 `json:"open"`
	Executed int64 `json:"executed"`
	Rejected int64 `json:"rejected"`
}

type categoryCount struct {
	Category string `json:"category"`
	Count    int64  `json:"count"`
}

type statsResponse struct {
	Service        string          `json:"service"`
	TotalProposals int64           `json:"total_proposals"`
	OpenProposals  int64           `json:"open_proposals"`
	ByStatus       statusCounts    `json:"byStatus"`
	TotalVotes     int64           `json:"total_votes"`
	UniqueVoters   int64           `json:"unique_voters"`
	MeanTurnout    jsontext.Value  `json:"mean_turnout" validate:"numeric" doc:"Percent of those who could vote, over all closed votes"`
	TopCategories  []categoryCount `json:"topCategories" doc:"Those with proposals, the largest first"`
}

func (a *Area) stats(c *api.Call, _ api.Empty) (out statsResponse, err error) {
	err = c.Read(func(v *store.View) error {
		count := func(f governance.Filter) int64 { return governance.Count(v, c.Actor().Tenant, f) }
		in := func(s governance.Status) int64 { return count(governance.Filter{Status: s}) }
		s := governance.StatsOf(v, c.Actor().Tenant)
		out = statsResponse{
			Service: name, TotalProposals: in(""), OpenProposals: in(governance.Open), TotalVotes: s.Votes, UniqueVoters: s.Voters,
			ByStatus:      statusCounts{in(governance.Draft), in(governance.Open), in(governance.Executed), in(governance.Rejected)},
			MeanTurnout:   jsontext.Value(governance.Decimal(s.Turnout/max(1, s.Decided), 2)),
			TopCategories: []categoryCount{},
		}
		for _, category := range categories {
			if n := count(governance.Filter{Category: category}); n > 0 {
				out.TopCategories = append(out.TopCategories, categoryCount{category, n})
			}
		}
		slices.SortStableFunc(out.TopCategories, func(a, b categoryCount) int { return cmp.Compare(b.Count, a.Count) })
		return nil
	})
	return out, err
}

type healthResponse struct {
	wire.ModuleHealth
	OpenProposals int64 `json:"openProposals"`
}

func (a *Area) health(c *api.Call, _ api.Empty) (out healthResponse, err error) {
	out.ModuleHealth, err = wire.Alive(c, name, func(v *store.View) error {
		out.OpenProposals = governance.Count(v, c.Actor().Tenant, governance.Filter{Status: governance.Open})
		return nil
	})
	return out, err
}
