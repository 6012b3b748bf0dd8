package outbox

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// Position is a place among the events: what is before it has been told outside.
type Position struct {
	Event uint64 `cbor:"1,keyasint,omitempty"` // number of the next one
	Entry uint64 `cbor:"2,keyasint,omitempty"` // how many of its chain entries are told already
}

// Compare orders positions.
func (p Position) Compare(other Position) int {
	return cmp.Or(cmp.Compare(p.Event, other.Event), cmp.Compare(p.Entry, other.Entry))
}

// Next returns the event at a position and the place behind it. Of a command that has
// moved money many times it is one entry after the other.
func (p Position) Next(r store.Reader) (Event, Position) {
	e := At(r, p.Event)
	if e.Count > 1 {
		e.First, e.Count = e.First+p.Entry, e.Count-p.Entry
		if e.Count > 1 {
			return e, Position{Event: p.Event, Entry: p.Entry + 1}
		}
	}
	return e, Position{Event: p.Event + 1}
}

// Lane is a way through events, with a position of its own: nobody
// waits behind a batch of somebody else.
type Lane uint8

// The lanes.
const (
	Singles   Lane = iota // tells events of one movement, or of none
	Batches               // tells events of many
	Published             // tells what Publish has queued, and archives it
)

// String is the lane in words.
func (l Lane) String() string { return [...]string{"singles", "batches", "published"}[l] }

func (l Lane) journal() *store.Journal[Event] {
	if l == Published {
		return published
	}
	return events
}

// Length is how many events the lane goes through.
func (l Lane) Length(r store.Reader) uint64 { return l.journal().Length(r) }

// At returns the event of a number below the lane's Length.
func (l Lane) At(r store.Reader, number uint64) Event { return l.journal().At(r, number) }

// Tells says whether a lane tells events of so many movements.
func (l Lane) Tells(movements uint64) bool { return (movements > 1) == (l == Batches) }

// progress is how far a lane has come.
type progress struct {
	Lane Lane     `cbor:"1,keyasint,omitempty"`
	Told Position `cbor:"2,keyasint"`
}

var positions = store.NewTable("outbox.position", func(p *progress) store.Uint64 { return store.Uint64(p.Lane) })

// Told is how far a lane has told the events.
func Told(r store.Reader, l Lane) Position {
	p, _ := positions.Get(r, store.Uint64(l))
	return p.Told
}

// Listened tells whether anybody wants to hear of what Emit queues.
func Listened(r store.Reader) bool {
	for _, c := range AllCounts(r) {
		if c.Subscriptions > c.Endpoints {
			return true
		}
	}
	for range onces.Keys(r, store.All{}, nil) {
		return true
	}
	return false
}

// Addressed is a letter and who gets it.
type Addressed struct {
	Letter        Letter     `cbor:"1,keyasint"`
	Subscriptions []store.ID `cbor:"2,keyasint"`
	// The others are for the archive, in the lane Published.
	Tenant string     `cbor:"3,keyasint,omitempty"`
	At     store.Time `cbor:"4,keyasint,omitempty"`
	Order  store.ID   `cbor:"5,keyasint,omitempty"`
}

// Dispatch is the input of DispatchLetters: what the events between two positions
// mean to subscriptions, as far as one lane tells them.
type Dispatch struct {
	From    Position    `cbor:"1,keyasint"`
	To      Position    `cbor:"2,keyasint"`
	Letters []Addressed `cbor:"3,keyasint,omitempty"`
	Lane    Lane        `cbor:"4,keyasint,omitempty"`
	// Postponed are the events in between that are left to DispatchPostponed, each from its position on.
	Postponed []Position `cbor:"5,keyasint,omitempty" since:"3"`
}

// ErrDispatched answers a leader who has not seen what another one has told.
var ErrDispatched = fsm.Reject(fsm.Conflict, "already_dispatched")

// DispatchLetters queues deliveries and moves the position on, both or none: no
// event is lost or told twice. Only nodes ask for it.
var DispatchLetters = fsm.Command[Dispatch, fsm.Nothing]{
	Name: "outbox.dispatch/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrDispatched},
	Words: fsm.Words{Title: "Sending of events"},
}

func dispatch(ctx *fsm.Context, c Dispatch) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if c.From != Told(ctx, c.Lane) || c.To.Compare(c.From) <= 0 {
		return fsm.Nothing{}, ErrDispatched
	}
	queueLetters(ctx, &c)
	for _, next := range c.Postponed {
		postponed.Put(ctx, Postponed{Lane: c.Lane, Next: next})
	}
	if c.Lane != Published {
		forgetOnces(ctx, &c)
	}
	positions.Put(ctx, progress{Lane: c.Lane, Told: c.To})
	return fsm.Nothing{}, nil
}

func queueLetters(ctx *fsm.Context, c *Dispatch) {
	for i := range c.Letters {
		l := &c.Letters[i].Letter
		if known, sent := letters.Get(ctx, l.ID); sent {
			*l = known
		}
		var archived Archived
		if c.Lane == Published {
			archived = keep(ctx, &c.Letters[i])
		}
		for _, id := range c.Letters[i].Subscriptions {
			s, ok := subscriptions.Get(ctx, id)
			switch {
			case !ok || s.RevokedAt != 0 || s.Disabled:
			case !makeRoom(ctx, &s):
				refuse(ctx, &s)
			default:
				enqueue(ctx, &s, l, archived)
			}
		}
		if l.Copies > 0 {
			letters.Put(ctx, *l)
		}
	}
}

// Once is a message for a target of its own, such as the notifyUrl of a payment
// request.
type Once struct {
	Subject store.ID // what it is about; receivers see it as the id of the event
	Tenant  string
	Surface string   // whose words and signature it has
	Owner   store.ID // under whose key URL and Secret are encrypted
	Type    string   // of the message, "request.paid"
	URL     string
	Secret  string
}

// Send lets a target hear once of the event that this command has emitted last: of
// the message for the owner that has this type. It is tried again as all others are.
func Send(ctx *fsm.Context, o Once) {
	subscriptions.Put(ctx, Subscription{
		ID: ctx.NewID("whs"), Tenant: o.Tenant, Surface: o.Surface, Owner: o.Owner, URL: o.URL, Secret: o.Secret,
		Events: []string{o.Type}, CreatedAt: ctx.Now, Subject: o.Subject, Event: events.Length(ctx),
	})
}

// Sent returns what has become of the message about a subject.
func Sent(r store.Reader, tenant string, subject store.ID) (Delivery, bool) {
	s, ok := bySubject.Get(r, subject)
	if !ok || s.Tenant != tenant {
		return Delivery{}, false
	}
	for _, d := range Deliveries(r, s.ID, nil) {
		return d, true
	}
	return Delivery{Tenant: tenant, Subscription: s.ID, Type: s.Events[0], Status: Pending, CreatedAt: s.CreatedAt}, true
}

// Onces visits the targets of single messages of an event.
func Onces(r store.Reader, event uint64) iter.Seq2[store.Cursor, Subscription] {
	return onces.Scan(r, store.Uint64(event+1), nil)
}

// forgetOnces marks targets of single messages whose event is told now. Those of the
// other lane, and those of postponed events, still wait.
func forgetOnces(ctx *fsm.Context, c *Dispatch) {
	var over []Subscription
	for _, s := range onces.Scan(ctx, store.All{}, store.CursorBefore(store.Uint64(c.From.Event+1))) {
		if s.Event > c.To.Event {
			break
		}
		if c.Lane.Tells(At(ctx, s.Event-1).Count) && !postponed.Has(ctx, keyOfPostponed(c.Lane, s.Event-1)) {
			over = append(over, s)
		}
	}
	markTold(ctx, over)
}

func markTold(ctx *fsm.Context, targets []Subscription) {
	for _, s := range targets {
		s.Event = 0
		subscriptions.Put(ctx, s)
	}
}
