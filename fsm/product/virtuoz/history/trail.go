package history

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Trail is where the events of an object end. A busy object keeps it in its own row,
// which saves a row for each event.
type Trail struct {
	Last  uint64 `cbor:"1,keyasint,omitempty"` // number + 1 of the latest event
	Count uint64 `cbor:"2,keyasint,omitempty"`
}

// head keeps a trail for an object.
type head struct {
	Object store.ID `cbor:"1,keyasint"`
	Trail  Trail    `cbor:"2,keyasint"`
	Status string   `cbor:"3,keyasint,omitempty"` // of an account, for its events that name none
}

// markEvery is how many events lie between two marks, at which a long trail is entered.
const markEvery = 64

var (
	heads = store.NewTable("history.heads", func(h *head) store.ID { return h.Object }).Scattered(store.ByKey)
	marks = store.NewTable("history.marks", func(h *head) store.Pair[store.ID, store.Uint64] {
		return store.PairOf(h.Object, store.Uint64(h.Trail.Count))
	})
)

// Record writes the next event of an object whose trail is kept here. Who hears of it
// and who is mailed follows from its kind.
func Record(ctx *fsm.Context, e Event) {
	h, _ := heads.Get(ctx, e.Object)
	if e.Kind == AccountUpdated {
		h.Status = e.Status
	}
	h.Object, e.Status = e.Object, cmp.Or(e.Status, h.Status)
	h.Trail.Record(ctx, e)
	heads.Put(ctx, h)
}

// TrailOf returns a trail that is kept here; it is empty for an unknown object.
func TrailOf(r store.Reader, object store.ID) Trail {
	h, _ := heads.Get(r, object)
	return h.Trail
}

// Record writes the next event of an object that keeps its trail. The caller stores
// the object afterwards.
func (t *Trail) Record(ctx *fsm.Context, e Event) {
	t.Count++
	e.Sequence, e.Before, e.At = t.Count, t.Last, ctx.Now
	e.ActorKind, e.Actor = ctx.Actor.Kind, store.ID(ctx.Actor.ID)
	t.Last = events.Add(ctx, e) + 1
	if t.Count%markEvery == 0 {
		marks.Put(ctx, head{Object: e.Object, Trail: *t})
	}
	e.mail(ctx, t.Last-1)
}

// Page returns up to limit events behind a sequence number, oldest first. More follow
// while the last one's is below Count.
func (t Trail) Page(r store.Reader, after uint64, limit int) (page []Event) {
	if after >= t.Count {
		return nil
	}
	until := min(after+uint64(limit), t.Count)
	if marked := (until + markEvery - 1) / markEvery * markEvery; marked < t.Count {
		mark, _ := marks.Get(r, store.PairOf(At(r, t.Last-1).Object, store.Uint64(marked)))
		t = mark.Trail
	}
	for ; t.Count > after && t.Last != 0; t.Count-- {
		e := At(r, t.Last-1)
		if t.Count <= until {
			page = append(page, e)
		}
		t.Last = e.Before
	}
	slices.Reverse(page)
	return page
}
