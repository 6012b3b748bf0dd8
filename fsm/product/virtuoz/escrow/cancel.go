package escrow

import (
	"coffer/fsm"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Cancel drops a contract that is not funded.
var Cancel = fsm.Command[Subject, Shown]{
	Name: "escrow.cancel/1", Rejects: rejectionsOf(rbac.UseEscrow),
	Words: fsm.Words{Title: "Cancellation of a contract"},
}

func cancel(ctx *fsm.Context, s Subject) (Shown, error) {
	c, _, err := begin(ctx, rbac.UseEscrow, s.ID, history.EscrowCancelled)
	if err != nil {
		return Shown{}, err
	}
	c.advance(ctx, history.EscrowCancelled, 0)
	return Show(ctx, c, ctx.Now), nil
}

var unfunded = store.AddIndex(contracts, "unfunded", func(c *Contract) (store.Time, bool) { return c.FundBy(), c.Status == Created })

// NextExpiry is when Expire has something to do; false for never.
func NextExpiry(r store.Reader) (store.Time, bool) {
	for at := range unfunded.Keys(r, store.All{}, nil) {
		return at, true
	}
	return 0, false
}

const expiredAtOnce = 64

// Expire cancels some contracts that were not funded in time. The leader submits it.
var Expire = fsm.Command[fsm.Nothing, fsm.Nothing]{
	Name: "escrow.expire/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Expiry of contracts"},
}

func expire(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	oldest, _ := store.Collect(unfunded.Scan(ctx, store.All{}, nil), expiredAtOnce)
	for _, c := range oldest {
		if c.FundBy() <= ctx.Now {
			c.advance(ctx, history.EscrowCancelled, 0)
		}
	}
	return fsm.Nothing{}, nil
}

// partyLeaving keeps a customer with an open contract: its money needs somewhere to go.
func partyLeaving(ctx *fsm.Context, user store.ID) error {
	for _, status := range []Status{Created, Funded, Disputed} {
		for range List(ctx, Filter{Party: user, Status: status}, nil) {
			m, _ := member.Get(ctx, user)
			return member.InState(m.Status).With(fsm.Text("reason", "has open contracts"))
		}
	}
	return nil
}
