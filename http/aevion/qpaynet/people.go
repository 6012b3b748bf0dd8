package qpaynet

import (
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) peopleRoutes() []api.Route {
	return []api.Route{
		api.Get("/admin/users", a.users, api.Spec{
			Summary: "Search users", Auth: api.Bearer, Roles: administrators, Codes: []string{api.CodeInvalidCursor},
			Description: "A call examines at most 20,000 users, so a page may be short and still carry nextCursor. Deleted ones are shown when asked for.",
		}),
		api.Post("/admin/users/{id}/suspend", a.suspendUser, api.Spec{
			Summary: "Suspend a user", Description: "Ends all sessions; no sign-in, no money in or out, no key.", Auth: api.Bearer, Roles: administrators,
			Rejections: identity.JudgeUser.Rejects, NotFound: identity.ErrNoUser, Unknown: api.AcceptUnknown,
		}),
		api.Post("/admin/users/{id}/restore", a.restoreUser, api.Spec{
			Summary: "End a suspension", Auth: api.Bearer, Roles: administrators, Rejections: identity.JudgeUser.Rejects, NotFound: identity.ErrNoUser,
			Unknown: api.IgnoreUnknown,
		}),
	}
}

type userStatus string

const (
	userActive    userStatus = "active"
	userSuspended userStatus = "suspended"
	userDeleted   userStatus = "deleted"
)

func standingOf(u identity.User) userStatus {
	switch {
	case u.DeletedAt != 0:
		return userDeleted
	case u.SuspendedAt != 0:
		return userSuspended
	}
	return userActive
}

type usersRequest struct {
	wire.Page
	Query  string     `query:"q" mod:"trim,lower" validate:"max=200" doc:"Part of an id, e-mail or name"`
	Status userStatus `query:"status" validate:"omitempty,oneof=active suspended deleted"`
}

type userView struct {
	ID         store.ID   `json:"id"`
	Email      string     `json:"email"`
	Name       string     `json:"name"`
	Status     userStatus `json:"status"`
	VerifiedAt api.Time   `json:"emailVerifiedAt" nullable:"true"`
	Factor     bool       `json:"secondFactor"`
	KYCStatus  kyc.Status `json:"kycStatus"`
	CreatedAt  api.Time   `json:"createdAt"`
}

func (u *userView) fits(r *usersRequest) bool {
	return (r.Status == "" || u.Status == r.Status) &&
		(strings.Contains(string(u.ID), r.Query) || strings.Contains(u.Email, r.Query) || strings.Contains(strings.ToLower(u.Name), r.Query))
}

type usersResponse struct {
	Items []userView `json:"items"`
	Next  api.Cursor `json:"nextCursor,omitzero"`
}

func (a *Area) users(c *api.Call, in usersRequest) (usersResponse, error) {
	out, visit := usersResponse{Items: []userView{}}, identity.Users
	if in.Status == userDeleted {
		visit = identity.FormerUsers
	}
	err := c.Read(func(v *store.View) error {
		var last store.Cursor
		people, searched := a.Personal.In(v), 0
		for cursor, u := range visit(v, c.Actor().Tenant, in.After()) {
			if len(out.Items) == in.Limit || searched == maxSearched {
				out.Next = api.Cursor(last)
				break
			}
			searched++
			last = append(last[:0], cursor...)
			factor, _ := identity.FactorOf(v, u.ID)
			view := userView{
				ID: u.ID, Email: people.Text(u.Address), Name: people.Text(u.Name), Status: standingOf(u), VerifiedAt: api.Time(u.VerifiedAt),
				Factor: factor.Since != 0, KYCStatus: kyc.StatusOf(v, u.Tenant, u.ID), CreatedAt: api.Time(u.CreatedAt),
			}
			if view.fits(&in) {
				out.Items = append(out.Items, view)
			}
		}
		c.Examined(searched)
		return nil
	})
	return out, err
}

type judgeRequest struct {
	ID     store.ID `path:"id" validate:"id"`
	Reason string   `json:"reason" mod:"trim" validate:"required,min=5,max=500"`
}

type judgeResponse struct {
	OK     bool       `json:"ok"`
	Status userStatus `json:"status"`
}

func (a *Area) suspendUser(c *api.Call, in judgeRequest) (judgeResponse, error) {
	return a.judge(c, in, true)
}
func (a *Area) restoreUser(c *api.Call, in judgeRequest) (judgeResponse, error) {
	return a.judge(c, in, false)
}

// judge encrypts the reason under the key of the user, whom it is about.
func (a *Area) judge(c *api.Call, in judgeRequest, suspend bool) (judgeResponse, error) {
	key, err := a.Personal.Of(c, in.ID)
	if err != nil {
		return judgeResponse{}, err
	}
	done, err := identity.JudgeUser.Submit(c, a.Proposer, identity.Verdict{User: in.ID, Suspend: suspend, Reason: key.Seal(in.Reason)})
	return judgeResponse{true, standingOf(done.User)}, err
}
