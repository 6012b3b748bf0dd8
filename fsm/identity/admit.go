package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Claim is what the roles of an actor say about one act. Each API has its own table of roles,
// and fills a Claim from it.
type Claim struct {
	Privileged bool // the actor has a role for which a password alone is too little
	Granted    bool // one of the actor's roles allows the act
}

// Admit is the check of role and second factor for the routes, commands and console pages of
// all APIs. It answers ErrWeakSession or ErrForbidden. The caller has checked that the session
// or key holds. A command in which staff pass this check goes into the audit log.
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

// noteStaff marks a command as an act of staff if the person who has sent it holds a role.
// The owners of MyPayVerse's customers are privileged without one, and are no staff.
func noteStaff(r store.Reader, who fsm.Actor) {
	ctx, inCommand := r.(*fsm.Context)
	if !inCommand || ctx.Approver != "" || who.ID != ctx.Actor.ID {
		return
	}
	u, _ := Get(ctx, who.Tenant, store.ID(who.ID))
	ctx.ActsAsStaff(RolesOf(ctx, u))
}

// Provider is the id under which the identity provider stands in the audit log, as an fsm.Service.
const Provider = "identity-provider"

// recordProvider puts into the audit log that the identity provider has given or taken a role.
func recordProvider(ctx *fsm.Context, command string, u User, role string) {
	if ctx.Version < fsm.StaffAuditVersion {
		return
	}
	provider := fsm.Actor{Kind: fsm.Service, ID: Provider, Tenant: u.Tenant}
	change := RoleChange{Subject: Subject{Tenant: u.Tenant, User: u.ID}, Role: role}
	fsm.Record(ctx, fsm.AuditRecord{Actor: provider, Command: command, Input: store.Encode(&change)})
}

// Strong reports whether a session is good for a privileged role. While the settings of its tenant
// ask for a second factor, it must have been opened with the one that the user has now,
// or with one at the identity provider.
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

// RoleHolder returns a user of a tenant whose roles count: one who is neither deleted nor suspended.
func RoleHolder(r store.Reader, tenant string, id store.ID) (User, bool) {
	u, ok := Active(r, tenant, id)
	return u, ok && !u.PersonSuspended(r)
}

// PersonSuspended reports whether the user is suspended, or is a linked user whose person is suspended
// in another tenant. Before version 3 only the user's own suspension counts.
func (u *User) PersonSuspended(r store.Reader) bool {
	if u.SuspendedAt != 0 {
		return true
	}
	if u.Person() == "" || store.VersionOf(r) < 3 {
		return false
	}
	return slices.ContainsFunc(u.Person().Users(r), func(other User) bool { return other.SuspendedAt != 0 })
}
