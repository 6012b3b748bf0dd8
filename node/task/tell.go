package task

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/store"
)

// Bounds of one command that tells events.
const (
	toldAtOnce     = 1024      // deliveries
	toldBytes      = 256 << 10 // of letters
	readAtOnce     = 4096      // events and chain entries looked at
	unheardAtLeast = 10_000    // events that nobody waits for, before the position moves on
)

// Tell makes letters of the events of a lane. While nobody listens it writes next to
// nothing.
func (c *Courier) Tell(lane outbox.Lane) Task {
	t := telling{Courier: c, lane: lane}
	return Task{Name: "tell " + lane.String(), Next: t.nextEvent, Pass: t.tell}
}

// telling is the work on one lane.
type telling struct {
	*Courier
	lane outbox.Lane
	read outbox.Position // up to which this leader has read the events
}

func (c *telling) nextEvent(r store.Reader, now store.Time) (store.Time, bool) {
	length, listened := c.lane.Length(r), c.listened(r)
	untold := length - min(length, c.from(r).Event)
	if c.Lag != nil && listened {
		c.Lag(c.lane, untold)
	}
	if listened {
		return now, untold > 0 || c.behindSeal(r)
	}
	return now, untold > 0 && length-outbox.Told(r, c.lane).Event >= unheardAtLeast
}

// behindSeal tells that the stored position lies before the latest seal. It is then stored even if
// no letter came of the events: sealed entries may be archived, and the next leader would need them
// to find out the same.
func (c *telling) behindSeal(r store.Reader) bool {
	told := outbox.Told(r, c.lane)
	if told.Event >= c.lane.Length(r) {
		return false
	}
	latest, sealed := ledger.LatestSeal(r)
	return sealed && c.lane.At(r, told.Event).At < latest.At
}

// listened tells that the events of the lane have to be read.
func (c *telling) listened(r store.Reader) bool {
	return c.lane == outbox.Published || outbox.Listened(r)
}

// from is the next place to read. This leader may know that events behind the position
// mean nothing to anybody; a subscription never hears of what was before it.
func (c *telling) from(r store.Reader) outbox.Position {
	if told := outbox.Told(r, c.lane); told.Compare(c.read) > 0 {
		return told
	}
	return c.read
}

func (c *telling) tell(ctx context.Context, lead Lead) error {
	var d outbox.Dispatch
	var rest time.Duration
	var behindSeal bool
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
		most, after := share(c.pace.of(v, c.lane), toldAtOnce)
		var made int
		d, made, err = c.gather(v, most)
		rest, behindSeal = after(made), c.behindSeal(v)
		return err
	})
	if err != nil {
		return err
	}
	if len(d.Letters) > 0 || len(d.Postponed) > 0 || behindSeal || d.To.Event-d.From.Event >= unheardAtLeast {
		_, err = outbox.DispatchLetters.Submit(lead.Caller(ctx), lead, d)
		if errors.Is(err, outbox.ErrDispatched) {
			return nil // this view was older than what the leader before has told
		}
	}
	if err == nil {
		c.read = d.To
	}
	pause(ctx, rest)
	return err
}

// gather reads events from the position on and writes what they mean to subscribers,
// until so many deliveries come of it.
func (c *telling) gather(v *store.View, most int) (outbox.Dispatch, int, error) {
	length := c.lane.Length(v)
	d := outbox.Dispatch{Lane: c.lane, From: outbox.Told(v, c.lane), To: c.from(v)}
	if !c.listened(v) {
		d.To = outbox.Position{Event: length}
		return d, 0, nil
	}
	g := gathering{Courier: c.Courier, view: v, listeners: map[store.ID]listener{}, postpones: true}
	for range readAtOnce {
		if d.To.Event >= length || g.copies >= most || g.bytes >= toldBytes {
			break
		}
		if err := g.nextOrPostpone(&d); err != nil {
			return d, 0, err
		}
	}
	return d, g.copies, nil
}

// gathering is one command in the making.
type gathering struct {
	*Courier
	view      *store.View
	listeners map[store.ID]listener
	copies    int
	bytes     int
	postpones bool // what needs the archive is left to TellPostponed
}

// listener is somebody who may hear of events.
type listener struct {
	subscriptions []outbox.Subscription
	key           *secret.Key // for letters
}

// next adds what one event means, or one entry of an event that has many.
func (g *gathering) next(d *outbox.Dispatch) (err error) {
	defer store.CatchArchiveError(&err)
	if d.Lane == outbox.Published {
		return g.nextPublished(d)
	}
	at := d.To
	e, behind := at.Next(g.view)
	d.To = outbox.Position{Event: at.Event + 1}
	if !d.Lane.Tells(at.Entry + e.Count) {
		return nil
	}
	var targets []outbox.Subscription
	for _, s := range outbox.Onces(g.view, at.Event) {
		targets = append(targets, s)
	}
	if len(targets) == 0 && !g.concerns(&e) {
		return nil
	}
	if g.postpones && e.Count > 0 && ledger.ArchivedAt(g.view, e.First) {
		return errArchivedEntry
	}
	d.To = behind
	return g.letters(e, at.Entry, func(surface *api.Surface, l api.Letter) error {
		return g.address(d, surface, l, g.tenantOf(&e), targets)
	})
}

// letters visits what the surfaces make of an event.
func (g *gathering) letters(e outbox.Event, entry uint64, each func(*api.Surface, api.Letter) error) error {
	if e.Count > 0 && ledger.ErasedAt(g.view, e.First) {
		return nil
	}
	for _, surface := range g.Surfaces() {
		letters, err := surface.Tell(g.view, e, entry)
		if errors.Is(err, secret.ErrDataKey) {
			return err
		}
		if err != nil { // it must not hold up all that come after it
			g.Alert("the webhooks and notifications of an event could not be built, so they are not sent", "event", e.ID, "kind", e.Kind, "err", err)
		}
		for _, l := range letters {
			if err := each(surface, l); err != nil {
				return err
			}
		}
	}
	return nil
}

// concerns tells whether somebody may want to hear of an event.
func (g *gathering) concerns(e *outbox.Event) bool {
	listened := func(who store.ID) bool { // What is older than every subscription may be archived by now.
		return slices.ContainsFunc(g.of(who).subscriptions, func(s outbox.Subscription) bool { return max(s.CreatedAt, s.SwitchedAt) <= e.At })
	}
	return len(e.Users) >= outbox.MaxUsers || listened(g.tenantOf(e)) || slices.ContainsFunc(e.Users, listened) // it may not name all whom it concerns
}

// tenantOf names who listens for the whole tenant of an event.
func (g *gathering) tenantOf(e *outbox.Event) store.ID { return store.ID(e.TenantIn(g.view)) }

// of returns who listens for a user, or for a whole tenant.
func (g *gathering) of(user store.ID) listener {
	known, ok := g.listeners[user]
	if ok {
		return known
	}
	for _, s := range outbox.Subscribers(g.view, user) {
		if present(g.view, s) {
			known.subscriptions = append(known.subscriptions, s)
		}
	}
	g.listeners[user] = known
	return known
}

// present tells that the owner of a subscription may hear of anything.
func present(r store.Reader, s outbox.Subscription) bool {
	u, ok := identity.Active(r, s.Tenant, s.Owner)
	return s.RevokedAt == 0 && (s.Owner == "" || ok && u.SuspendedAt == 0)
}

// hearing lists the endpoints, or else the other subscriptions, of a user or a tenant
// that want a letter.
func (g *gathering) hearing(who store.ID, surface *api.Surface, l api.Letter, endpoints bool) (to []store.ID) {
	for _, s := range g.of(who).subscriptions {
		if s.Surface == surface.Name && (s.Number != 0) == endpoints && max(s.CreatedAt, s.SwitchedAt) <= l.At && s.Wants(l.Type) {
			to = append(to, s.ID)
		}
	}
	return to
}

// address writes a message for the subscriptions that want it, and for a target of its
// own.
func (g *gathering) address(d *outbox.Dispatch, surface *api.Surface, l api.Letter, tenant store.ID, targets []outbox.Subscription) error {
	to := append(g.hearing(l.User, surface, l, false), g.hearing(tenant, surface, l, false)...)
	write := func(l api.Letter, to []store.ID) error {
		letter, err := g.write(surface, l)
		d.Letters = append(d.Letters, outbox.Addressed{Letter: letter, Subscriptions: to})
		g.copies, g.bytes = g.copies+len(to), g.bytes+len(letter.Body)
		return err
	}
	for _, s := range targets {
		if s.Owner == l.User && s.Surface == surface.Name && s.Wants(l.Type) {
			own := l
			own.ID = s.Subject
			if err := write(own, []store.ID{s.ID}); err != nil {
				return err
			}
		}
	}
	if len(to) == 0 {
		return nil
	}
	return write(l, to)
}

// write makes the bytes that every attempt sends, encrypted under the key of whom they
// are for.
func (g *gathering) write(surface *api.Surface, l api.Letter) (outbox.Letter, error) {
	reader := g.of(l.User)
	if reader.key == nil {
		key, err := g.Personal.Find(g.view, l.User)
		if err != nil {
			return outbox.Letter{}, fmt.Errorf("prepare a notification for user %s: %w", l.User, err)
		}
		reader.key = key
		g.listeners[l.User] = reader
	}
	body, err := surface.Webhooks.Write(l)
	return outbox.Letter{ID: l.ID, Type: l.Type, Body: reader.key.Seal(string(body))}, err
}
