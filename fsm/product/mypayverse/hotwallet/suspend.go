package hotwallet

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/store"
)

// askerSuspended takes the approval from the unsigned payouts that a person has asked for.
// Decide does not approve them again until the suspension has ended.
func askerSuspended(ctx *fsm.Context, s identity.Suspension) error {
	asker := askerBehind(ctx, s.User)
	if _, ours := identity.Active(ctx, identity.MyPayVerse, asker); !ours || !s.Suspended || legacyPaysForSuspended(ctx) {
		return nil
	}
	for _, t := range rows(queue.Scan(ctx, store.All{}, nil)) {
		if t.Kind != Withdraw || t.Request.By != asker || legacyBlockedKeepApproval(ctx) && screening.IsBlocked(ctx, t.ID) {
			continue
		}
		_, err := changeOne(ctx, t.ID, func(b *books, t Transaction) (Transaction, error) {
			t.Remark = cmp.Or(t.Remark, "The person who asked for it was suspended")
			b.askAgain(&t)
			return t, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// askerBehind is the user of MyPayVerse whom the suspension of a user stops. An administrator of another
// API suspends only the linked user there, while an operator suspends each of the person's users in turn.
func askerBehind(ctx *fsm.Context, suspended store.ID) store.ID {
	u, _ := identity.Get(ctx, identity.TenantOf(ctx, suspended), suspended)
	if legacyIgnoresLinkedUsers(ctx) || u.Person() == "" || ctx.Actor.Kind == fsm.Operator {
		return suspended
	}
	return u.Person().In(identity.MyPayVerse)
}

// stopped reports whether the person who has asked for a payout is suspended.
func (t Transaction) stopped(ctx *fsm.Context) bool {
	u, _ := identity.Active(ctx, identity.MyPayVerse, t.Request.By)
	return u.PersonSuspended(ctx) && !legacyPaysForSuspended(ctx)
}
