package customers

import (
	"net/url"
	"regexp"

	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func (a *area) readRoutes() []api.Route {
	return []api.Route{
		api.Get("", a.list, api.Spec{Summary: "Customers in which the caller has a role"}),
		api.Get("/{id}", a.get, api.Spec{Summary: "A customer with its settings", NotFound: access.ErrNoCustomer, Words: wire.NoData}),
	}
}

type customer struct {
	ID             store.ID       `json:"_id"`
	Name           string         `json:"name"`
	RPC            string         `json:"rpcUrl" doc:"Only owners see credentials in it"`
	Token          string         `json:"tokenAddress,omitzero"`
	Vault          string         `json:"vaultContractAddress,omitzero"`
	Admin          string         `json:"adminAddress,omitzero"`
	Hot            string         `json:"hotwalletAddress"`
	ChainID        uint64         `json:"chainId,omitzero"`
	Decimals       *uint8         `json:"tokenDecimals,omitzero" nullable:"false"`
	Symbol         string         `json:"tokenSymbol,omitzero"`
	AutoLimit      api.JSON       `json:"autoLimit" validate:"numeric"`
	DailyUserLimit api.JSON       `json:"dailyUserLimit,omitzero" validate:"numeric"`
	DailyLimit     api.JSON       `json:"dailyLimit,omitzero" validate:"numeric"`
	Destinations   []string       `json:"destinations"`
	SweepMinimum   api.JSON       `json:"sweepMinimum,omitzero" validate:"numeric"`
	Paused         bool           `json:"paused"`
	PausedReason   hotwallet.Code `json:"pausedReason,omitzero" doc:"Where the platform has paused it"`
	Webhook        string         `json:"webhookUrl,omitzero"`
	WebhookSecret  string         `json:"webhookSecret,omitzero" doc:"Shown this once"`
	CreatedAt      api.Time       `json:"createdAt"`
	UpdatedAt      api.Time       `json:"updatedAt"`
}

func customerOf(c treasury.Customer, open func(string) string) customer {
	p, h, s := c.Profile, c.Custody, c.Custody.Settings
	out := customer{
		ID: p.ID, Name: p.Name, RPC: open(s.RPC), Token: s.Token, Vault: p.Vault, Admin: p.Admin, Hot: h.Hot, ChainID: h.Chain.ID, Symbol: h.Chain.Symbol,
		AutoLimit: wire.Number(s.AutoLimit), DailyUserLimit: wire.Number(s.DailyUserLimit), DailyLimit: wire.Number(s.DailyLimit),
		Destinations: s.Destinations, SweepMinimum: wire.Number(s.SweepMinimum), Paused: h.Paused(), PausedReason: h.Pause.Reason,
		Webhook: open(p.Webhook), CreatedAt: api.Time(h.CreatedAt), UpdatedAt: api.Time(p.UpdatedAt),
	}
	if h.Chain.TokenKnown {
		out.Decimals = &h.Chain.Decimals
	}
	return out
}

// show keeps the credentials in URLs from all but owners.
func (a *area) show(c *api.Call, v *store.View, found treasury.Customer) customer {
	out := customerOf(found, a.Personal.In(v).Text)
	if !access.RoleOf(v, c.Actor(), out.ID).May(access.Own) {
		out.RPC, out.Webhook = withoutCredentials(out.RPC), withoutCredentials(out.Webhook)
	}
	return out
}

// pathKey is a part of a path that is long enough for an API key.
var pathKey = regexp.MustCompile(`[^/]{16,}`)

func withoutCredentials(text string) string {
	u, err := url.Parse(text)
	if err != nil {
		return ""
	}
	return (&url.URL{Scheme: u.Scheme, Host: u.Host, Path: pathKey.ReplaceAllString(u.Path, "hidden")}).String()
}

func (a *area) get(c *api.Call, in named) (wire.Reply[customer], error) {
	return read(c, in.ID, func(v *store.View, found treasury.Customer) (customer, error) {
		return a.show(c, v, found), nil
	})
}

type customerPage struct {
	Customers []customer `json:"customers"`
	wire.Page
}

func (a *area) list(c *api.Call, in wire.Paging) (wire.Reply[customerPage], error) {
	var out customerPage
	err := c.Read(func(v *store.View) error {
		wanted := in.Of(0)
		page, total := treasury.List(v, c.Actor(), wanted.Skipped(), wanted.Limit)
		for _, found := range page {
			out.Customers = append(out.Customers, a.show(c, v, found))
		}
		out.Page = in.Of(total)
		c.Examined(total)
		return nil
	})
	return wire.Found(out), err
}
