package member

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/rbac"
	"coffer/fsm/outbox/history"
)

// FollowLinked makes a linked user of VirtuOZ a member, or records their present role. Their
// sessions end when idle, like those of all staff.
func FollowLinked(ctx *fsm.Context, u identity.User) error {
	a, known := accounts.Get(ctx, u.ID)
	if !known {
		a = account{User: u.ID, CreatedAt: u.CreatedAt, Role: rbac.RoleOf(ctx, u), Status: Active}
		a.save(ctx, history.Registered)
		if err := Registered.Fire(ctx, u.ID); err != nil {
			return err
		}
	}
	a.member(ctx).Lease().Impose(ctx, u)
	return followRole(ctx, u.ID)
}
