package outbox

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/serial"
	"coffer/store"
)

var published = store.NewJournal[Event]("outbox.published")

// Publish is Emit for a tenant whose events are archived, whether or not one of its
// endpoints listens. They have a journal of their own, so telling them reads no others.
func Publish(ctx *fsm.Context, e Event) {
	e.ID, e.At = ctx.NewID("evt"), ctx.Now
	published.Add(ctx, e)
}

// Archived is a letter of a published event. Its tenant can read it and have it sent
// again for 30 days.
type Archived struct {
	Number uint64     `cbor:"1,keyasint,omitempty"`
	Tenant string     `cbor:"2,keyasint"`
	Letter store.ID   `cbor:"3,keyasint"`
	Type   string     `cbor:"4,keyasint"`
	At     store.Time `cbor:"5,keyasint"`           // of the event
	Order  store.ID   `cbor:"6,keyasint,omitempty"` // see Delivery
}

const archiveNumbers serial.Kind = "outbox.archived"

var (
	archive  = store.NewTable("outbox.archive", func(a *Archived) store.Uint64 { return store.Uint64(a.Number) })
	byLetter = store.AddUnique(archive, "letter", func(a *Archived) (store.ID, bool) { return a.Letter, true })
)

// Archive lists the archived letters of a tenant: of one type, or all for "".
func Archive(tenant, kind string) serial.List { return archiveNumbers.In(tenant + "/" + kind) }

// ArchivedAt returns what a number of Archive stands for.
func ArchivedAt(r store.Reader, number uint64) (Archived, Letter) {
	a, _ := archive.Get(r, store.Uint64(number))
	l, _ := letters.Get(r, a.Letter)
	return a, l
}

// keep archives a letter, which counts as one of its copies.
func keep(ctx *fsm.Context, to *Addressed) Archived {
	a := Archived{archiveNumbers.Next(ctx), to.Tenant, to.Letter.ID, to.Letter.Type, to.At, to.Order}
	archive.Put(ctx, a)
	Archive(a.Tenant, "").Add(ctx, a.Number)
	Archive(a.Tenant, a.Type).Add(ctx, a.Number)
	to.Letter.Copies++
	return a
}

// forget removes the oldest letter of the archive.
func (a *Archived) forget(ctx *fsm.Context) {
	archive.Delete(ctx, store.Uint64(a.Number))
	Archive(a.Tenant, "").Shift(ctx)
	Archive(a.Tenant, a.Type).Shift(ctx)
	dropCopy(ctx, a.Letter)
}

// Rejections of ResendLetter.
var (
	ErrNoLetter    = fsm.Reject(fsm.NotFound, "webhook_event_not_found")
	ErrNoRecipient = fsm.Reject(fsm.Invalid, "webhook_recipient_unknown")
)

// Repeat is the input of ResendLetter.
type Repeat struct {
	Letter   store.ID `cbor:"1,keyasint"`
	Endpoint uint64   `cbor:"2,keyasint,omitempty"` // 0 for all that want its type
}

// Repeated is how many endpoints get a letter again.
type Repeated struct {
	Endpoints int64 `cbor:"1,keyasint,omitempty"`
}

// ResendLetter sends an archived letter of the acting tenant at once, out of order.
// Endpoints that are disabled or full are left out.
var ResendLetter = fsm.Command[Repeat, Repeated]{Name: "outbox.resend_letter/1", Rejects: fsm.Rejections{ErrNoLetter, ErrNoRecipient}}

func resendLetter(ctx *fsm.Context, c Repeat) (done Repeated, err error) {
	a, ok := byLetter.Get(ctx, c.Letter)
	if !ok || a.Tenant != actingPartner(ctx) {
		return done, ErrNoLetter
	}
	if _, ok := FindEndpoint(ctx, a.Tenant, c.Endpoint); !ok && c.Endpoint != 0 {
		return done, ErrNoRecipient
	}
	for _, s := range Endpoints(ctx, a.Tenant) {
		meant := s.Number == c.Endpoint || c.Endpoint == 0 && s.Wants(a.Type)
		if meant && !s.Disabled && a.resend(ctx, s) {
			done.Endpoints++
		}
	}
	return done, nil
}

// resend makes the letter due. One that still waits is not doubled, so those behind it
// follow as soon as it is taken.
func (a *Archived) resend(ctx *fsm.Context, s Subscription) bool {
	waiting, _ := store.Collect(lines.Scan(ctx, placeInLine(s.ID, a.Order, a.Number), nil), 1)
	switch {
	case len(waiting) > 0:
		waiting[0].NextAt = ctx.Now
		put(ctx, waiting[0])
	case !makeRoom(ctx, &s):
		return false
	default:
		l, _ := letters.Get(ctx, a.Letter)
		enqueue(ctx, &s, &l, Archived{})
		letters.Put(ctx, l)
	}
	s.RestsUntil = 0 // somebody says that it answers now
	reschedule(ctx, s)
	return true
}

func archiveListed(v *store.View) error {
	seen := map[serial.List]int{}
	for _, a := range archive.Scan(v, store.All{}, nil) {
		for _, list := range []serial.List{Archive(a.Tenant, ""), Archive(a.Tenant, a.Type)} {
			if list.At(v, seen[list]) != a.Number {
				return fmt.Errorf("webhook event %d is not at position %d of the list %s", a.Number, seen[list], list)
			}
			seen[list]++
		}
	}
	return nil
}
