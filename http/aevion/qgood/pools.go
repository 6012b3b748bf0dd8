package qgood

import (
	"net/http"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) poolRoutes() []api.Route {
	return []api.Route{
		api.Post("/matching-pools", a.openPool, api.Spec{
			Summary: "Pay into a pool that adds to donations", Description: "The oldest active pool in the campaign's currency adds to each donation.",
			Auth: api.Bearer, Roles: administrators, Rate: api.RateMoney, Status: http.StatusCreated, Rejections: donation.OpenPool.Rejects,
		}),
		api.Get("/matching-pools", a.pools, api.Spec{Summary: "Matching pools, newest first", Auth: api.Public, Codes: []string{api.CodeInvalidCursor}}),
		api.Post("/matching-pools/{id}/pause", a.pausePool, api.Spec{
			Summary: "Stop a pool", Auth: api.Bearer, Roles: administrators, Rate: api.RateStrict,
			Rejections: donation.PausePool.Rejects, NotFound: donation.ErrNoActivePool, Unknown: api.AcceptUnknown,
		}),
		api.Post("/matching-pools/{id}/resume", a.resumePool, api.Spec{
			Summary: "Let a paused pool go on", Auth: api.Bearer, Roles: administrators, Rate: api.RateStrict,
			Rejections: donation.ResumePool.Rejects, NotFound: donation.ErrNoPausedPool,
		}),
	}
}

// ratio is how much a pool adds to one unit of a donation.
type ratio struct {
	MatchRatio api.JSON `json:"matchRatio,omitzero" holds:"number" doc:"Number from 0 to 2 with at most 4 decimals; 1 without it"`

	millionths int64
}

// Check reads the number digit by digit: as a binary fraction it would not be exact.
func (r *ratio) Check() *api.Violation {
	if r.millionths = ledger.Million; len(r.MatchRatio) == 0 {
		return nil
	}
	const decimals, most = 4, 2 * ledger.Million
	whole, part, _ := strings.Cut(string(r.MatchRatio), ".")
	number, err := strconv.ParseUint(whole+(part + "000000")[:6], 10, 32)
	if err != nil || len(part) > decimals || number > most {
		return &api.Violation{Field: "matchRatio", Reason: "must be a number from 0 to 2 with at most 4 decimals"}
	}
	r.millionths = int64(number)
	return nil
}

type openPoolRequest struct {
	Label      string      `json:"label" mod:"trim" validate:"required,min=3,max=120" doc:"Everybody can read it"`
	WalletID   store.ID    `json:"walletId" validate:"required,id" doc:"Your own, which pays totalCents in"`
	TotalCents api.Integer `json:"totalCents" validate:"required,min=1" doc:"Minor units of the wallet's currency"`
	ratio
	MaxMatch api.Integer `json:"maxMatchPerDonationCents,omitzero" validate:"min=1" doc:"10000 without it"`
}

type poolView struct {
	ID             store.ID            `json:"id"`
	Label          string              `json:"label"`
	Currency       string              `json:"currency"`
	TotalCents     ledger.Amount       `json:"totalCents"`
	RemainingCents ledger.Amount       `json:"remainingCents"`
	MatchRatio     float64             `json:"matchRatio"`
	MaxMatch       ledger.Amount       `json:"maxMatchPerDonationCents"`
	Status         donation.PoolStatus `json:"status"`
	CreatedAt      api.Time            `json:"createdAt"`
}

func poolOf(p *donation.Pool, text func(string) string) poolView {
	return poolView{
		ID: p.ID, Label: text(p.Label), Currency: p.Currency, TotalCents: p.Total, RemainingCents: p.Left,
		MatchRatio: float64(p.Ratio) / ledger.Million, MaxMatch: p.Most, Status: p.Status, CreatedAt: api.Time(p.CreatedAt),
	}
}

func (a *Area) openPool(c *api.Call, in openPoolRequest) (poolView, error) {
	key, err := a.Personal.Of(c, "") // the label is the platform's, whoever writes it
	if err != nil {
		return poolView{}, err
	}
	if !in.MaxMatch.Set {
		in.MaxMatch.Value = 10_000
	}
	made, err := donation.OpenPool.Submit(c, a.Proposer, donation.Funding{
		Label: key.Seal(in.Label), Wallet: in.WalletID, Total: ledger.Amount(in.TotalCents.Value), Ratio: in.millionths,
		Most: ledger.Amount(in.MaxMatch.Value), Booking: others,
	})
	return poolOf(&made, key.Text), wire.Money(err)
}

type poolsResponse struct {
	Pools []poolView `json:"pools"`
	Total int64      `json:"total"`
	Next  api.Cursor `json:"nextCursor,omitzero"`
}

func (a *Area) pools(c *api.Call, in wire.Page) (out poolsResponse, err error) {
	err = c.Read(func(v *store.View) error {
		page, next := store.Collect(donation.Pools(v, c.Actor().Tenant, in.After()), in.Limit)
		people := a.Personal.In(v)
		out = poolsResponse{make([]poolView, len(page)), donation.PoolTotal(v, c.Actor().Tenant), api.Cursor(next)}
		for i := range page {
			out.Pools[i] = poolOf(&page[i], people.Text)
		}
		return nil
	})
	return out, err
}

func (a *Area) pausePool(c *api.Call, in campaignRequest) (poolView, error) {
	done, err := donation.PausePool.Submit(c, a.Proposer, donation.Subject{ID: in.ID})
	return a.switched(c, &done, err)
}

func (a *Area) resumePool(c *api.Call, in campaignRequest) (poolView, error) {
	done, err := donation.ResumePool.Submit(c, a.Proposer, donation.Subject{ID: in.ID})
	return a.switched(c, &done, err)
}

func (a *Area) switched(c *api.Call, p *donation.Pool, err error) (poolView, error) {
	if err != nil {
		return poolView{}, err
	}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return poolView{}, err
	}
	return poolOf(p, key.Text), nil
}
