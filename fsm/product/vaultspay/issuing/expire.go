package issuing

import (
	"coffer/fsm"
	"coffer/store"
)

const (
	renewalLead = 30 * store.Day // before the expiry
	dueAtOnce   = 128            // bounds one command; many cards expire at the same instant
)

var cardsDue = store.AddIndex(cards, "due", func(c *Card) (store.Time, bool) { return c.Times.Due, c.Times.Due != 0 })

// NextDue is when AttendDue has something to do; false for never.
func NextDue(r store.Reader) (next store.Time, some bool) {
	for at := range cardsDue.Keys(r, store.All{}, nil) {
		next, some = at, true
		break
	}
	for at := range linksDue.Keys(r, store.All{}, nil) {
		if !some || at < next {
			return at, true
		}
		break
	}
	return next, some
}

// AttendDue renews or expires some cards whose time has come, and removes old links.
// Only nodes ask for it.
var AttendDue = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "issuing.attend_due/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func attendDue(ctx *fsm.Context, _ fsm.Nothing) (done fsm.Nothing, err error) {
	if ctx.Actor.Kind != fsm.Node {
		return done, fsm.ErrNotPermitted
	}
	old, _ := store.Collect(linksDue.Scan(ctx, store.All{}, nil), dueAtOnce)
	for _, l := range old {
		if l.ExpiresAt <= ctx.Now {
			links.Delete(ctx, l.ID)
		}
	}
	due, _ := store.Collect(cardsDue.Scan(ctx, store.All{}, nil), dueAtOnce)
	for i := 0; i < len(due) && due[i].Times.Due <= ctx.Now && err == nil; i++ {
		err = attend(ctx, due[i].Tenant, due[i].Number)
	}
	return done, err
}

// attend renews only an active card, since a successor must not undo a freeze or a
// block. It looks at the others again each day.
func attend(ctx *fsm.Context, tenant string, number uint64) error {
	c, err := load(ctx, tenant, number)
	if err != nil || c.Status.Ended() {
		return err
	}
	c.Times.Due = c.Expiry.End()
	switch {
	case !c.Terms(ctx).Renews || c.Successor != 0:
	case c.Status != Active || c.takesRenewal(ctx) != nil:
		c.Times.Due = min(c.Times.Due, ctx.Now.Add(store.Day))
	default:
		if next := c.reissue(ctx); next.Activated() {
			return next.closeEarlier(ctx)
		}
	}
	cards.Put(ctx, c)
	return nil
}

// expire ends a card whose month is over. One that was renewed is closed.
func (c *Card) expire(ctx *fsm.Context) error {
	switch {
	case c.Status.Ended() || !c.Expired(ctx.Now):
		return nil
	case c.Successor != 0:
		return closing.apply(ctx, c, reasonRenewed)
	}
	return expiring.apply(ctx, c, "")
}
