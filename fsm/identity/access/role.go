package access

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Role is what a person or a key is in one customer.
type Role string

// The roles. Only people are owners.
const (
	Viewer   Role = "viewer"
	Payer    Role = "payer"
	Approver Role = "approver"
	Owner    Role = "owner"
)

// Right is something that roles allow.
type Right uint8

// The rights.
const (
	Read   Right = 1 << iota
	Pay          // provision wallets, request and cancel payouts
	Decide       // approve and reject payouts
	Own          // settings, access, sweeps
)

var rights = map[Role]Right{Viewer: Read, Payer: Read | Pay, Approver: Read | Decide, Owner: Read | Pay | Decide | Own}

// May tells that the role has a right.
func (r Role) May(right Right) bool { return rights[r]&right != 0 }

// ErrNoCustomer answers an unknown customer, and one in which the caller has no role.
var ErrNoCustomer = fsm.Reject(fsm.NotFound, "customer_not_found")

// Refusals are those of Require.
var Refusals = fsm.Rejections{ErrNoCustomer, identity.ErrForbidden}

// Require refuses who lacks a right in a customer. Their session or key was checked before.
func Require(r store.Reader, who fsm.Actor, customer store.ID, right Right) error {
	switch role := RoleOf(r, who, customer); {
	case role == "":
		return ErrNoCustomer
	case !role.May(right):
		return identity.ErrForbidden
	}
	return nil
}

// RoleOf is somebody's role in a customer, empty for none. Administrators are owners of all.
func RoleOf(r store.Reader, who fsm.Actor, customer store.ID) Role {
	if !IsID(string(customer)) {
		return ""
	}
	if _, known := identity.Partner(r, identity.MyPayVerse, customer); known && IsAdmin(r, who) {
		return Owner
	}
	if _, ok := person(r, who); !ok && who.Kind != fsm.Key {
		return ""
	}
	g, _ := grants.Get(r, store.PairOf(store.ID(who.ID), customer))
	return g.Role
}

// IsAdmin tells that somebody is an administrator of the platform.
func IsAdmin(r store.Reader, who fsm.Actor) bool {
	u, ok := person(r, who)
	return ok && slices.Contains(identity.RolesOf(r, u), identity.Admin)
}

func person(r store.Reader, who fsm.Actor) (identity.User, bool) {
	if who.Kind != fsm.User {
		return identity.User{}, false
	}
	u, ok := identity.Active(r, identity.MyPayVerse, store.ID(who.ID))
	return u, ok && u.SuspendedAt == 0
}
