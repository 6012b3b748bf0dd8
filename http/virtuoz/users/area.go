// Package users lets staff find accounts and act on them (contract, section 13).
package users

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
)

type area struct{ api.Services }

// New makes the area.
func New(s api.Services) []api.Area {
	a := &area{s}
	return []api.Area{wire.Area("users", "Users", nil,
		api.Get("/admin/users", a.list, api.Spec{
			Summary: "Search accounts", Permission: rbac.ReadUsers,
			Description: "Addresses and names are encrypted, so one call looks at 5,000 accounts at most: a page may be short or empty and still have a " +
				"next_cursor. A whole e-mail address is found at once.",
		}),
		api.Get("/admin/users/{user_id}", a.get, api.Spec{
			Summary: "One account with its balances", Permission: rbac.ReadUsers, Rejections: fsm.Rejections{identity.ErrNoUser}, NotFound: identity.ErrNoUser,
		}),
		api.Post("/admin/users/{user_id}/role", a.setRole, api.Spec{
			Summary: "Assign a role", Permission: rbac.ManageUsers, Rejections: member.Appoint.Rejects, NotFound: identity.ErrNoUser,
			Description: "A staff role waits until another administrator, if there is one, has sent the same call. Then the user's sessions end.",
		}),
		api.Post("/admin/users/{user_id}/status", a.setStatus, api.Spec{
			Summary: "Suspend, reactivate, close or erase an account", Permission: rbac.SetStatus, Rejections: member.ChangeStatus.Rejects, NotFound: identity.ErrNoUser,
			Description: "The user's sessions end. Staff accounts, closing and erasing are for administrators.",
		}),
		api.Post("/admin/users/{user_id}/mfa-reset", a.resetFactor, api.Spec{
			Summary: "Remove a lost second factor", Permission: rbac.ResetMFA, Rejections: member.RemoveFactor.Rejects, NotFound: identity.ErrNoUser,
			Description: "The user's sessions end, and no money leaves the account for 24 hours. Staff accounts are for administrators.",
		}),
	)}
}
