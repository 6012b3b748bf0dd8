package issuing

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Status is where a card stands in its life.
type Status string

// The statuses.
const (
	Ordered    Status = "PENDING"
	InProgress Status = "ISSUANCE_IN_PROGRESS"
	Arrived    Status = "PENDING_VERIFICATION"
	Active     Status = "ACTIVE"
	Frozen     Status = "FREEZE"
	Blocked    Status = "BLOCK"
	Closed     Status = "CLOSED"
	Expired    Status = "EXPIRED"
)

// Ended tells that the card will never pay again.
func (s Status) Ended() bool { return s == Closed || s == Expired }

// resumed stands for Active or, if the card was never activated, for where its delivery is.
const resumed Status = "resumed"

// transition is one line of the life cycle.
type transition struct {
	from   []Status
	to     Status
	stays  []Status // in which it is allowed and changes nothing
	reason string   // unless somebody gives one
}

var (
	usable = []Status{Active, Frozen}
	living = []Status{Ordered, InProgress, Arrived, Active, Frozen, Blocked}
)

// The life cycle. No status changes but by one of these lines.
var (
	producing  = transition{[]Status{Ordered}, InProgress, []Status{InProgress}, "Card request processed"}
	arriving   = transition{[]Status{InProgress}, Arrived, []Status{Arrived, Active, Frozen, Blocked}, "Card delivered"}
	activating = transition{[]Status{Arrived}, Active, []Status{Active}, "Card activated"}
	freezing   = transition{[]Status{Active}, Frozen, nil, "Card frozen"}
	resuming   = transition{[]Status{Frozen, Blocked}, resumed, []Status{Active}, "Card unfrozen"}
	blocking   = transition{usable, Blocked, []Status{Blocked}, "Card blocked"}
	reporting  = transition{[]Status{InProgress, Arrived, Active}, Frozen, []Status{Frozen, Blocked, Expired}, "Card reported"}
	closing    = transition{append([]Status{Expired}, living...), Closed, nil, "Card closed"}
	expiring   = transition{living, Expired, nil, "Card expired"}

	// An issue takes these when its number is stopped or resumed.
	followingFreeze = transition{[]Status{InProgress, Arrived, Active}, Frozen, []Status{Frozen, Expired}, freezing.reason}
	followingBlock  = transition{[]Status{InProgress, Arrived, Active, Frozen}, Blocked, []Status{Blocked, Expired}, blocking.reason}
	awaitingReport  = transition{[]Status{Blocked}, Frozen, nil, reporting.reason}
)

// Refusals by what a card is.
var (
	ErrStatus = fsm.Reject(fsm.Conflict, "card_state_conflict")
	ErrType   = fsm.Reject(fsm.Conflict, "card_type_conflict")
)

// Events. Each has the facts "card" and "type".
const (
	StatusChanged = "issuing.status_changed" // with "previous", "current" and "reason"
	PINSet        = "issuing.pin_set"
)

func unless(holds bool, refusal *fsm.Rejection) error {
	if holds {
		return nil
	}
	return refusal
}

// in refuses a card that has none of some statuses.
func (c *Card) in(statuses ...Status) error {
	return unless(slices.Contains(statuses, c.Status), ErrStatus)
}

func (t transition) allows(c *Card) error { return c.in(slices.Concat(t.from, t.stays)...) }

// apply changes the status, if there is something to change, and saves the card then.
func (t transition) apply(ctx *fsm.Context, c *Card, reason string) error {
	if !slices.Contains(t.from, c.Status) {
		return t.allows(c)
	}
	c.enter(ctx, t.target(c), cmp.Or(reason, t.reason))
	return nil
}

func (t transition) target(c *Card) Status {
	switch {
	case t.to != resumed:
		return t.to
	case c.Activated():
		return Active
	case c.Plastic.Delivery.Stage == Delivered:
		return Arrived
	}
	return InProgress
}

// enter saves a card in a new status, and tells of it.
func (c *Card) enter(ctx *fsm.Context, status Status, reason string) {
	previous := c.Status
	c.Status, c.Reason = status, reason
	if status == Active && !c.Activated() {
		c.Times.Activated = ctx.Now
	}
	if status.Ended() && !previous.Ended() {
		c.Times.Due = 0
		count(ctx, c, -1)
	}
	c.save(ctx)
	c.tell(ctx, StatusChanged, fsm.Text("previous", string(previous)), fsm.Text("current", string(status)), fsm.Text("reason", reason))
	c.audit(ctx, "card_status", fsm.Text("status", string(status)))
}

func (c *Card) save(ctx *fsm.Context) {
	c.Times.Updated = ctx.Now
	cards.Put(ctx, *c)
}

func (c *Card) tell(ctx *fsm.Context, kind string, facts ...fsm.Detail) {
	facts = append(facts, fsm.Number("card", int64(c.Number)), fsm.Text("type", string(c.Type)))
	outbox.Publish(ctx, outbox.Event{Kind: kind, Tenant: c.Tenant, Users: []store.ID{c.User}, Facts: facts})
}

func (c *Card) audit(ctx *fsm.Context, action string, details ...fsm.Detail) {
	identity.Audit(ctx, identity.MoneyTrail, c.User, action, append(details, fsm.Number("card", int64(c.Number)))...)
}
