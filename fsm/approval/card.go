package approval

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// CardVersion is the state-machine version since which a wish is bound to its effects. An older wish ends under the old rules.
const CardVersion = 5

// card is what a waiting wish would have done when it was made. It has a table of its own, because queues scan wishes.
type card struct {
	Wish    store.ID    `cbor:"1,keyasint"`
	Effects fsm.Effects `cbor:"2,keyasint"`
	Known   []string    `cbor:"3,keyasint,omitempty"` // see Review
}

var cards = store.NewTable("approval.cards", func(c *card) store.ID { return c.Wish }).Since(CardVersion)

// ErrStale refuses the approval of a wish that would no longer do what its card says. The wish goes on waiting, so that
// people can see what has changed, until it is renewed or ends in any other way.
var ErrStale = fsm.Reject(fsm.Conflict, "approval_stale")

// EffectsOf returns what a waiting wish is bound to. There is nothing for one from before CardVersion.
func EffectsOf(r store.Reader, wish store.ID) (fsm.Effects, bool) {
	c, found := cards.Get(r, wish)
	return c.Effects, found
}

// try returns what the wish would do if somebody approved it now. It undoes all that the command has written.
func (w *Wish) try(ctx *fsm.Context) (fsm.Effects, error) {
	return ctx.Trial(func() error {
		ctx.Actor = fsm.Actor{ID: fsm.AnyApprover, From: fsm.AnyApprover}
		_, err := ctx.Perform(w.asker(), w.Act.Command, w.Act.Payload)
		return err
	})
}

// begin stores a new wish with its card.
func (w *Wish) begin(ctx *fsm.Context, effects fsm.Effects, knownTwins ...string) {
	wishes.Put(ctx, *w)
	ctx.AnnounceRequest()
	if ctx.Version >= CardVersion {
		cards.Put(ctx, card{Wish: w.ID, Effects: effects, Known: knownTwins})
		ledger.Watch(ctx, w.ID, effects.Postings, effects.Evidence())
	}
}

// end stores a wish that waits no more, and forgets its card.
func (w *Wish) end(ctx *fsm.Context) {
	wishes.Put(ctx, *w)
	if effects, found := EffectsOf(ctx, w.ID); found {
		cards.Delete(ctx, w.ID)
		ledger.Unwatch(ctx, w.ID, effects.Postings)
	}
}

// Binds reports whether a stale wish is refused. Only the console asks for staff without a request of an API, and no
// program depends on what it allows.
func (w *Wish) Binds(r store.Reader) bool {
	isOfConsole := len(w.Act.Roles) > 0 && w.Act.Request == ""
	return isOfConsole || settings.ApprovalsBind.On(r)
}

// CarryOut does the act of a waiting wish. It returns ErrStale if that has done anything but what the card says, and the
// caller must then refuse its command.
func (w *Wish) CarryOut(ctx *fsm.Context, act func() error) (err error) {
	review, hasCard := w.beginReview(ctx)
	if !hasCard {
		return act()
	}
	binds := w.Binds(ctx) // The act may lower the guard level.
	ctx.Evidence = review.Asked.Evidence()
	review.Now, err = ctx.EffectsOf(act)
	if err == nil && binds && review.IsStale() {
		return ErrStale
	}
	return err
}

// Review compares a waiting wish with the present state.
type Review struct {
	Asked   fsm.Effects // of its card, or Now if it has none
	Now     fsm.Effects
	Twins   []string // see ledger.Twins
	Known   []string // the twins that have made its forerunners stale
	Refusal error    // of the act now, which then has no effects
}

// IsStale reports whether the act would go through, but not as it was asked for.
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

// Review tries the wish in a view. The wish need not be stored, so this also previews a request.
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

// isStale reports whether the wish has a card that no longer fits the effects of a trial.
func (w *Wish) isStale(r store.Reader, now fsm.Effects) bool {
	review, hasCard := w.beginReview(r)
	review.Now = now
	return hasCard && review.IsStale()
}
