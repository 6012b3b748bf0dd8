package outbox

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// MaxWaiting is how many deliveries may wait for one subscription before it hears of no
// more events. What its owner sends again or as a test is always queued. A stopped subscription has no limit, and
// what it has collected does not count afterwards.
const MaxWaiting = 10_000

// tooMany is what the owner reads while a subscription is full.
const tooMany = "too many deliveries wait"

// backlog counts what waits for a subscription. It is there while something does.
type backlog struct {
	Subscription store.ID `cbor:"1,keyasint"`
	Waiting      int64    `cbor:"2,keyasint"`
	// Spared is how many do not count against MaxWaiting: those that waited while the subscription was stopped. It falls when
	// fewer than that wait.
	Spared int64 `cbor:"3,keyasint,omitempty" since:"7"`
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
	b, _ := backlogs.Get(ctx, d.Subscription)
	b.Subscription = d.Subscription
	if from.waits() {
		b.Waiting--
	} else {
		b.Waiting++
	}
	b.Spared = min(b.Spared, b.Waiting)
	if b.Waiting == 0 {
		backlogs.Delete(ctx, b.Subscription)
		return
	}
	backlogs.Put(ctx, b)
}

// makeRoom reports whether one more delivery may wait for a subscription. If that is stopped, it spares all that wait.
func makeRoom(ctx *fsm.Context, s *Subscription) bool {
	b, _ := backlogs.Get(ctx, s.ID)
	if b.Waiting > b.Spared && s.Stopped(ctx, ctx.Now) {
		b.Spared = b.Waiting
		backlogs.Put(ctx, b)
	}
	return b.Waiting-b.Spared < MaxWaiting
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
