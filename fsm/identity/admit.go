package identity

import (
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
// or key holds.
func Admit(r store.Reader, who fsm.Actor, c Claim) error {
	switch {
	case c.Privileged && !Strong(r, who):
		return ErrWeakSession
	case !c.Granted:
		return ErrForbidden
	}
	return nil
}

// Strong tells whether a session is good for a privileged role. While the settings of its tenant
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
	return u, ok && u.SuspendedAt == 0
}
