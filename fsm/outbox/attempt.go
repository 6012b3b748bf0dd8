package outbox

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// Attempt is what came of sending a delivery.
type Attempt struct {
	Delivery store.ID `cbor:"1,keyasint"`
	Before   int64    `cbor:"2,keyasint,omitempty"` // how many attempts there had been
	Error    string   `cbor:"3,keyasint,omitempty"` // empty if it was taken
	Gone     bool     `cbor:"4,keyasint,omitempty"` // nobody is there to hear of it any more
	Silent   bool     `cbor:"5,keyasint,omitempty"` // the target did not answer at all
	// Answer is the HTTP status, of which 410 ends the attempts. Only the log of an endpoint keeps it and the duration.
	Answer         int64 `cbor:"6,keyasint,omitempty"`
	DurationMillis int64 `cbor:"7,keyasint,omitempty"`
	// JitterPermille lengthens the pause before the next attempt. The leader draws it, up to
	// MaxJitterPermille, so that deliveries which failed together do not return together.
	JitterPermille int64 `cbor:"8,keyasint,omitempty" since:"2"`
}

// MaxJitterPermille is by how much the pause between two attempts is lengthened at most.
const MaxJitterPermille = 100

// Jittered lengthens a pause by a jitter of at most MaxJitterPermille.
func Jittered(pause, permille int64) int64 {
	return pause + pause/1000*min(max(permille, 0), MaxJitterPermille)
}

// statusGone is the HTTP status of a target that asks not to be called again.
const statusGone = 410

// Attempts is the input of RecordAttempts.
type Attempts struct {
	List []Attempt `cbor:"1,keyasint"`
}

// Recorded lists the deliveries that were given up after their last attempt.
type Recorded struct {
	Dead []store.ID `cbor:"1,keyasint,omitempty"`
}

// RecordAttempts notes what came of many attempts, and when the next ones are due. A
// leader that ends between sending and this repeats deliveries under the same ids.
var RecordAttempts = fsm.Command[Attempts, Recorded]{Name: "outbox.record_attempts/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func recordAttempts(ctx *fsm.Context, c Attempts) (done Recorded, err error) {
	if ctx.Actor.Kind != fsm.Node {
		return done, fsm.ErrNotPermitted
	}
	pauses := settings.WebhookPauses.Of(ctx)
	var touched []store.ID
	seen := map[store.ID]bool{}
	for _, a := range c.List {
		d, ok := deliveries.Get(ctx, a.Delivery)
		if !ok || !d.Status.waits() || d.Attempts != a.Before {
			continue // it was sent again meanwhile
		}
		switch {
		case a.Gone:
			remove(ctx, d)
		case a.Answer == statusGone && !legacyRetriesGoneTargets(ctx):
			d.try(a, ctx.Now, nil)
			put(ctx, d)
		default:
			d.try(a, ctx.Now, pauses)
			put(ctx, d)
		}
		advanceLine(ctx, &d)
		if d.Status == Dead {
			done.Dead = append(done.Dead, d.ID)
		}
		if d.Status == Dead && a.Answer != statusGone {
			raiseLost(ctx, d.Tenant, "the delivery "+string(d.ID)+" was given up after its last retry")
		}
		if s, ok := subscriptions.Get(ctx, d.Subscription); ok {
			s.heard(&d, a.Silent, ctx.Now)
			subscriptions.Put(ctx, s)
			if s.Number != 0 && !a.Gone {
				logAttempt(ctx, &d, a)
			}
		}
		if !seen[d.Subscription] {
			seen[d.Subscription] = true
			touched = append(touched, d.Subscription)
		}
	}
	for _, id := range touched {
		if s, ok := subscriptions.Get(ctx, id); ok {
			reschedule(ctx, s)
		}
	}
	return done, nil
}

// longestRest is how long a target that does not answer is left alone, at most.
const longestRest = store.Minute

// heard notes what a target made of a delivery. The next one has its turn after those
// for others that are due by now, however long it has waited.
func (s *Subscription) heard(d *Delivery, silent bool, now store.Time) {
	switch {
	case d.Status == Delivered:
		s.TakenAt, s.RestsUntil = now, now
	case !silent:
		s.RestsUntil = max(s.RestsUntil, now)
	default:
		s.RestsUntil = now.Add(longestRest)
		if d.NextAt != 0 {
			s.RestsUntil = min(s.RestsUntil, d.NextAt)
		}
	}
}

// try is what one attempt makes of a delivery. After as many as there are pauses, the
// next one is the last.
func (d *Delivery) try(a Attempt, now store.Time, pauses []int64) {
	d.Attempts++
	d.LastError, d.NextAt = a.Error, 0
	switch {
	case a.Error == "":
		d.Status, d.DeliveredAt = Delivered, now
	case d.Attempts > int64(len(pauses)):
		d.Status = Dead
	default:
		pause := pauses[d.Attempts-1]
		d.Status, d.NextAt = Retrying, now.Add(Jittered(pause, a.JitterPermille))
	}
}

// ErrNoDelivery answers an unknown delivery, and one that cannot be sent any more.
var ErrNoDelivery = fsm.Reject(fsm.NotFound, "delivery_not_found")

// Resend is the input of ResendDelivery.
type Resend struct {
	Delivery     store.ID `cbor:"1,keyasint"`
	Subscription store.ID `cbor:"2,keyasint,omitempty"` // of the acting user; empty for an administrator
}

// ResendDelivery sends a delivery again at once, whatever became of it, with all
// attempts before it. Owners may, and an identity.MoneyAdmin.
var ResendDelivery = fsm.Command[Resend, Delivery]{
	Name: "outbox.resend/1", Rejects: fsm.Rejections{identity.ErrForbidden, ErrNoDelivery},
	Words: fsm.Words{Title: "Resending of a webhook", Act: "send webhook delivery {Delivery} again", Group: "customers"},
}

func resend(ctx *fsm.Context, c Resend) (Delivery, error) {
	if c.Subscription == "" && !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return Delivery{}, identity.ErrForbidden
	}
	d, ok := GetDelivery(ctx, ctx.Actor.Tenant, c.Delivery)
	s, _ := subscriptions.Get(ctx, d.Subscription)
	if c.Subscription != "" {
		_, own := Owned(ctx, acting(ctx), c.Subscription)
		ok = ok && own && d.Subscription == c.Subscription
	}
	if !ok || s.RevokedAt != 0 {
		return Delivery{}, ErrNoDelivery
	}
	d.Status, d.Attempts, d.NextAt, d.DeliveredAt = Pending, 0, ctx.Now, 0
	put(ctx, d)
	s.RestsUntil = 0 // somebody says that it answers now
	reschedule(ctx, s)
	if c.Subscription == "" {
		identity.Audit(ctx, identity.MoneyTrail, s.Owner, "webhook_resent", fsm.Text("deliveryId", string(d.ID)))
	}
	return d, nil
}

// Test is the input of SendTest. The door has written the letter.
type Test struct {
	Subscription store.ID `cbor:"1,keyasint"`
	Letter       Letter   `cbor:"2,keyasint"`
}

// SendTest sends a letter to one subscription of the acting user.
var SendTest = fsm.Command[Test, Delivery]{
	Name: "outbox.test/1", Rejects: fsm.Rejections{ErrNoSubscription},
	Words: fsm.Words{Title: "Test of a webhook"},
}

func sendTest(ctx *fsm.Context, c Test) (Delivery, error) {
	s, ok := Owned(ctx, acting(ctx), c.Subscription)
	if !ok || letters.Has(ctx, c.Letter.ID) {
		return Delivery{}, ErrNoSubscription
	}
	c.Letter.Copies, s.RestsUntil = 0, 0
	d := enqueue(ctx, &s, &c.Letter, Archived{})
	letters.Put(ctx, c.Letter)
	return d, nil
}
