package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Claim says what an actor's roles mean for one action. Each API has its own table of roles, and fills a Claim from it.
type Claim struct {
	Privileged bool // the actor has a role that may require a second factor, see Strong
	Granted    bool // one of the actor's roles allows the action
}

// Admit checks the role and the second factor for the routes, commands and console pages of all APIs. It returns
// ErrWeakSession if a privileged actor's session lacks a required second factor, and ErrForbidden if no role allows the
// action. The caller must already have checked that the session or API key is valid. When a member of staff passes this
// check within a command, the command is recorded in the audit log.
func Admit(r store.Reader, who fsm.Actor, c Claim) error {
	switch {
	case c.Privileged && !Strong(r, who):
		return ErrWeakSession
	case !c.Granted:
		return ErrForbidden
	}
	if c.Privileged {
		noteStaff(r, who)
	}
	return nil
}

// noteStaff marks the running command as an action of staff, for the audit log, if its sender holds a role. The owners of
// MyPayVerse's customers are privileged without holding a role, so they do not count as staff.
func noteStaff(r store.Reader, who fsm.Actor) {
	ctx, inCommand := r.(*fsm.Context)
	if !inCommand || ctx.Approver != "" || who.ID != ctx.Actor.ID {
		return
	}
	u, _ := Get(ctx, who.Tenant, store.ID(who.ID))
	ctx.ActsAsStaff(RolesOf(ctx, u))
}

// Provider is the actor id of the identity provider in the audit log. The kind of that actor is fsm.Service.
const Provider = "identity-provider"

// recordProvider records in the audit log that the identity provider has granted or revoked a role.
func recordProvider(ctx *fsm.Context, command string, u User, role string) {
	if fsm.LegacyAuditsOnlyOperators(ctx) {
		return
	}
	provider := fsm.Actor{Kind: fsm.Service, ID: Provider, Tenant: u.Tenant}
	change := RoleChange{Subject: Subject{Tenant: u.Tenant, User: u.ID}, Role: role}
	fsm.Record(ctx, fsm.AuditRecord{Actor: provider, Command: command, Input: store.Encode(&change)})
}

// Strong reports whether the actor's session is authenticated strongly enough for a privileged role. If the tenant's
// settings require a second factor, the session must have been opened with the user's current second factor, or with one
// that the identity provider has checked. Otherwise any session is enough.
func Strong(r store.Reader, who fsm.Actor) bool {
	if !factorRequired(r, who.Tenant) {
		return true
	}
	s, _ := sessions.Get(r, store.ID(who.Session))
	return s.Factor != 0 && s.Factor == FactorBehind(r, who).Since
}

func factorRequired(r store.Reader, tenant string) bool {
	switch tenant {
	case VirtuOZ:
		return settings.StaffMFA.Of(r)
	case MyPayVerse:
		return settings.MyPayVerseMFA.Of(r)
	}
	return settings.RequireFactor.Of(r)
}

// RoleHolder returns a user of a tenant, and reports whether the user's roles are in effect. They are not if the user is
// deleted or suspended.
func RoleHolder(r store.Reader, tenant string, id store.ID) (User, bool) {
	u, ok := Active(r, tenant, id)
	return u, ok && !u.PersonSuspended(r)
}

// PersonSuspended reports whether the user is suspended. A linked user (see Person) also counts as suspended if the same
// person's user in another tenant is.
func (u *User) PersonSuspended(r store.Reader) bool {
	if u.SuspendedAt != 0 {
		return true
	}
	if u.Person() == "" || legacySuspendsInOneTenant(r) {
		return false
	}
	return slices.ContainsFunc(u.Person().Users(r), func(other User) bool { return other.SuspendedAt != 0 })
}
