package identity

import (
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// Holding is one role of one user, and where it comes from.
type Holding struct {
	User store.ID
	Role string
	// List is the name of the setting that confers the role by listing the user's e-mail address. It is empty for a role
	// that was granted.
	List string

	// The remaining fields are set only for a granted role. By is empty if the identity provider made the grant, or if the
	// grant is older than version 3.
	At       store.Time
	By       store.ID
	Approver store.ID
	Operator bool // By and Approver name operators, not users
}

// newGrant returns the record of a role that the command's actor grants to a user now.
func newGrant(ctx *fsm.Context, user store.ID, role string) grant {
	return grant{
		User: user, Role: role, At: ctx.Now,
		By: store.ID(ctx.Actor.ID), Approver: ctx.Approver, Operator: ctx.Actor.Kind == fsm.Operator,
	}
}

// Holdings iterates over every role that RolesOf reports for the users of a tenant, including suspended users. A role that
// a user has both from a setting's list and from a grant is yielded twice.
func Holdings(r store.Reader, tenant string) iter.Seq[Holding] {
	return func(yield func(Holding) bool) {
		for _, h := range listedHoldings(r, tenant) {
			if !yield(h) {
				return
			}
		}
		for _, g := range grants.Scan(r, store.All{}, nil) {
			if TenantOf(r, g.User) != tenant {
				continue
			}
			if !yield(Holding{User: g.User, Role: g.Role, At: g.At, By: g.By, Approver: g.Approver, Operator: g.Operator}) {
				return
			}
		}
	}
}

func listedHoldings(r store.Reader, tenant string) (all []Holding) {
	for _, role := range roles {
		if role.tenant != tenant || role.list.Setting == nil {
			continue
		}
		for _, email := range role.list.Of(r) {
			u, found := ByEmail(r, tenant, email)
			if found && role.lists(r, u) {
				all = append(all, Holding{User: u.ID, Role: role.name, List: role.list.Name})
			}
		}
	}
	return all
}
