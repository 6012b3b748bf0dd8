package outbox

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/serial"
	"coffer/store"
)

// MaxEndpoints is how many a partner may have. An endpoint is a numbered subscription
// to the events that are published for it.
const MaxEndpoints = 5

// What an endpoint may name beside the types of letters.
const (
	AllTypes        = "*"
	DecisionRequest = "card.authorization.request" // see Decider; no part of AllTypes
)

// These types of letters tell of sanctions screening. They are no part of AllTypes, so only an endpoint that names them gets them.
const (
	PartyUpdated     = "party.updated"
	ScreeningUpdated = "screening.updated"
)

// EndpointAdded is the event that greets the subscription in its fact "endpoint", and no other.
const EndpointAdded = "outbox.endpoint_added"

const endpointNumbers serial.Kind = "outbox.endpoint"

var deciders = store.AddUnique(subscriptions, "decider", func(s *Subscription) (store.Text, bool) {
	return store.Text(s.Tenant), s.Decides() && s.RevokedAt == 0
})

// Decides tells that an endpoint has subscribed to requests for decisions.
func (s *Subscription) Decides() bool {
	return s.Number != 0 && slices.Contains(s.Events, DecisionRequest)
}

// Decider returns the endpoint that a tenant wants asked about card payments now.
func Decider(r store.Reader, tenant string) (Subscription, bool) {
	s, ok := deciders.Get(r, store.Text(tenant))
	return s, ok && !s.Disabled
}

// Endpoints returns those of a tenant, newest first.
func Endpoints(r store.Reader, tenant string) (all []Subscription) {
	for _, s := range Subscribers(r, store.ID(tenant)) {
		if s.Number != 0 {
			all = append(all, s)
		}
	}
	return all
}

// FindEndpoint returns an endpoint of a tenant by its number.
func FindEndpoint(r store.Reader, tenant string, number uint64) (Subscription, bool) {
	for _, s := range Endpoints(r, tenant) {
		if s.Number == number {
			return s, true
		}
	}
	return Subscription{}, false
}

// actingPartner is the partner whose own key acts, empty for others.
func actingPartner(ctx *fsm.Context) string {
	if ctx.Actor.Kind != fsm.Key || identity.PlatformOf(ctx, ctx.Actor.Tenant) == ctx.Actor.Tenant {
		return ""
	}
	return ctx.Actor.Tenant
}

// ErrSecondDecider refuses another endpoint for decisions.
var ErrSecondDecider = fsm.Reject(fsm.Conflict, "decision_endpoint_exists")

// Endpoint is the input of the commands of endpoints. What is empty or not set changes
// nothing; texts are encrypted at the door.
type Endpoint struct {
	Number           uint64   `cbor:"1,keyasint,omitempty"` // of one that exists
	Surface          string   `cbor:"2,keyasint,omitempty"` // of a new one
	URL              string   `cbor:"3,keyasint,omitempty"`
	Secret           string   `cbor:"4,keyasint,omitempty"`
	Events           []string `cbor:"5,keyasint,omitempty"`
	SetDescription   bool     `cbor:"6,keyasint,omitempty"`
	Description      string   `cbor:"7,keyasint,omitempty"`
	SetEnabled       bool     `cbor:"8,keyasint,omitempty"`
	Enabled          bool     `cbor:"9,keyasint,omitempty"`
	TimeoutMillis    int64    `cbor:"10,keyasint,omitempty"`
	SetOnTimeout     bool     `cbor:"11,keyasint,omitempty"`
	ApproveOnTimeout bool     `cbor:"12,keyasint,omitempty"`

	// OverlapSeconds is how long the secret that Secret replaces goes on signing. The default is SecretOverlap.
	OverlapSeconds *int64 `cbor:"13,keyasint,omitempty" since:"5"`
}

// EndpointChanged is fired when an endpoint has been added, changed or removed. Its listeners must not fail.
var EndpointChanged = fsm.NewHook[*Subscription]("outbox.endpoint_changed")

// AddEndpoint gives the acting partner an endpoint, and greets it.
var AddEndpoint = fsm.Command[Endpoint, Subscription]{
	Name: "outbox.add_endpoint/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrTooMany, ErrSecondDecider},
}

func addEndpoint(ctx *fsm.Context, c Endpoint) (Subscription, error) {
	tenant := actingPartner(ctx)
	if tenant == "" {
		return Subscription{}, fsm.ErrNotPermitted
	}
	if len(Endpoints(ctx, tenant)) >= MaxEndpoints {
		return Subscription{}, ErrTooMany.With(fsm.Number("max", MaxEndpoints))
	}
	s := add(ctx, "", Subscribe{Surface: c.Surface, Events: []string{AllTypes}})
	s.Number = endpointNumbers.Next(ctx)
	tally(ctx, tenant, func(c *Counts) { c.Endpoints++ })
	Publish(ctx, Event{Kind: EndpointAdded, Tenant: tenant, Facts: []fsm.Detail{fsm.Text("endpoint", string(s.ID))}})
	return configure(ctx, s, c)
}

// ChangeEndpoint changes an endpoint of the acting partner. While it is disabled it
// hears of nothing new, and what waited for it goes on waiting.
var ChangeEndpoint = fsm.Command[Endpoint, Subscription]{
	Name: "outbox.change_endpoint/1", Rejects: fsm.Rejections{ErrNoSubscription, ErrSecondDecider},
}

func changeEndpoint(ctx *fsm.Context, c Endpoint) (Subscription, error) {
	s, ok := FindEndpoint(ctx, actingPartner(ctx), c.Number)
	if !ok {
		return Subscription{}, ErrNoSubscription
	}
	return configure(ctx, s, c)
}

func configure(ctx *fsm.Context, s Subscription, c Endpoint) (Subscription, error) {
	if other, ok := deciders.Get(ctx, store.Text(s.Tenant)); ok && other.ID != s.ID && slices.Contains(c.Events, DecisionRequest) {
		return Subscription{}, ErrSecondDecider
	}
	if c.SetDescription {
		s.Description = c.Description
	}
	if c.SetEnabled && c.Enabled == s.Disabled {
		s.Disabled, s.SwitchedAt = !c.Enabled, ctx.Now
	}
	if c.SetOnTimeout {
		s.ApproveOnTimeout = c.ApproveOnTimeout
	}
	s.TimeoutMillis, s.RestsUntil = cmp.Or(c.TimeoutMillis, s.TimeoutMillis), 0
	s = s.change(ctx, Change{URL: c.URL, Secret: c.Secret, SetEvents: len(c.Events) > 0, Events: c.Events})
	if c.Secret != "" && c.OverlapSeconds != nil {
		s.PreviousUntil = ctx.Now.Add(*c.OverlapSeconds * store.Second)
	}
	reschedule(ctx, s)
	return s, EndpointChanged.Fire(ctx, &s)
}

// RemoveEndpoint ends an endpoint of the acting partner. What waits for it is dropped.
var RemoveEndpoint = fsm.Command[Endpoint, fsm.Nothing]{Name: "outbox.remove_endpoint/1", Rejects: fsm.Rejections{ErrNoSubscription}}

func removeEndpoint(ctx *fsm.Context, c Endpoint) (fsm.Nothing, error) {
	s, ok := FindEndpoint(ctx, actingPartner(ctx), c.Number)
	if !ok {
		return fsm.Nothing{}, ErrNoSubscription
	}
	return fsm.Nothing{}, EndEndpoint(ctx, s)
}

// EndEndpoint is RemoveEndpoint for any endpoint. Its caller has checked the right to that.
func EndEndpoint(ctx *fsm.Context, s Subscription) error {
	s.Disabled, s.RevokedAt = false, ctx.Now // the queue of a disabled one would never be emptied
	revoke(ctx, s)
	reschedule(ctx, s)
	return EndpointChanged.Fire(ctx, &s)
}
