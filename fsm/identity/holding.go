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
	// List names the setting that has the user's address. It is empty for a role that was granted.
	List string

	// The rest describes a grant. By is empty if the identity provider has made it, or if it is older than version 3.
	At       store.Time
	By       store.ID
	Approver store.ID
	Operator bool // By and Approver name operators, not users
}

// newGrant is a role that the actor gives now.
func newGrant(ctx *fsm.Context, user store.ID, role string) grant {
	return grant{
		User: user, Role: role, At: ctx.Now,
		By: store.ID(ctx.Actor.ID), Approver: ctx.Approver, Operator: ctx.Actor.Kind == fsm.Operator,
	}
}

// Holdings iterates over all that RolesOf reports for the users of a tenant, suspended ones too. A role
// that is both listed and granted comes twice.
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
