package governance

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/store"
)

// Suggest is the input of Propose.
type Suggest struct {
	Wording   Wording    `cbor:"1,keyasint"`
	Category  string     `cbor:"2,keyasint"`
	Mode      Mode       `cbor:"3,keyasint"`
	Quorum    int64      `cbor:"4,keyasint"`
	Threshold int64      `cbor:"5,keyasint"`
	EndsAt    store.Time `cbor:"6,keyasint,omitempty"`
	Booking   Booking    `cbor:"7,keyasint"`
}

// Propose makes a draft. Nobody can vote before an administrator opens it.
var Propose = fsm.Command[Suggest, Proposal]{
	Name: "governance.propose/1", Rejects: fsm.Rejections{identity.ErrAuthRequired},
	Words: fsm.Words{Title: "New proposal", Act: "make a proposal", Group: "content"},
}

func propose(ctx *fsm.Context, c Suggest) (Proposal, error) {
	if ctx.Actor.Kind != fsm.User {
		return Proposal{}, identity.ErrAuthRequired
	}
	p := Proposal{
		ID: ctx.NewID("prop"), Tenant: ctx.Actor.Tenant, Author: store.ID(ctx.Actor.ID), Category: c.Category, Mode: c.Mode,
		Quorum: c.Quorum, Threshold: c.Threshold, Booking: c.Booking, Status: Draft, CreatedAt: ctx.Now, EndsAt: c.EndsAt,
	}
	p.say(ctx, c.Wording)
	p.save(ctx)
	return p, nil
}

// Opening is the input of OpenVote. The door has read the draft and encrypted it anew.
type Opening struct {
	ID      store.ID   `cbor:"1,keyasint"`
	Wording Wording    `cbor:"2,keyasint"`
	EndsAt  store.Time `cbor:"3,keyasint,omitempty"` // else what the author wants, or the usual time
}

// OpenVote publishes a draft and lets everybody vote who could be counted now.
var OpenVote = fsm.Command[Opening, Proposal]{
	Name: "governance.open/1", Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrWeakSession, identity.ErrSecondPerson, ErrNoDraft},
	Words: fsm.Words{Title: "Start of a vote", Act: "open the vote on proposal {vote:ID}", Group: "content"},
}

func openVote(ctx *fsm.Context, c Opening) (Proposal, error) {
	if err := identity.Permit(ctx, ctx.Actor, identity.QChainGovAdmin); err != nil {
		return Proposal{}, err
	}
	p, ok := Get(ctx, ctx.Actor.Tenant, c.ID)
	if _, here := identity.Active(ctx, p.Tenant, p.Author); !ok || p.Status != Draft || !here {
		return Proposal{}, ErrNoDraft // a draft goes with its author
	}
	if err := kyc.Unconcerned(ctx, p.Author); err != nil {
		return Proposal{}, err
	}
	p.say(ctx, c.Wording)
	for _, ends := range [...]store.Time{c.EndsAt, p.EndsAt, ctx.Now.Add(settings.VotingDays.Of(ctx) * store.Day)} {
		if ends > ctx.Now {
			p.EndsAt = ends
			break
		}
	}
	p.Status, p.Electorate = Open, identity.ElectorateNow(ctx)
	p.save(ctx)
	polls.Put(ctx, newPoll(&p))
	p.tell(ctx, "opened", outbox.Event{})
	return p, nil
}

// tell records what became of a proposal, and queues it for the author.
func (p *Proposal) tell(ctx *fsm.Context, what string, e outbox.Event) {
	about := fsm.Text("proposalId", string(p.ID))
	identity.Audit(ctx, identity.MoneyTrail, p.Author, "proposal_"+what, about)
	e.Kind, e.Users = "governance."+what, []store.ID{p.Author}
	e.Facts = []fsm.Detail{about, fsm.Number("endsAt", int64(p.EndsAt))} // it may end earlier
	outbox.Emit(ctx, e)
}
