package donation

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Start is the input of StartCampaign.
type Start struct {
	Texts    Texts         `cbor:"1,keyasint"`
	Category string        `cbor:"2,keyasint"`
	Currency string        `cbor:"3,keyasint"`
	Target   ledger.Amount `cbor:"4,keyasint"`
}

// StartCampaign lets the acting user ask for a campaign. Nobody else sees it until it is
// approved.
var StartCampaign = fsm.Command[Start, Campaign]{
	Name: "donation.start_campaign/1", Rejects: fsm.Rejections{identity.ErrAuthRequired, wallet.ErrBadCurrency},
}

func start(ctx *fsm.Context, c Start) (Campaign, error) {
	if ctx.Actor.Kind != fsm.User {
		return Campaign{}, identity.ErrAuthRequired
	}
	if !slices.Contains(settings.Currencies.Of(ctx), c.Currency) {
		return Campaign{}, wallet.ErrBadCurrency
	}
	made := Campaign{
		ID: ctx.NewID("cmp"), Tenant: ctx.Actor.Tenant, Organizer: store.ID(ctx.Actor.ID),
		Category: c.Category, Texts: c.Texts, Currency: c.Currency, Target: c.Target, CreatedAt: ctx.Now,
	}
	made.turn(ctx, Pending)
	made.audit(ctx, "campaign_created")
	return made, nil
}

// turn brings a campaign into a state, and into the lists of that state.
func (c *Campaign) turn(ctx *fsm.Context, s Status) {
	if c.Status != "" {
		c.countLists(ctx, -1)
	}
	c.Status = s
	c.countLists(ctx, 1)
	campaigns.Put(ctx, *c)
}

func (c *Campaign) countLists(ctx *fsm.Context, by int64) {
	for _, list := range c.lists() {
		count(ctx, campaignCount, list, by)
	}
}

func (c *Campaign) audit(ctx *fsm.Context, action string, details ...fsm.Detail) {
	identity.Audit(ctx, identity.MoneyTrail, c.Organizer, action, append([]fsm.Detail{fsm.Text(campaignID, string(c.ID))}, details...)...)
}
