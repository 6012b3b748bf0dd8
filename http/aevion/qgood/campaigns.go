package qgood

import (
	"cmp"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) campaignRoutes() []api.Route {
	return []api.Route{
		api.Post("/campaigns", a.start, api.Spec{
			Summary: "Ask for a campaign", Description: "Until it is approved only you and administrators see it.",
			Auth: api.Bearer, Status: http.StatusCreated, Rejections: donation.StartCampaign.Rejects, Codes: []string{"invalid_category"},
			Unknown: api.IgnoreUnknown,
		}),
		api.Get("/campaigns", a.campaigns, api.Spec{
			Summary:     "Campaigns, pinned ones first, then the newest",
			Description: "Pending and rejected ones are your own, or all for administrators.",
			Auth:        api.BearerOptional, Codes: []string{api.CodeInvalidCursor, "invalid_category"},
		}),
		api.Get("/campaigns/{id}", a.campaign, api.Spec{
			Summary: "A campaign with its latest donations", Auth: api.BearerOptional,
			Rejections: fsm.Rejections{donation.ErrNoCampaign}, NotFound: donation.ErrNoCampaign,
		}),
	}
}

// target is what a campaign wants to raise, and in which currency.
type target struct {
	TargetKzt   api.Integer `json:"targetKzt,omitzero" validate:"min=100,max=1000000000000" doc:"Minor units (tiyin) of KZT"`
	TargetCents api.Integer `json:"targetCents,omitzero" validate:"min=100,max=1000000000000" doc:"Minor units of currency"`
	Currency    string      `json:"currency,omitempty" validate:"max=3" doc:"USD with targetCents when empty"`
}

// Check wants one target, and the currency that its name says.
func (t *target) Check() *api.Violation {
	switch {
	case t.TargetKzt.Set == t.TargetCents.Set:
		return &api.Violation{Field: "targetKzt", Reason: "give either targetKzt or targetCents"}
	case t.TargetCents.Set:
		t.Currency = cmp.Or(t.Currency, "USD")
	case t.Currency != "" && t.Currency != wire.KZT:
		return &api.Violation{Field: "currency", Reason: "must be KZT with targetKzt"}
	default:
		t.Currency = wire.KZT
	}
	return nil
}

type startRequest struct {
	Title       string `json:"title" mod:"trim" validate:"required,min=3,max=200"`
	Description string `json:"description" mod:"trim" validate:"required,min=20,max=5000"`
	Category    string `json:"category,omitempty" validate:"omitempty,oneof=health education disaster-relief environment animals community tech-for-good other" code:"oneof=invalid_category" doc:"other when empty"`
	Country     string `json:"country,omitempty" mod:"trim" validate:"max=60"`
	target
	ImageURL string `json:"imageUrl,omitempty" validate:"omitempty,max=2000,http_url"`
}

type startResponse struct {
	ID       store.ID        `json:"id"`
	Status   donation.Status `json:"status"`
	Campaign campaignView    `json:"campaign"`
}

func (a *Area) start(c *api.Call, in startRequest) (startResponse, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return startResponse{}, err
	}
	made, err := donation.StartCampaign.Submit(c, a.Proposer, donation.Start{
		Texts:    donation.Texts{Title: key.Seal(in.Title), Description: key.Seal(in.Description), Country: key.Seal(in.Country), Image: key.Seal(in.ImageURL)},
		Category: cmp.Or(in.Category, "other"), Currency: in.Currency, Target: ledger.Amount(in.TargetKzt.Value + in.TargetCents.Value),
	})
	if err != nil {
		return startResponse{}, err
	}
	return startResponse{made.ID, made.Status, campaignOf(&made, key.Text)}, nil
}

type campaignView struct {
	ID              store.ID        `json:"id"`
	Title           string          `json:"title" doc:"Empty once its organizer has left, like all texts"`
	Description     string          `json:"description"`
	Category        string          `json:"category"`
	Country         *string         `json:"country"`
	TargetCents     ledger.Amount   `json:"targetCents"`
	RaisedCents     ledger.Amount   `json:"raisedCents" doc:"With what pools have added"`
	TargetKzt       *ledger.Amount  `json:"targetKzt,omitzero" doc:"The same, of campaigns in KZT"`
	RaisedKzt       *ledger.Amount  `json:"raisedKzt,omitzero"`
	Currency        string          `json:"currency"`
	DonorCount      int64           `json:"donorCount" doc:"Each anonymous donation counts as one: nobody shall recognise its donor"`
	ProgressPercent int64           `json:"progressPercent" doc:"May be above 100"`
	Status          donation.Status `json:"status"`
	Pinned          bool            `json:"pinned"`
	Featured        bool            `json:"featured"`
	ImageURL        *string         `json:"imageUrl" doc:"As the organizer has given it; whoever loads it tells its host"`
	OrganizerUserID store.ID        `json:"organizerUserId"`
	CreatedAt       api.Time        `json:"createdAt"`
	ApprovedAt      api.Time        `json:"approvedAt" nullable:"true"`
	ClosedAt        api.Time        `json:"closedAt" nullable:"true"`
}

// campaignOf shows a campaign, whose texts are read by text.
func campaignOf(c *donation.Campaign, text func(string) string) campaignView {
	view := campaignView{
		ID: c.ID, Title: text(c.Texts.Title), Description: text(c.Texts.Description), Category: c.Category, Country: given(text(c.Texts.Country)),
		TargetCents: c.Target, RaisedCents: c.Raised, Currency: c.Currency, DonorCount: c.Donors,
		ProgressPercent: int64(c.Raised/c.Target*100 + c.Raised%c.Target*100/c.Target), // without overflow
		Status:          c.Status, Pinned: c.Pinned, Featured: c.Featured, ImageURL: given(text(c.Texts.Image)), OrganizerUserID: c.Organizer,
		CreatedAt: api.Time(c.CreatedAt), ClosedAt: api.Time(c.ClosedAt),
	}
	if c.Public() {
		view.ApprovedAt = api.Time(c.DecidedAt)
	}
	if c.Currency == wire.KZT {
		view.TargetKzt, view.RaisedKzt = &view.TargetCents, &view.RaisedCents
	}
	return view
}

type campaignsRequest struct {
	wire.Page
	Category string          `query:"category" validate:"omitempty,oneof=health education disaster-relief environment animals community tech-for-good other" code:"oneof=invalid_category"`
	Status   donation.Status `query:"status" validate:"omitempty,oneof=active closed pending rejected" doc:"active when empty"`
}

type campaignsResponse struct {
	Campaigns []campaignView `json:"campaigns"`
	Total     int64          `json:"total"`
	Next      api.Cursor     `json:"nextCursor,omitzero"`
}

func (a *Area) campaigns(c *api.Call, in campaignsRequest) (out campaignsResponse, err error) {
	who, wanted := c.Actor(), donation.Campaign{Status: cmp.Or(in.Status, donation.Active)}
	filter := donation.Filter{Tenant: who.Tenant, Status: wanted.Status, Category: in.Category}
	err = c.Read(func(v *store.View) error {
		if !wanted.Public() && who.Kind != fsm.User {
			return identity.ErrAuthRequired
		}
		if !wanted.Public() && !donation.Reviewer(v, who) {
			filter.Organizer = user(c)
		}
		page, next := store.Collect(donation.List(v, filter, in.After()), in.Limit)
		people := a.Personal.In(v)
		out = campaignsResponse{Campaigns: make([]campaignView, len(page)), Total: donation.Total(v, filter), Next: api.Cursor(next)}
		for i := range page {
			out.Campaigns[i] = campaignOf(&page[i], people.Text)
		}
		return nil
	})
	return out, err
}

type campaignRequest struct {
	ID store.ID `path:"id" validate:"id"`
}

type campaignResponse struct {
	Campaign  campaignView   `json:"campaign"`
	Donations []donationView `json:"donations" doc:"The latest 20; on a private ledger only for the organizer and staff"`
}

func (a *Area) campaign(c *api.Call, in campaignRequest) (out campaignResponse, err error) {
	err = c.Read(func(v *store.View) error {
		found, ok := donation.Find(v, c.Actor(), in.ID)
		if !ok {
			return donation.ErrNoCampaign
		}
		people := a.Personal.In(v)
		var latest []donation.Donation
		if seesDonations(c, v, &found) {
			latest, _ = store.Collect(donation.To(v, found.ID, nil), 20)
		}
		out = campaignResponse{Campaign: campaignOf(&found, people.Text), Donations: donationsOf(v, latest, people)}
		return nil
	})
	return out, err
}
