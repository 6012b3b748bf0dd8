package clearing

import (
	"coffer/fsm"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// expiredAtOnce bounds one Expire, behind which authorizations wait.
const expiredAtOnce = 64

// NextExpiry is when Expire has something to do; false for never.
func NextExpiry(r store.Reader) (store.Time, bool) {
	for _, t := range account.Due(r) {
		return t.DueAt, true
	}
	return 0, false
}

// Expire releases holds whose time is over, and lets the partner's default decide what a failed
// node has left open. The leader submits it.
var Expire = fsm.Command[fsm.Nothing, fsm.Nothing]{
	Name: "clearing.expire/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Expiry of authorizations"},
}

func expire(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	next, _ := store.Collect(account.Due(ctx), expiredAtOnce)
	for _, t := range next {
		if t.DueAt > ctx.Now {
			break
		}
		if withCard(ctx, t).lapse(ctx) != nil {
			// Only a withdrawal posts here. One that the books cannot take must not stop all behind it.
			ctx.Undo()
			return fsm.Nothing{}, withCard(ctx, t).settle(ctx, ByTimeout, false)
		}
	}
	return fsm.Nothing{}, nil
}

// lapse ends what is due. The open part stays known, for a late clearing without an amount.
func (p *payment) lapse(ctx *fsm.Context) error {
	if p.stage() == Deciding {
		return p.settle(ctx, ByTimeout, p.Card.ApproveOnTimeout)
	}
	open := p.Card.Open
	p.publish(ctx, ReversedEvent, Step{p.original(open), open.Billed, p.Held - open.Billed})
	return p.end(ctx, lapsed)
}
