package escrow

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Status is the state of a contract.
type Status string

// The states of a contract. The last three are final.
const (
	Created   Status = "created"
	Funded    Status = "funded"
	Disputed  Status = "disputed"
	Released  Status = "released"
	Resolved  Status = "resolved"
	Cancelled Status = "cancelled"
)

// Statuses lists them all.
var Statuses = []Status{Created, Funded, Disputed, Released, Resolved, Cancelled}

// Holds tells that the money is in escrow.
func (s Status) Holds() bool { return s == Funded || s == Disputed }

// Paid tells that the money has left escrow.
func (s Status) Paid() bool { return s == Released || s == Resolved }

// transition says when an event may happen, what it leads to, and who brings it about.
type transition struct {
	from []Status
	to   Status
	by   []Side
}

// life has all that can happen to a contract.
var life = map[history.Kind]transition{
	history.EscrowCreated:    {[]Status{""}, Created, []Side{Buyer, Seller}},
	history.EscrowFunded:     {[]Status{Created}, Funded, []Side{Buyer}},
	history.EscrowCancelled:  {[]Status{Created}, Cancelled, []Side{Buyer, Seller, System}},
	history.EscrowReleased:   {[]Status{Funded}, Released, []Side{Buyer}},
	history.EscrowDisputed:   {[]Status{Funded}, Disputed, []Side{Buyer, Seller}},
	history.EvidenceAdded:    {[]Status{Disputed}, Disputed, []Side{Buyer, Seller, Staff}},
	history.EvidenceDeleted:  {[]Status{Disputed}, Disputed, []Side{Buyer, Seller, Staff}},
	history.DisputeWithdrawn: {[]Status{Disputed}, Funded, []Side{Buyer, Seller}},
	history.DisputeRejected:  {[]Status{Disputed}, Funded, []Side{Staff}},
	history.EscrowResolved:   {[]Status{Funded, Disputed}, Resolved, []Side{Buyer, Seller, Staff}},
}

// allows asks the table whether a side may bring an event about now.
func (c *Contract) allows(event history.Kind, side Side) error {
	switch t := life[event]; {
	case !slices.Contains(t.by, side):
		return identity.ErrForbidden
	case !slices.Contains(t.from, c.Status):
		return member.InState(c.Status)
	}
	return nil
}

// rejectionsOf are those of any command on a contract under a permission.
func rejectionsOf(p *rbac.Permission) fsm.Rejections {
	return p.Rejections().And(ErrNotFound, member.ErrState)
}

// reach returns a contract to an actor with a permission.
func reach(ctx *fsm.Context, p *rbac.Permission, id store.ID) (Contract, Side, error) {
	if err := p.Require(ctx); err != nil {
		return Contract{}, "", err
	}
	c, side, err := Find(ctx, ctx.Actor, id)
	if err == nil && side == Staff && c.HasParty(ctx, store.ID(ctx.Actor.ID)) {
		return Contract{}, "", identity.ErrForbidden
	}
	return c, side, err
}

// HasParty tells whether a user is buyer or seller, under whatever account. Such a person never acts on it as staff.
func (c *Contract) HasParty(r store.Reader, user store.ID) bool {
	return identity.AmongPeople(r, user, c.Buyer, c.Seller)
}

// begin returns a contract to an actor who may bring an event about.
func begin(ctx *fsm.Context, p *rbac.Permission, id store.ID, event history.Kind) (Contract, Side, error) {
	c, side, err := reach(ctx, p, id)
	if err == nil {
		err = c.allows(event, side)
	}
	return c, side, err
}

// advance records an event and stores the contract in the status that follows. Height is
// that of the chain entry where money moved. Approvals hold for one status only.
func (c *Contract) advance(ctx *fsm.Context, event history.Kind, height uint64, facts ...fsm.Detail) {
	if to := life[event].to; to != c.Status {
		c.Status, c.Approvals = to, approval.Count{}
	}
	c.Trail.Record(ctx, history.Event{
		Kind: event, Object: c.ID, Status: string(c.Status), Owner: c.Buyer, Other: c.Seller,
		Amount: int64(c.Terms.Amount), Currency: c.Terms.Currency, Height: height, Facts: facts,
	})
	c.save(ctx)
}

func (c *Contract) save(ctx *fsm.Context) {
	c.UpdatedAt = ctx.Now
	contracts.Put(ctx, *c)
}
