package donation

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Approval is the input of ApproveCampaign.
type Approval struct {
	ID       store.ID       `cbor:"1,keyasint"`
	Pinned   bool           `cbor:"2,keyasint,omitempty"`
	Featured bool           `cbor:"3,keyasint,omitempty"`
	Booking  wallet.Booking `cbor:"4,keyasint"` // of what the organizer earns
}

var decisionRejections = fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNoPending}

// ApproveCampaign shows a campaign to everybody, who may give from now on.
var ApproveCampaign = fsm.Command[Approval, Campaign]{
	Name: "donation.approve_campaign/1", Rejects: decisionRejections,
	Words: fsm.Words{Act: "approve campaign {campaign:ID}", Group: "customers"},
}

func approve(ctx *fsm.Context, c Approval) (Campaign, error) {
	found, err := pending(ctx, c.ID)
	if err != nil {
		return Campaign{}, err
	}
	found.Pinned, found.Featured, found.DecidedAt = c.Pinned, c.Featured, ctx.Now
	found.turn(ctx, Active)
	found.audit(ctx, "campaign_approved")
	about := []fsm.Detail{fsm.Text(campaignID, string(found.ID))}
	reputation.Add(ctx, reputation.Event{
		Tenant: found.Tenant, User: found.Organizer, Kind: c.Booking.Score, Source: c.Booking.Module, Weight: c.Booking.Weight, Facts: about,
	})
	outbox.Emit(ctx, outbox.Event{Kind: ApprovedEvent, Users: []store.ID{found.Organizer}, Facts: about})
	return found, nil
}

// Refusal is the input of RejectCampaign.
type Refusal struct {
	ID     store.ID `cbor:"1,keyasint"`
	Reason string   `cbor:"2,keyasint"` // encrypted
}

// RejectCampaign ends a campaign that nobody else has seen.
var RejectCampaign = fsm.Command[Refusal, Campaign]{
	Name: "donation.reject_campaign/1", Rejects: decisionRejections,
	Words: fsm.Words{Act: "reject campaign {campaign:ID}", Group: "customers"},
}

func reject(ctx *fsm.Context, c Refusal) (Campaign, error) {
	found, err := pending(ctx, c.ID)
	if err != nil {
		return Campaign{}, err
	}
	found.DecidedAt = ctx.Now
	found.turn(ctx, Rejected)
	found.audit(ctx, "campaign_rejected", fsm.Text("reason", c.Reason))
	return found, nil
}

// pending returns a campaign that waits to an administrator whom it does not concern.
func pending(ctx *fsm.Context, id store.ID) (Campaign, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.QGoodAdmin) {
		return Campaign{}, identity.ErrForbidden
	}
	c, ok := Find(ctx, ctx.Actor, id)
	if !ok || c.Status != Pending {
		return Campaign{}, ErrNoPending
	}
	return c, kyc.Unconcerned(ctx, c.Organizer)
}

// Subject is the input of commands that only name a campaign or a pool.
type Subject struct {
	ID store.ID `cbor:"1,keyasint"`
}

// CloseCampaign ends the donations to a campaign. Its organizer may, and administrators.
var CloseCampaign = fsm.Command[Subject, Campaign]{
	Name: "donation.close_campaign/1", Rejects: fsm.Rejections{ErrNoCampaign, identity.ErrForbidden, identity.ErrWeakSession, ErrNotActive},
	Words: fsm.Words{Act: "close campaign {campaign:ID}", Group: "customers"},
}

func closeCampaign(ctx *fsm.Context, c Subject) (Campaign, error) {
	found, ok := Find(ctx, ctx.Actor, c.ID)
	if !ok {
		return Campaign{}, ErrNoCampaign
	}
	if string(found.Organizer) != ctx.Actor.ID {
		if err := identity.Permit(ctx, ctx.Actor, identity.QGoodAdmin); err != nil {
			return Campaign{}, err
		}
	}
	if err := found.open(); err != nil {
		return Campaign{}, err
	}
	found.shut(ctx)
	return found, nil
}

// open refuses what only campaigns can do that take donations.
func (c *Campaign) open() error {
	if c.Status == Active {
		return nil
	}
	return ErrNotActive.With(fsm.Text("status", string(c.Status)))
}

func (c *Campaign) shut(ctx *fsm.Context) {
	c.ClosedAt = ctx.Now
	c.turn(ctx, Closed)
	c.audit(ctx, "campaign_closed")
}

// organizerDeleted ends the campaigns of somebody who leaves: nobody can read any more
// what they are for. What was given stays in their treasuries and can go back.
func organizerDeleted(ctx *fsm.Context, organizer store.ID) error {
	var left []Campaign
	for _, s := range []Status{Pending, Active} {
		for _, c := range List(ctx, Filter{Tenant: ctx.Actor.Tenant, Organizer: organizer, Status: s}, nil) {
			left = append(left, c)
		}
	}
	for _, c := range left {
		if c.Status == Active {
			c.shut(ctx)
			continue
		}
		c.DecidedAt = ctx.Now
		c.turn(ctx, Rejected)
	}
	return nil
}
