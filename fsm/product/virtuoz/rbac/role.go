// Package rbac says who may do what at VirtuOZ, in one table of roles and permissions.
// Routes ask it before they read a body, and commands ask it again.
package rbac

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// The roles. Everybody has exactly one.
const (
	Customer   = "customer" // whoever has no other
	Support    = identity.Support
	Editor     = identity.Editor
	Compliance = identity.Compliance
	Operator   = identity.Operator
	Auditor    = identity.Auditor // reads what any staff role reads
	Admin      = identity.Admin   // does what any staff role does
)

// Roles lists them all.
var Roles = []string{Customer, Support, Editor, Compliance, Operator, Auditor, Admin}

// RoleOf is the role of a user of VirtuOZ. Of several, the last in Roles counts.
func RoleOf(r store.Reader, u identity.User) string {
	held := identity.RolesOf(r, u)
	for _, role := range slices.Backward(Roles) {
		if slices.Contains(held, role) {
			return role
		}
	}
	return Customer
}

// Role is that of an actor. It is empty for all but the active users of VirtuOZ.
func Role(r store.Reader, who fsm.Actor) string {
	if who.Kind != fsm.User || who.Tenant != identity.VirtuOZ {
		return ""
	}
	return roleByID(r, store.ID(who.ID))
}

// IsStaff tells that an actor has a role, and is no customer.
func IsStaff(r store.Reader, who fsm.Actor) bool {
	role := Role(r, who)
	return role != "" && role != Customer
}

func roleByID(r store.Reader, user store.ID) string {
	u, ok := identity.RoleHolder(r, identity.VirtuOZ, user)
	if !ok {
		return ""
	}
	return RoleOf(r, u)
}
