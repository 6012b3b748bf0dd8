package qgood

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/wallet/limits"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) statsRoutes() []api.Route {
	return []api.Route{
		api.Get("/health", a.health, api.Spec{Summary: "Liveness, storage, active campaigns", Description: wire.HealthNote, Auth: api.Public, Read: fsm.Stale}),
		api.Get("/stats", a.stats, api.Spec{Summary: "What campaigns have raised", Auth: api.Public}),
	}
}

type healthResponse struct {
	wire.ModuleHealth
	ActiveCampaigns int64 `json:"activeCampaigns"`
}

func (a *Area) health(c *api.Call, _ api.Empty) (out healthResponse, err error) {
	out.ModuleHealth, err = wire.Alive(c, module, func(v *store.View) error {
		out.ActiveCampaigns = donation.Total(v, donation.Filter{Tenant: c.Actor().Tenant, Status: donation.Active})
		return nil
	})
	return out, err
}

type categoryView struct {
	Category      string                   `json:"category"`
	Raised        map[string]ledger.Amount `json:"raised" doc:"Minor units, by currency"`
	CampaignCount int64                    `json:"campaign_count"`
	DonorCount    int64                    `json:"donor_count"`

	worth int64 // of all currencies together
}

type statsResponse struct {
	Service       string                   `json:"service"`
	Total         int64                    `json:"total_campaigns" doc:"Approved ones"`
	Active        int64                    `json:"active_campaigns"`
	Donors        int64                    `json:"total_donors"`
	Raised        map[string]ledger.Amount `json:"raised" doc:"Minor units, by currency"`
	TopCategories []categoryView           `json:"topCategories" doc:"Those that have raised most first"`
}

func (a *Area) stats(c *api.Call, _ api.Empty) (out statsResponse, err error) {
	err = c.Read(func(v *store.View) error {
		out = statsOf(v, c.Actor().Tenant)
		return nil
	})
	return out, err
}

func statsOf(v *store.View, tenant string) statsResponse {
	approved := func(category string) (active, all int64) {
		active = donation.Total(v, donation.Filter{Tenant: tenant, Status: donation.Active, Category: category})
		return active, active + donation.Total(v, donation.Filter{Tenant: tenant, Status: donation.Closed, Category: category})
	}
	out := statsResponse{Service: module, Donors: donation.Donors(v, tenant, ""), Raised: map[string]ledger.Amount{}, TopCategories: []categoryView{}}
	out.Active, out.Total = approved("")
	for _, sum := range donation.RaisedIn(v, tenant) { // a few rows, by category
		if last := len(out.TopCategories) - 1; last < 0 || out.TopCategories[last].Category != sum.Category {
			_, campaigns := approved(sum.Category)
			out.TopCategories = append(out.TopCategories, categoryView{
				Category: sum.Category, Raised: map[string]ledger.Amount{}, CampaignCount: campaigns, DonorCount: donation.Donors(v, tenant, sum.Category),
			})
		}
		top := &out.TopCategories[len(out.TopCategories)-1]
		top.Raised[sum.Currency] = sum.Amount
		top.worth = limits.Sum(top.worth, limits.CapAmount(v, int64(sum.Amount), sum.Currency))
		out.Raised[sum.Currency] += sum.Amount
	}
	slices.SortStableFunc(out.TopCategories, func(a, b categoryView) int { return cmp.Compare(b.worth, a.worth) })
	return out
}
