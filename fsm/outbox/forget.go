package outbox

import (
	"coffer/fsm"
	"coffer/store"
)

// kept is how long a delivery that was taken, an attempt and an archived letter stay listed.
const kept = 30 * store.Day

// forgottenAtOnce bounds one ForgetDeliveries.
const forgottenAtOnce = 1024

// Forgotten is how many rows were forgotten.
type Forgotten struct {
	Count int64 `cbor:"1,keyasint"`
}

// ForgetDeliveries removes some that were taken long ago, with letters that nobody
// else gets, and what is as old in the archive and the log of attempts. Only nodes ask for it.
var ForgetDeliveries = fsm.Command[fsm.Nothing, Forgotten]{
	Name: "outbox.forget/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Removal of old events"},
}

// old visits what is to be forgotten at a time.
func old(r store.Reader, now store.Time, yield func(forget func(*fsm.Context)) bool) {
	for _, c := range AllCounts(r) {
		for _, d := range DeliveriesIn(r, c.Tenant, Delivered, store.CursorBefore(store.Newest(now.Add(-kept)))) {
			if !yield(func(ctx *fsm.Context) { remove(ctx, d) }) {
				return
			}
		}
	}
	for _, a := range archive.Scan(r, store.All{}, nil) {
		if a.At.Add(kept) > now {
			break
		}
		if !yield(a.forget) {
			return
		}
	}
	for _, l := range attemptLog.Scan(r, store.All{}, nil) {
		if l.At.Add(kept) > now || !yield(l.forget) {
			return
		}
	}
}

// HasOld tells that ForgetDeliveries has something to do.
func HasOld(r store.Reader, now store.Time) (has bool) {
	old(r, now, func(func(*fsm.Context)) bool { has = true; return false })
	return has
}

func forget(ctx *fsm.Context, _ fsm.Nothing) (Forgotten, error) {
	if ctx.Actor.Kind != fsm.Node {
		return Forgotten{}, fsm.ErrNotPermitted
	}
	var over []func(*fsm.Context)
	old(ctx, ctx.Now, func(one func(*fsm.Context)) bool { over = append(over, one); return len(over) < forgottenAtOnce })
	for _, one := range over {
		one(ctx)
	}
	return Forgotten{Count: int64(len(over))}, nil
}

// remove forgets a delivery, and its letter and its target if they were for it alone.
func remove(ctx *fsm.Context, d Delivery) {
	deliveries.Delete(ctx, d.ID)
	recount(ctx, &d, d.Status, "")
	dropCopy(ctx, d.Letter)
	if s, ok := subscriptions.Get(ctx, d.Subscription); ok && s.Subject != "" {
		subscriptions.Delete(ctx, s.ID)
	}
}

// dropCopy forgets a letter with its last copy.
func dropCopy(ctx *fsm.Context, id store.ID) {
	l, _ := letters.Get(ctx, id)
	if l.Copies--; l.Copies > 0 {
		letters.Put(ctx, l)
	} else {
		letters.Delete(ctx, l.ID)
	}
}
