package rbac

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Permission is one row of the table.
type Permission struct {
	Name, Doc string
	Roles     []string // who has it, auditors and administrators included
	StepUp    []string // who of them needs a fresh second factor
}

// Fresh is how long a second factor is.
const Fresh = 5 * store.Minute

// Rejections are those of any permission. Whoever has to switch a second factor on gets
// identity.ErrWeakSession.
var Rejections = fsm.Rejections{identity.ErrForbidden, identity.ErrWeakSession, identity.ErrStepUp}

// table is filled while the package's variables are initialised.
var table []*Permission

// All lists the rows of the table.
func All() []*Permission { return slices.Clone(table) }

// Grants tells that a role has the permission.
func (p *Permission) Grants(role string) bool { return slices.Contains(p.Roles, role) }

// HeldBy tells that a user is active and has the permission, in whatever session.
func (p *Permission) HeldBy(r store.Reader, user store.ID) bool { return p.Grants(roleByID(r, user)) }

// Rejections are those with which this permission can refuse.
func (p *Permission) Rejections() fsm.Rejections {
	if len(p.StepUp) > 0 {
		return Rejections
	}
	return fsm.Rejections{identity.ErrForbidden, identity.ErrWeakSession}
}

// Require is Check for the actor of a command.
func (p *Permission) Require(ctx *fsm.Context) error { return p.Check(ctx, ctx.Actor, ctx.Clock) }

// Check refuses an actor without the role, or without the second factor that it needs.
// That the session holds, the caller has made sure.
func (p *Permission) Check(r store.Reader, who fsm.Actor, now store.Time) error {
	role := Role(r, who)
	staff := role != "" && role != Customer
	if err := identity.Admit(r, who, identity.Claim{Privileged: staff, Granted: p.Grants(role)}); err != nil || !slices.Contains(p.StepUp, role) {
		return err
	}
	factor := identity.FactorBehind(r, who)
	switch none := factor.Since == 0; {
	case staff && none:
		return nil
	case none:
		return identity.ErrWeakSession
	case identity.FactorShownAt(r, who, factor).Add(Fresh) < now:
		return identity.ErrStepUp
	}
	return nil
}

func read(name, doc string, roles ...string) *Permission {
	return write(name, doc, following(roles, Auditor)...)
}

func write(name, doc string, roles ...string) *Permission {
	p := &Permission{Name: name, Doc: doc, Roles: following(roles, Admin)}
	table = append(table, p)
	return p
}

func (p *Permission) stepUp(roles ...string) *Permission {
	p.StepUp = following(roles, Admin)
	return p
}

// following adds a role that follows from any other staff role.
func following(roles []string, role string) []string {
	if slices.ContainsFunc(roles, func(other string) bool { return other != Customer && other != role }) {
		return append(roles, role)
	}
	return roles
}
