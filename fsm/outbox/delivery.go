package outbox

import (
	"bytes"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Status is the state of a delivery.
type Status string

// The states of a delivery. One that is sent again is Pending, as at first.
const (
	Pending   Status = "pending"
	Retrying  Status = "retrying"
	Delivered Status = "delivered"
	Dead      Status = "dead" // given up, but it can be sent again
)

func (s Status) waits() bool { return s == Pending || s == Retrying }

// Letter is a message as it was written: every attempt for everybody sends the same
// bytes. It is kept as long as one of its deliveries, or the archive, has it.
type Letter struct {
	ID     store.ID `cbor:"1,keyasint"` // by which receivers know the event
	Type   string   `cbor:"2,keyasint"` // "transfer.completed"
	Body   string   `cbor:"3,keyasint"` // encrypted under the key of whom it is for
	Copies int64    `cbor:"4,keyasint,omitempty"`
}

// Delivery is a letter on its way to a subscription.
type Delivery struct {
	ID           store.ID   `cbor:"1,keyasint"`
	Tenant       string     `cbor:"2,keyasint"`
	Subscription store.ID   `cbor:"3,keyasint"`
	Letter       store.ID   `cbor:"4,keyasint"`
	Type         string     `cbor:"5,keyasint"`
	Status       Status     `cbor:"6,keyasint"`
	Attempts     int64      `cbor:"7,keyasint,omitempty"`
	LastError    string     `cbor:"8,keyasint,omitempty"` // in words that the owner may read
	NextAt       store.Time `cbor:"9,keyasint,omitempty"` // the next attempt, while it waits
	DeliveredAt  store.Time `cbor:"10,keyasint,omitempty"`
	CreatedAt    store.Time `cbor:"11,keyasint"`
	// Deliveries with one Order arrive by their Place: NextAt is 0 while an earlier one waits.
	Order store.ID `cbor:"12,keyasint,omitempty"`
	Place uint64   `cbor:"13,keyasint,omitempty"`
}

type standing = store.Pair[store.Pair[store.Text, store.Text], store.Newest]

var (
	letters    = store.NewTable("outbox.letters", func(l *Letter) store.ID { return l.ID })
	deliveries = store.NewTable("outbox.deliveries", func(d *Delivery) store.ID { return d.ID })
	// due is the queue of each subscription. Others' never has to be walked through.
	due = store.AddIndex(deliveries, "due", func(d *Delivery) (store.Pair[store.ID, store.Time], bool) {
		return store.PairOf(d.Subscription, d.NextAt), d.Status.waits() && d.NextAt != 0
	})
	bySubscription = store.AddIndex(deliveries, "subscription", func(d *Delivery) (store.Pair[store.ID, store.Newest], bool) {
		return store.PairOf(d.Subscription, store.Newest(d.CreatedAt)), true
	})
	byStatus = store.AddIndex(deliveries, "status", func(d *Delivery) (standing, bool) {
		return store.PairOf(store.PairOf(store.Text(d.Tenant), store.Text(d.Status)), store.Newest(d.CreatedAt)), true
	})
	counts = store.NewTable("outbox.counts", func(c *Counts) store.Text { return store.Text(c.Tenant) })
)

// Counts are what a tenant has here.
type Counts struct {
	Tenant        string `cbor:"1,keyasint"`
	Subscriptions int64  `cbor:"2,keyasint,omitempty"` // that hear of events
	Waiting       int64  `cbor:"3,keyasint,omitempty"` // deliveries
	Dead          int64  `cbor:"4,keyasint,omitempty"` // deliveries
	Refused       int64  `cbor:"5,keyasint,omitempty"` // deliveries that were never queued, see MaxWaiting
	Endpoints     int64  `cbor:"6,keyasint,omitempty"` // among the subscriptions
}

// CountsOf returns the counts of a tenant.
func CountsOf(r store.Reader, tenant string) Counts {
	c, _ := counts.Get(r, store.Text(tenant))
	c.Tenant = tenant
	return c
}

// AllCounts visits the counts of all tenants.
func AllCounts(r store.Reader) iter.Seq2[store.Cursor, Counts] {
	return counts.Scan(r, store.All{}, nil)
}

func tally(ctx *fsm.Context, tenant string, change func(*Counts)) {
	c := CountsOf(ctx, tenant)
	change(&c)
	counts.Put(ctx, c)
}

func (c *Counts) add(s Status, n int64) {
	switch {
	case s.waits():
		c.Waiting += n
	case s == Dead:
		c.Dead += n
	}
}

// put stores a delivery and counts it by its state.
func put(ctx *fsm.Context, d Delivery) {
	before, _ := deliveries.Get(ctx, d.ID)
	deliveries.Put(ctx, d)
	recount(ctx, &d, before.Status, d.Status)
	countDay(ctx, &d, before.Status, d.Status)
}

// GetDelivery returns a delivery of a tenant.
func GetDelivery(r store.Reader, tenant string, id store.ID) (Delivery, bool) {
	d, ok := deliveries.Get(r, id)
	return d, ok && d.Tenant == tenant
}

// LetterOf returns what a delivery brings.
func LetterOf(r store.Reader, d Delivery) Letter {
	l, _ := letters.Get(r, d.Letter)
	return l
}

// Deliveries visits those of a subscription, newest first.
func Deliveries(r store.Reader, subscription store.ID, after store.Cursor) iter.Seq2[store.Cursor, Delivery] {
	return bySubscription.Scan(r, subscription, after)
}

// DeliveriesIn visits those of a tenant in a state, newest first.
func DeliveriesIn(r store.Reader, tenant string, s Status, after store.Cursor) iter.Seq2[store.Cursor, Delivery] {
	return byStatus.Scan(r, store.PairOf(store.Text(tenant), store.Text(s)), after)
}

// LatestDeliveries is a page of those of a tenant in any state, newest first.
func LatestDeliveries(r store.Reader, tenant string, after store.Cursor, limit int) (page []Delivery, next store.Cursor) {
	type place struct {
		cursor store.Cursor // alike in all states: time, then id
		row    Delivery
	}
	var places []place
	for _, state := range []Status{Pending, Retrying, Delivered, Dead} {
		count := 0
		for cursor, d := range DeliveriesIn(r, tenant, state, after) {
			places = append(places, place{slices.Clone(cursor), d})
			if count++; count > limit {
				break
			}
		}
	}
	slices.SortFunc(places, func(a, b place) int { return bytes.Compare(a.cursor, b.cursor) })
	for i, p := range places {
		if i == limit {
			return page, places[i-1].cursor
		}
		page = append(page, p.row)
	}
	return page, nil
}

// Queues visits the subscriptions for which something waits, the next due first.
func Queues(r store.Reader) iter.Seq2[store.Cursor, Subscription] {
	return queues.Scan(r, store.All{}, nil)
}

// Due visits what waits for a subscription, the next due first.
func Due(r store.Reader, subscription store.ID) iter.Seq2[store.Cursor, Delivery] {
	return due.Scan(r, subscription, nil)
}

// enqueue puts a delivery at the end of its queue, and of its line if a names an order.
func enqueue(ctx *fsm.Context, s *Subscription, l *Letter, a Archived) Delivery {
	d := Delivery{
		ID: ctx.NewID("whd"), Tenant: s.Tenant, Subscription: s.ID, Letter: l.ID, Type: l.Type,
		Status: Pending, NextAt: ctx.Now, CreatedAt: ctx.Now, Order: a.Order, Place: a.Number,
	}
	_, behind := firstInLine(ctx, &d)
	if behind {
		d.NextAt = 0
	}
	put(ctx, d)
	if next := max(d.NextAt, s.RestsUntil); !behind && (s.NextAt == 0 || s.NextAt > next) {
		s.NextAt = next
		subscriptions.Put(ctx, *s)
	}
	l.Copies++
	return d
}

// reschedule notes when the next delivery of a subscription is due.
func reschedule(ctx *fsm.Context, s Subscription) {
	s.NextAt = 0
	for key := range due.Keys(ctx, s.ID, nil) {
		if !s.Disabled {
			s.NextAt = max(key.Second, s.RestsUntil)
		}
		break
	}
	subscriptions.Put(ctx, s)
}
