package approval

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// cardVersion is the state-machine version from which an approval request (a Wish) is stored with a card, and so is bound
// to the effects that it had when it was made. An older request has no card, and is decided without that comparison.
const cardVersion = 5

// card records what a pending request would have done if it had been approved at the moment it was made. Cards have a table
// of their own, so that listing the requests of a queue does not have to read them.
type card struct {
	Wish    store.ID    `cbor:"1,keyasint"`
	Effects fsm.Effects `cbor:"2,keyasint"`
	Known   []string    `cbor:"3,keyasint,omitempty"` // see Review
}

var cards = store.NewTable("approval.cards", func(c *card) store.ID { return c.Wish }).Since(cardVersion)

// ErrStale refuses the approval of a request that would no longer have the effects on its card. The request stays pending,
// so that people can see what has changed, until it is renewed or ends in another way.
var ErrStale = fsm.Reject(fsm.Conflict, "approval_stale")

// EffectsOf returns the effects on the card of a pending request. It returns false for a request that has ended or was made
// before cardVersion.
func EffectsOf(r store.Reader, wish store.ID) (fsm.Effects, bool) {
	c, found := cards.Get(r, wish)
	return c.Effects, found
}

// try runs the request's command as if somebody approved it now, and returns its effects. All its writes are undone.
func (w *Wish) try(ctx *fsm.Context) (fsm.Effects, error) {
	return ctx.Trial(func() error {
		ctx.Actor = fsm.Actor{ID: fsm.AnyApprover, From: fsm.AnyApprover}
		_, err := ctx.Perform(w.asker(), w.Act.Command, w.Act.Payload)
		return err
	})
}

// begin stores a new request with its card, and has the ledger watch for postings that duplicate those of the request.
func (w *Wish) begin(ctx *fsm.Context, effects fsm.Effects, knownTwins ...string) {
	wishes.Put(ctx, *w)
	ctx.AnnounceRequest()
	if !LegacyLacksCards(ctx) {
		cards.Put(ctx, card{Wish: w.ID, Effects: effects, Known: knownTwins})
		ledger.Watch(ctx, w.ID, effects.Postings, effects.Evidence())
	}
}

// end stores a request that is no longer pending, deletes its card, and stops the watch for duplicate postings.
func (w *Wish) end(ctx *fsm.Context) {
	wishes.Put(ctx, *w)
	if effects, found := EffectsOf(ctx, w.ID); found {
		cards.Delete(ctx, w.ID)
		ledger.Unwatch(ctx, w.ID, effects.Postings)
	}
}

// Binds reports whether the approval of this request is refused once the request is stale. From version 7 on it always is.
func (w *Wish) Binds(r store.Reader) bool { return !w.legacyIsApprovedWhenStale(r) }

// CarryOut calls act, which performs the action of a pending request. If the request Binds and has turned out to be stale,
// CarryOut returns ErrStale. The caller must then reject its command, so that the writes of act are undone.
func (w *Wish) CarryOut(ctx *fsm.Context, act func() error) (err error) {
	review, hasCard := w.beginReview(ctx)
	if !hasCard {
		return act()
	}
	binds := w.Binds(ctx) // This is read first, because the action of an older log may change the answer.
	ctx.Evidence = review.Asked.Evidence()
	review.Now, err = ctx.EffectsOf(act)
	if err == nil && binds && review.IsStale() {
		return ErrStale
	}
	return err
}

// Review compares the effects that a pending request had when it was made with those that it would have now.
type Review struct {
	Asked   fsm.Effects // the effects on the card, or the same as Now if there is no card
	Now     fsm.Effects
	Twins   []string // transactions that have since made one of the same postings, see ledger.Twins
	Known   []string // the twins that had made earlier requests stale, of which this one is a renewal
	Refusal error    // the error with which the action would fail now; it then has no effects
}

// IsStale reports whether the action would succeed, but with other effects than were requested, or after another
// transaction has made one of the same postings.
func (r *Review) IsStale() bool {
	return r.Refusal == nil && (len(r.Twins) > 0 || !r.Asked.Equal(&r.Now))
}

func (w *Wish) beginReview(r store.Reader) (review Review, hasCard bool) {
	c, hasCard := cards.Get(r, w.ID)
	review.Asked = c.Effects
	review.Known = c.Known
	review.Twins = ledger.Twins(r, w.ID, review.Asked.Postings)
	return review, hasCard
}

// Review runs the request's command on a view without changing the state, and returns the comparison with its card. The
// request need not be stored, so Review can also preview a request before it is made.
func (w *Wish) Review(v *store.View, at store.Time, preview fsm.Previewer) Review {
	review, hasCard := w.beginReview(v)
	review.Refusal = preview(v, at, func(ctx *fsm.Context) (err error) {
		review.Now, err = w.try(ctx)
		return err
	})
	if !hasCard {
		review.Asked = review.Now
	}
	return review
}

// isStale reports whether the request has a card, and is stale given the effects that a trial run has now.
func (w *Wish) isStale(r store.Reader, now fsm.Effects) bool {
	review, hasCard := w.beginReview(r)
	review.Now = now
	return hasCard && review.IsStale()
}
