package outbox

import (
	"cmp"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Subscription is a target outside that hears of events: of one user, or of a whole
// tenant. Its deliveries wait in a queue of their own, so none delays those of others.
type Subscription struct {
	ID        store.ID   `cbor:"1,keyasint"`
	Tenant    string     `cbor:"2,keyasint"`
	Surface   string     `cbor:"3,keyasint"`           // whose words and signature it gets
	Owner     store.ID   `cbor:"4,keyasint,omitempty"` // empty for the tenant itself
	URL       string     `cbor:"5,keyasint"`           // encrypted under the owner's key
	Secret    string     `cbor:"6,keyasint"`           // likewise
	Events    []string   `cbor:"7,keyasint,omitempty"` // types, empty for all
	CreatedAt store.Time `cbor:"8,keyasint"`
	RevokedAt store.Time `cbor:"9,keyasint,omitempty"`
	// Previous is the secret before, which signs too until a receiver has had time to
	// change it.
	Previous  string     `cbor:"10,keyasint,omitempty"`
	ChangedAt store.Time `cbor:"11,keyasint,omitempty"` // the secret
	TakenAt   store.Time `cbor:"12,keyasint,omitempty"` // the latest delivery
	NextAt    store.Time `cbor:"13,keyasint,omitempty"` // the next attempt, 0 while nothing waits
	// Subject and Event are set for the target of one message, see Send.
	Subject store.ID `cbor:"14,keyasint,omitempty"`
	Event   uint64   `cbor:"15,keyasint,omitempty"` // number + 1 of the event, 0 once it is told
	// RestsUntil keeps a target that did not answer, or had its turn, out of the way of others.
	RestsUntil store.Time `cbor:"16,keyasint,omitempty"`

	// The others are set for an endpoint, see AddEndpoint.
	Number           uint64     `cbor:"17,keyasint,omitempty"`
	Description      string     `cbor:"18,keyasint,omitempty"` // encrypted
	Disabled         bool       `cbor:"19,keyasint,omitempty"`
	SwitchedAt       store.Time `cbor:"20,keyasint,omitempty"` // on or off
	TimeoutMillis    int64      `cbor:"21,keyasint,omitempty"` // how long a decision may take
	ApproveOnTimeout bool       `cbor:"22,keyasint,omitempty"`

	// PreviousUntil is when Previous stops signing, if the owner has chosen another time than SecretOverlap gives.
	PreviousUntil store.Time `cbor:"23,keyasint,omitempty" since:"5"`

	// Holder is the key or the person with whose access a subscription of a whole tenant stops; see Stopped. It is empty if
	// the URL was chosen before version 7.
	Holder store.ID `cbor:"24,keyasint,omitempty" since:"7"`
	// HolderLeft says that the holder still exists, but has lost access to the tenant.
	HolderLeft bool `cbor:"25,keyasint,omitempty" since:"7"`
	// HolderRole is set if the holder has access to the tenant only by that role on the platform.
	HolderRole string `cbor:"26,keyasint,omitempty" since:"7"`
}

// SecretOverlap is how long a secret that was replaced signs beside the new one.
const SecretOverlap = store.Day

// Wants tells whether a subscription hears of a type of events.
func (s *Subscription) Wants(kind string) bool {
	if kind == PartyUpdated || kind == ScreeningUpdated {
		return slices.Contains(s.Events, kind)
	}
	return len(s.Events) == 0 || slices.Contains(s.Events, kind) || s.Number != 0 && slices.Contains(s.Events, AllTypes)
}

// Secrets are those that sign at a time, the newest first, as open decrypts them.
func (s *Subscription) Secrets(now store.Time, open func(string) string) []string {
	if s.Previous != "" && cmp.Or(s.PreviousUntil, s.ChangedAt.Add(SecretOverlap)) > now {
		return []string{open(s.Secret), open(s.Previous)}
	}
	return []string{open(s.Secret)}
}

// MaxSubscriptions is how many a user may have at a time.
const MaxSubscriptions = 20

// standing tells subscriptions that hear of events from those that ended.
const (
	active  store.Uint64 = 0
	revoked store.Uint64 = 1
)

func standingOf(s *Subscription) store.Uint64 {
	if s.RevokedAt != 0 {
		return revoked
	}
	return active
}

type ownedNewest = store.Pair[store.Pair[store.ID, store.Uint64], store.Newest]

var (
	subscriptions = store.NewTable("outbox.subscriptions", func(s *Subscription) store.ID { return s.ID })
	byOwner       = store.AddIndex(subscriptions, "owner", func(s *Subscription) (ownedNewest, bool) {
		return store.PairOf(store.PairOf(cmp.Or(s.Owner, store.ID(s.Tenant)), standingOf(s)), store.Newest(s.CreatedAt)), s.Subject == ""
	})
	queues = store.AddIndex(subscriptions, "next", func(s *Subscription) (store.Time, bool) { return s.NextAt, s.NextAt != 0 })
	onces  = store.AddIndex(subscriptions, "event", func(s *Subscription) (store.Uint64, bool) {
		return store.Uint64(s.Event), s.Event != 0
	})
	bySubject = store.AddUnique(subscriptions, "subject", func(s *Subscription) (store.ID, bool) { return s.Subject, s.Subject != "" })
)

// Subscriptions visits those of a user: the active ones first, then the revoked.
func Subscriptions(r store.Reader, owner store.ID) iter.Seq2[store.Cursor, Subscription] {
	return SubscriptionsAfter(r, owner, nil)
}

// SubscriptionsAfter is Subscriptions from a cursor on.
func SubscriptionsAfter(r store.Reader, owner store.ID, after store.Cursor) iter.Seq2[store.Cursor, Subscription] {
	return byOwner.Scan(r, owner, after)
}

// Subscribers visits the active subscriptions of a user, or of a whole tenant.
func Subscribers(r store.Reader, owner store.ID) iter.Seq2[store.Cursor, Subscription] {
	return byOwner.Scan(r, store.PairOf(owner, active), nil)
}

// GetSubscription returns the subscription of an id.
func GetSubscription(r store.Reader, id store.ID) (Subscription, bool) {
	return subscriptions.Get(r, id)
}

// Owned returns an active subscription of a user.
func Owned(r store.Reader, owner, id store.ID) (Subscription, bool) {
	s, ok := subscriptions.Get(r, id)
	return s, ok && owner != "" && s.Owner == owner && s.RevokedAt == 0 && s.Subject == ""
}

// Rejections of the commands of subscriptions.
var (
	ErrNoSubscription = fsm.Reject(fsm.NotFound, "not_found_or_already_revoked")
	ErrTooMany        = fsm.Reject(fsm.Conflict, "too_many_subscriptions")
)

// Subscribe is the input of AddSubscription. Texts are encrypted at the door.
type Subscribe struct {
	Surface string   `cbor:"1,keyasint"`
	URL     string   `cbor:"2,keyasint"`
	Secret  string   `cbor:"3,keyasint"`
	Events  []string `cbor:"4,keyasint,omitempty"`
}

// AddSubscription lets a target of the acting user hear of what comes from now on.
var AddSubscription = fsm.Command[Subscribe, Subscription]{
	Name: "outbox.subscribe/1", Rejects: fsm.Rejections{identity.ErrAuthRequired, ErrTooMany},
	Words: fsm.Words{Title: "New webhook"},
}

func subscribe(ctx *fsm.Context, c Subscribe) (Subscription, error) {
	if ctx.Actor.Kind != fsm.User {
		return Subscription{}, identity.ErrAuthRequired
	}
	owner, count := store.ID(ctx.Actor.ID), 0
	for range Subscribers(ctx, owner) {
		count++
	}
	if count >= MaxSubscriptions {
		return Subscription{}, ErrTooMany.With(fsm.Number("max", MaxSubscriptions))
	}
	return add(ctx, owner, c), nil
}

func add(ctx *fsm.Context, owner store.ID, c Subscribe) Subscription {
	return addIn(ctx, ctx.Actor.Tenant, owner, c)
}

func addIn(ctx *fsm.Context, tenant string, owner store.ID, c Subscribe) Subscription {
	s := Subscription{
		ID: ctx.NewID("whs"), Tenant: tenant, Surface: c.Surface, Owner: owner,
		URL: c.URL, Secret: c.Secret, Events: c.Events, CreatedAt: ctx.Now,
	}
	s.noteChooser(ctx)
	subscriptions.Put(ctx, s)
	tally(ctx, s.Tenant, func(c *Counts) { c.Subscriptions++ })
	return s
}

// Change is the input of ChangeSubscription. Empty texts change nothing.
type Change struct {
	ID        store.ID `cbor:"1,keyasint"`
	URL       string   `cbor:"2,keyasint,omitempty"`
	Secret    string   `cbor:"3,keyasint,omitempty"`
	SetEvents bool     `cbor:"4,keyasint,omitempty"`
	Events    []string `cbor:"5,keyasint,omitempty"`
}

// ChangeSubscription changes a subscription of the acting user; what waits goes out
// as the change says.
var ChangeSubscription = fsm.Command[Change, Subscription]{
	Name: "outbox.change_subscription/1", Rejects: fsm.Rejections{ErrNoSubscription},
}

func changeSubscription(ctx *fsm.Context, c Change) (Subscription, error) {
	s, ok := Owned(ctx, acting(ctx), c.ID)
	if !ok {
		return Subscription{}, ErrNoSubscription
	}
	return s.change(ctx, c), nil
}

func (s Subscription) change(ctx *fsm.Context, c Change) Subscription {
	if c.URL != "" {
		s.URL = c.URL
		s.noteChooser(ctx)
	}
	if c.Secret != "" {
		s.Previous, s.Secret, s.ChangedAt = s.Secret, c.Secret, ctx.Now
		s.PreviousUntil = 0
	}
	if c.SetEvents {
		s.Events = c.Events
	}
	subscriptions.Put(ctx, s)
	return s
}

// acting is the acting user, empty for others.
func acting(ctx *fsm.Context) store.ID {
	if ctx.Actor.Kind != fsm.User {
		return ""
	}
	return store.ID(ctx.Actor.ID)
}

// Subject names one subscription.
type Subject struct {
	ID store.ID `cbor:"1,keyasint"`
}

// RevokeSubscription ends a subscription of the acting user. What waits for it is
// not sent any more.
var RevokeSubscription = fsm.Command[Subject, fsm.Nothing]{
	Name: "outbox.revoke_subscription/1", Rejects: fsm.Rejections{ErrNoSubscription},
}

func revokeSubscription(ctx *fsm.Context, c Subject) (fsm.Nothing, error) {
	s, ok := Owned(ctx, acting(ctx), c.ID)
	if !ok {
		return fsm.Nothing{}, ErrNoSubscription
	}
	revoke(ctx, s)
	return fsm.Nothing{}, nil
}

func revoke(ctx *fsm.Context, s Subscription) {
	s.RevokedAt = ctx.Now
	subscriptions.Put(ctx, s)
	tally(ctx, s.Tenant, func(c *Counts) {
		c.Subscriptions--
		if s.Number != 0 {
			c.Endpoints--
		}
	})
}

// ownerLeaves ends the subscriptions of somebody whose account is over, or is another's.
func ownerLeaves(ctx *fsm.Context, owner store.ID) error {
	var open []Subscription
	for _, s := range Subscribers(ctx, owner) {
		open = append(open, s)
	}
	for _, s := range open {
		revoke(ctx, s)
	}
	return nil
}
