package outbox

import (
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// Postponed is an event that its lane has passed, because its letters need a file of the archive.
// It is kept until DispatchPostponed has queued all of them.
type Postponed struct {
	Lane Lane     `cbor:"1,keyasint,omitempty"`
	Next Position `cbor:"2,keyasint"` // the event, and how many of its chain entries are told already
}

type postponedKey = store.Pair[store.Uint64, store.Uint64]

func keyOfPostponed(lane Lane, event uint64) postponedKey {
	return store.PairOf(store.Uint64(lane), store.Uint64(event))
}

var postponed = store.NewTable("outbox.postponed", func(p *Postponed) postponedKey { return keyOfPostponed(p.Lane, p.Next.Event) }).Since(3)

// AllPostponed iterates over the postponed events behind a cursor, the oldest of each lane first.
func AllPostponed(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Postponed] {
	return postponed.Scan(r, store.All{}, after)
}

// DispatchPostponed queues the deliveries of one postponed event, whose Next must be From. The event
// stays postponed while To lies within it. Only nodes ask for it.
var DispatchPostponed = fsm.Command[Dispatch, fsm.Nothing]{
	Name: "outbox.dispatch_postponed/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrDispatched},
}

func dispatchPostponed(ctx *fsm.Context, c Dispatch) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	key := keyOfPostponed(c.Lane, c.From.Event)
	p, waits := postponed.Get(ctx, key)
	if !waits || p.Next != c.From || c.To.Compare(c.From) <= 0 {
		return fsm.Nothing{}, ErrDispatched
	}
	queueLetters(ctx, &c)
	if c.To.Event == c.From.Event {
		postponed.Put(ctx, Postponed{Lane: c.Lane, Next: c.To})
		return fsm.Nothing{}, nil
	}
	postponed.Delete(ctx, key)
	if c.Lane == Published {
		return fsm.Nothing{}, nil
	}
	var targets []Subscription
	for _, s := range Onces(ctx, c.From.Event) {
		targets = append(targets, s)
	}
	markTold(ctx, targets)
	return fsm.Nothing{}, nil
}
