package outbox

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// MaxWaiting is how many deliveries may wait for one subscription before it hears of no
// more events. What its owner sends again or as a test is always queued.
const MaxWaiting = 10_000

// tooMany is what the owner reads while a subscription is full.
const tooMany = "too many deliveries wait"

// backlog counts what waits for a subscription. It is there while something does.
type backlog struct {
	Subscription store.ID `cbor:"1,keyasint"`
	Waiting      int64    `cbor:"2,keyasint"`
}

var backlogs = store.NewTable("outbox.backlogs", func(b *backlog) store.ID { return b.Subscription })

// Backlog is how many deliveries wait for a subscription.
func Backlog(r store.Reader, subscription store.ID) int64 {
	b, _ := backlogs.Get(r, subscription)
	return b.Waiting
}

// recount notes that a delivery has gone from one state to another; "" is none.
func recount(ctx *fsm.Context, d *Delivery, from, to Status) {
	tally(ctx, d.Tenant, func(c *Counts) { c.add(from, -1); c.add(to, 1) })
	if from.waits() == to.waits() {
		return
	}
	b := backlog{Subscription: d.Subscription, Waiting: Backlog(ctx, d.Subscription) + 1}
	if from.waits() {
		b.Waiting -= 2
	}
	if b.Waiting == 0 {
		backlogs.Delete(ctx, b.Subscription)
		return
	}
	backlogs.Put(ctx, b)
}

// refuse notes that a subscription had no room for a delivery. Its newest one says so.
func refuse(ctx *fsm.Context, s *Subscription) {
	tally(ctx, s.Tenant, func(c *Counts) { c.Refused++ })
	raiseLost(ctx, s.Tenant, "the subscription "+string(s.ID)+" has missed events, because its queue was full")
	var newest Delivery
	for _, newest = range Deliveries(ctx, s.ID, nil) {
		break
	}
	if newest.Status != Delivered && newest.LastError != tooMany {
		newest.LastError = tooMany
		deliveries.Put(ctx, newest)
	}
}

func backlogsRight(v *store.View) error {
	right := map[store.ID]int64{}
	for _, d := range deliveries.Scan(v, store.All{}, nil) {
		if d.Status.waits() {
			right[d.Subscription]++
		}
	}
	for _, b := range backlogs.Scan(v, store.All{}, nil) {
		if right[b.Subscription] != b.Waiting || b.Waiting == 0 {
			return fmt.Errorf("%d webhook deliveries are queued for %s, but the stored count is %d", right[b.Subscription], b.Subscription, b.Waiting)
		}
		delete(right, b.Subscription)
	}
	if len(right) > 0 {
		return fmt.Errorf("the queued deliveries of %d webhook subscriptions have no stored count", len(right))
	}
	return nil
}
