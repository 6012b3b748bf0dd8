package member

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
)

// FollowLinked makes a linked user of VirtuOZ a member, or records their present role. Their
// sessions end when idle, like those of all staff.
func FollowLinked(ctx *fsm.Context, u identity.User) error {
	a, known := accounts.Get(ctx, u.ID)
	if !known {
		if err := enlist(ctx, u); err != nil {
			return err
		}
		a, _ = accounts.Get(ctx, u.ID)
	}
	a.member(ctx).Lease().Impose(ctx, u)
	return followRole(ctx, u.ID)
}

// enlist makes a member of a user of VirtuOZ who has not registered by themselves. It ignores the users of other tenants.
func enlist(ctx *fsm.Context, u identity.User) error {
	if u.Tenant != identity.VirtuOZ {
		return nil
	}
	a := account{User: u.ID, CreatedAt: u.CreatedAt, Role: rbac.RoleOf(ctx, u), Status: Active}
	a.save(ctx, history.Registered)
	return Registered.Fire(ctx, u.ID)
}
