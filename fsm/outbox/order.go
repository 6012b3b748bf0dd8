package outbox

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

type linePlace = store.Pair[store.Pair[store.ID, store.ID], store.Uint64]

func placeInLine(subscription, order store.ID, place uint64) linePlace {
	return store.PairOf(store.PairOf(subscription, order), store.Uint64(place))
}

// lines are the waiting deliveries that have to arrive in order. Only the first of
// each line is due.
var lines = store.AddIndex(deliveries, "line", func(d *Delivery) (linePlace, bool) {
	return placeInLine(d.Subscription, d.Order, d.Place), d.Order != "" && d.Status.waits()
})

// firstInLine returns the oldest delivery that waits in the line of d.
func firstInLine(r store.Reader, d *Delivery) (Delivery, bool) {
	if d.Order == "" {
		return Delivery{}, false
	}
	for _, first := range lines.Scan(r, store.PairOf(d.Subscription, d.Order), nil) {
		return first, true
	}
	return Delivery{}, false
}

// advanceLine makes the next delivery due once d is taken or given up.
func advanceLine(ctx *fsm.Context, d *Delivery) {
	if next, ok := firstInLine(ctx, d); ok && next.NextAt == 0 {
		next.NextAt = ctx.Now
		deliveries.Put(ctx, next)
	}
}

func linesMove(v *store.View) error {
	for _, d := range deliveries.Scan(v, store.All{}, nil) {
		if first, _ := firstInLine(v, &d); d.Status.waits() && d.NextAt == 0 && first.NextAt == 0 {
			return fmt.Errorf("webhook delivery %s is queued, but no delivery before it is scheduled", d.ID)
		}
	}
	return nil
}
