package donation

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Gift is the input of Donate.
type Gift struct {
	Campaign  store.ID       `cbor:"1,keyasint"`
	Wallet    store.ID       `cbor:"2,keyasint,omitempty"` // empty for the donor's primary one
	Amount    ledger.Amount  `cbor:"3,keyasint"`
	Currency  string         `cbor:"4,keyasint,omitempty"` // as the caller named it; empty for the campaign's
	Named     bool           `cbor:"5,keyasint,omitempty"`
	Message   string         `cbor:"6,keyasint,omitempty"` // encrypted
	Reference string         `cbor:"7,keyasint,omitempty"` // the donor's own key of it, for good
	Booking   wallet.Booking `cbor:"8,keyasint"`
}

// Given is a donation that has happened.
type Given struct {
	Donation Donation `cbor:"1,keyasint"`
	Repeated bool     `cbor:"2,keyasint,omitempty"` // answered from the reference
	Frontend string   `cbor:"3,keyasint"`           // where its page is shown
}

// Donate moves money of the acting user into the treasury of a campaign, and adds what a
// pool gives to it. What organizers give to themselves earns neither that nor points.
var Donate = fsm.Command[Gift, Given]{
	Name: "donation.donate/1",
	Rejects: fsm.Rejections{identity.ErrAuthRequired, ErrNoCampaign, ErrNotActive, ErrWalletRequired, wallet.ErrNotFound, wallet.ErrInactive,
		wallet.ErrAboveCap, wallet.ErrKYCRequired, wallet.ErrRefConflict, ledger.ErrInsufficient, ledger.ErrCurrency},
	Words: fsm.Words{Title: "Donation"},
}

func donate(ctx *fsm.Context, c Gift) (Given, error) {
	if ctx.Actor.Kind != fsm.User {
		return Given{}, identity.ErrAuthRequired
	}
	to, ok := Find(ctx, ctx.Actor, c.Campaign)
	if !ok {
		return Given{}, ErrNoCampaign
	}
	d := Donation{
		ID: ctx.NewID("don"), Tenant: to.Tenant, Campaign: to.ID, Donor: store.ID(ctx.Actor.ID), Named: c.Named, Message: c.Message,
		Currency: to.Currency, Amount: c.Amount, CreatedAt: ctx.Now,
	}
	from, err := d.payer(ctx, &c, &to)
	if err != nil {
		return Given{}, err
	}
	own := to.Organizer == d.Donor
	if own { // the money may come back
		c.Booking.Score = ""
	}
	var pool Pool
	giving := wallet.Operation{
		Kind: "donation", Action: "donation", Event: GivenEvent,
		Payer:  wallet.Side{Own: true, Missing: wallet.ErrNotFound, Inactive: wallet.ErrInactive},
		Payee:  wallet.Side{System: ledger.Treasury, Rail: string(to.ID)},
		Public: d.members(), Private: []ledger.Member{ledger.Text("from", "user:"+ctx.Actor.ID)},
	}
	giving.Allow = func(ctx *fsm.Context) (err error) { // a repeated one has been answered before
		if err = to.welcomes(ctx); err != nil {
			return err
		}
		if !own {
			pool = d.matched(ctx)
		}
		giving.Facts, err = d.arrives(ctx, &to)
		return err
	}
	done, err := wallet.Move(ctx, &giving, &wallet.Transfer{
		From: from, Amount: c.Amount, Currency: to.Currency, Reference: c.Reference, Booking: c.Booking,
	})
	if err != nil {
		return Given{}, err
	}
	if done.Repeated {
		first, found := ledger.Find(ctx, done.Out)
		if !found { // erased, and its reference stays taken
			return Given{}, wallet.ErrRefConflict
		}
		d, _ = donations.Get(ctx, store.ID(first.PublicText(donationID)))
		return Given{Donation: d, Repeated: true, Frontend: settings.Frontend(ctx)}, nil
	}
	d.Transaction, d.Entry = done.Out, done.Entry
	donations.Put(ctx, d)
	if to.Organizer != d.Donor {
		outbox.Notify(ctx, outbox.Notice{User: to.Organizer, Kind: "donation_received", Ref: string(d.ID), Amount: int64(d.Amount), Currency: d.Currency})
	}
	return Given{Donation: d, Frontend: settings.Frontend(ctx)}, pool.add(ctx, &d, &to, c.Booking.Module)
}

// payer is the wallet that pays, which has the currency of the campaign.
func (d *Donation) payer(ctx *fsm.Context, c *Gift, to *Campaign) (store.ID, error) {
	if err := to.takes(c.Currency); err != nil {
		return "", err
	}
	if c.Wallet != "" {
		return c.Wallet, nil
	}
	primary, has := wallet.Primary(ctx, d.Donor, to.Currency)
	if has {
		return primary.ID, nil
	}
	if err := to.welcomes(ctx); err != nil {
		return "", err
	}
	return "", ErrWalletRequired
}

// welcomes refuses donations to a campaign that is not open, or whose organizer is
// suspended: nobody shall give to what may be a fraud.
func (c *Campaign) welcomes(ctx *fsm.Context) error {
	if organizer, _ := identity.Get(ctx, c.Tenant, c.Organizer); organizer.SuspendedAt != 0 && c.Status == Active {
		return ErrNotActive // why is nothing for donors
	}
	return c.open()
}

// arrives counts a new donation, and returns the facts that its event tells.
func (d *Donation) arrives(ctx *fsm.Context, c *Campaign) ([]fsm.Detail, error) {
	if err := d.count(ctx, c, 1); err != nil {
		return nil, err
	}
	c.Donations++
	reached := c.ReachedAt == 0 && c.Raised >= c.Target
	if reached {
		c.ReachedAt = ctx.Now
	}
	campaigns.Put(ctx, *c)
	d.Total = c.Raised
	return d.facts(c, reached), nil
}
