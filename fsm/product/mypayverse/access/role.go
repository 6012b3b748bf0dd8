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
var Refusals = fsm.Rejections{ErrNoCustomer, identity.ErrForbidden, identity.ErrWeakSession}

// Require refuses who lacks a right in a customer, or the second factor. Their session or key was checked before.
func Require(r store.Reader, who fsm.Actor, customer store.ID, right Right) error {
	role := RoleOf(r, who, customer)
	if role == "" {
		return ErrNoCustomer
	}
	return admit(r, who, role.May(right))
}

// Session is the permission of every route and page below a sign-in. It refuses an administrator,
// owner or approver without a second factor, whatever they ask for.
type Session struct{}

// Check answers identity.ErrWeakSession or nil.
func (Session) Check(r store.Reader, who fsm.Actor, _ store.Time) error { return admit(r, who, true) }

func admit(r store.Reader, who fsm.Actor, granted bool) error {
	return identity.Admit(r, who, identity.Claim{Privileged: privileged(r, who), Granted: granted})
}

// privileged tells that an actor is a person who decides in some customer.
func privileged(r store.Reader, who fsm.Actor) bool {
	if who.Kind != fsm.User {
		return false
	}
	for _, g := range grants.Scan(r, store.ID(who.ID), nil) {
		if g.Role.May(Decide) {
			return true
		}
	}
	return IsAdmin(r, who)
}

// RoleOf is somebody's role in a customer, empty for none. Administrators are owners of all.
func RoleOf(r store.Reader, who fsm.Actor, customer store.ID) Role {
	if !IsID(string(customer)) {
		return ""
	}
	if _, known := identity.Partner(r, identity.MyPayVerse, customer); known && IsAdmin(r, who) {
		return Owner
	}
	if _, ok := identity.RoleHolder(r, identity.MyPayVerse, store.ID(who.ID)); who.Kind != fsm.Key && (who.Kind != fsm.User || !ok) {
		return ""
	}
	g, _ := grants.Get(r, store.PairOf(store.ID(who.ID), customer))
	return g.Role
}

// IsAdmin tells that somebody is an administrator of the platform. Like RoleOf it does not look at
// the session, which Require and Session do.
func IsAdmin(r store.Reader, who fsm.Actor) bool {
	return who.Kind == fsm.User && administers(r, store.ID(who.ID))
}

func administers(r store.Reader, user store.ID) bool {
	u, ok := identity.RoleHolder(r, identity.MyPayVerse, user)
	return ok && slices.Contains(identity.RolesOf(r, u), identity.Admin)
}
