package operator

import (
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) userRoutes() []api.Route {
	return []api.Route{api.Put("/users/{userId}/status", a.setUserStatus, api.Spec{
		Summary: "Suspend, reinstate or ban a user", Auth: wire.Operator, Rejections: identity.ChangeStatus.Rejects, NotFound: identity.ErrNoUser,
		NoDryRun:    true, // it would show the user, and stand on no record
		Description: "It acts on the next call, whatever token is held. A ban is for ever. A pending user becomes active by an identity check only.",
		Unknown:     api.IgnoreUnknown,
	})}
}

type userStatusRequest struct {
	User   store.ID        `path:"userId" validate:"id"`
	Status identity.Status `json:"status" validate:"required,oneof=active suspended banned"`
	Reason string          `json:"reason" mod:"trim" validate:"required,max=500"`
}

// AcceptsUnknown lets nothing stand in the way of a suspension or a ban.
func (in *userStatusRequest) AcceptsUnknown([]string) bool {
	return in.Status == "suspended" || in.Status == "banned"
}

func (a *area) setUserStatus(c *api.Call, in userStatusRequest) (wire.Data[wire.OneUser], error) {
	var out wire.OneUser
	var key *secret.Key
	err := c.Read(func(v *store.View) (err error) {
		u, _ := identity.Get(v, identity.TenantOf(v, in.User), in.User) // shown only if the command finds it, too
		out.User = wire.UserOf(v, a.Personal.In(v), u)
		key, err = a.Personal.Find(v, in.User)
		return err
	})
	if err != nil {
		return wire.OK(out), err
	}
	u, err := identity.ChangeStatus.Submit(c, a.Proposer, identity.StatusChange{User: in.User, Status: in.Status, Reason: key.Seal(in.Reason)})
	out.User.Status, out.User.UpdatedAt = u.Status, api.Time(u.UpdatedAt)
	return wire.OK(out), err
}
