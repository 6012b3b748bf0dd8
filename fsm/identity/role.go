package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// The roles of AEVION. An auditor may read what every administrator reads.
const (
	MoneyAdmin     = "qpaynet-admin"
	ZTideAdmin     = "ztide-admin"
	QChainGovAdmin = "qchaingov-admin"
	QGoodAdmin     = "qgood-admin"
	Auditor        = "auditor"
)

// The roles of staff who sign in to the console as users of AEVION.
const (
	OnCall       = "on-call"         // looks after nodes, and sees no customer
	QashOperator = "qash-operator"   // acts as an operator of Qash
	CardStaff    = "vaultspay-staff" // sees the holders and cards of all apps
	Accountant   = "accountant"      // reads all books and closes periods; it corrects entries only under settings.StaffTasks

	ScreeningOfficer = "screening-officer" // decides the cases of screening and monitoring on all APIs
	Treasurer        = "treasurer"         // works on the payouts and statement lines of created ledgers, and on all bank files
)

// The staff roles of VirtuOZ, beside Auditor. Package rbac says what they may do.
const (
	Support    = "support"
	Editor     = "editor"
	Compliance = "compliance"
	Operator   = "operator"
	Admin      = "admin" // MyPayVerse has one too
)

// role is a right beyond one's own account, in one tenant.
type role struct {
	tenant, name string
	list         settings.Words // of addresses that hold it without a grant; may be nobody's
}

var roles = []role{
	{AEVION, MoneyAdmin, settings.MoneyAdmins},
	{AEVION, ZTideAdmin, settings.ZTideAdmins},
	{AEVION, QChainGovAdmin, settings.QChainGovAdmins},
	{AEVION, QGoodAdmin, settings.QGoodAdmins},
	{AEVION, Auditor, settings.Words{}},
	{AEVION, OnCall, settings.Words{}},
	{AEVION, CardStaff, settings.Words{}},
	{AEVION, QashOperator, settings.Words{}},
	{AEVION, Accountant, settings.Words{}},
	{AEVION, ScreeningOfficer, settings.Words{}},
	{AEVION, Treasurer, settings.Words{}},
	{VirtuOZ, Support, settings.Words{}},
	{VirtuOZ, Editor, settings.Words{}},
	{VirtuOZ, Compliance, settings.Words{}},
	{VirtuOZ, Operator, settings.Words{}},
	{VirtuOZ, Auditor, settings.Words{}},
	{VirtuOZ, Admin, settings.VirtuOZAdmins},
	{MyPayVerse, Admin, settings.MyPayVerseAdmins},
}

// grant is a role that an operator has given to a user.
type grant struct {
	User store.ID   `cbor:"1,keyasint"`
	Role string     `cbor:"2,keyasint"`
	At   store.Time `cbor:"3,keyasint"`
	// By is empty for a role that the identity provider has given.
	By       store.ID `cbor:"4,keyasint,omitempty" since:"3"`
	Approver store.ID `cbor:"5,keyasint,omitempty" since:"3"`
	Operator bool     `cbor:"6,keyasint,omitempty" since:"3"` // By and Approver name operators, not users
}

type userRole = store.Pair[store.ID, store.Text]

var grants = store.NewTable("identity.grants", func(g *grant) userRole { return store.PairOf(g.User, store.Text(g.Role)) })

// ErrForbidden answers who lacks a role. Areas have words of their own for it.
var ErrForbidden = fsm.Reject(fsm.Forbidden, "forbidden")

// Permit refuses an actor who is no user with one of these roles, or whose session is
// too weak for it.
func Permit(r store.Reader, who fsm.Actor, names ...string) error {
	if who.Kind != fsm.User {
		return ErrForbidden
	}
	u, ok := RoleHolder(r, who.Tenant, store.ID(who.ID))
	held := ok && slices.ContainsFunc(RolesOf(r, u), func(name string) bool { return slices.Contains(names, name) })
	return Admit(r, who, Claim{Privileged: held, Granted: held})
}

// Holds tells whether Permit lets an actor in.
func Holds(r store.Reader, who fsm.Actor, names ...string) bool {
	return Permit(r, who, names...) == nil
}

// RolesOf lists the roles of a user: those that were granted, and those whose
// list names the address, if it is proved to be the user's.
func RolesOf(r store.Reader, u User) []string {
	var held []string
	for _, role := range roles {
		if role.tenant != u.Tenant || u.DeletedAt != 0 {
			continue
		}
		if grants.Has(r, store.PairOf(u.ID, store.Text(role.name))) || role.lists(r, u) {
			held = append(held, role.name)
		}
	}
	return held
}

func (l *role) lists(r store.Reader, u User) bool {
	return l.list.Setting != nil && l.list.Has(r, u.Email) && Proved(r, u)
}

// Proved tells whether an address counts as the user's. Else whoever registers
// the address of an administrator first would be one, and get the money of others.
func Proved(r store.Reader, u User) bool {
	return u.VerifiedAt != 0 || anyAddress(r) && u.Person() == ""
}

// Recipient returns a user to whom mails may go: one who is there, and has proved the
// address. Those whom a tenant has enrolled hear from that tenant alone.
func Recipient(r store.Reader, id store.ID) (User, bool) {
	u, ok := users.Get(r, id)
	return u, ok && u.DeletedAt == 0 && !u.enrolled() && Proved(r, u)
}

// RoleNames lists the roles that a tenant has.
func RoleNames(tenant string) []string {
	var names []string
	for _, role := range roles {
		if role.tenant == tenant {
			names = append(names, role.name)
		}
	}
	return names
}

// RoleSince is the state-machine version from which a role can be held.
func RoleSince(name string) uint32 {
	switch name {
	case ScreeningOfficer:
		return 3
	case Treasurer:
		return 4
	}
	return fsm.FirstVersion
}

// RoleNamesAt is RoleNames without the roles of later versions.
func RoleNamesAt(tenant string, version uint32) []string {
	return slices.DeleteFunc(RoleNames(tenant), func(name string) bool { return legacyLacksRole(version, name) })
}

// FactorShownAt is when the session of an actor has last seen a code of a second factor,
// 0 for never.
func FactorShownAt(r store.Reader, who fsm.Actor, f SecondFactor) store.Time {
	if s, _ := sessions.Get(r, store.ID(who.Session)); s.Factor == f.Since {
		return s.FactorAt
	}
	return 0
}
