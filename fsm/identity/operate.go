package identity

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// Rejections of what operators do to users.
var (
	ErrNoUser      = fsm.Reject(fsm.NotFound, "user_not_found")
	ErrUnknownRole = fsm.Reject(fsm.Invalid, "unknown_role")
	ErrNotGranted  = fsm.Reject(fsm.Conflict, "role_not_granted")
)

// Subject is the user whom an operator means. The tenant is named because an
// operator belongs to none.
type Subject struct {
	Tenant string   `cbor:"1,keyasint"`
	User   store.ID `cbor:"2,keyasint"`
}

// Standing is a user with the roles that they hold, by a grant or a list.
type Standing struct {
	User  User     `cbor:"1,keyasint"`
	Roles []string `cbor:"2,keyasint,omitempty"`
}

// StandingOf returns how a user stands.
func StandingOf(r store.Reader, u User) Standing { return Standing{User: u, Roles: RolesOf(r, u)} }

// subject returns the user to an operator.
func subject(ctx *fsm.Context, s Subject) (User, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return User{}, fsm.ErrNotPermitted
	}
	u, ok := Active(ctx, s.Tenant, s.User)
	if !ok {
		return User{}, ErrNoUser
	}
	return u, nil
}

// RoleChange is the input of GrantRole and RevokeRole.
type RoleChange struct {
	Subject Subject `cbor:"1,keyasint"`
	Role    string  `cbor:"2,keyasint"`
}

// VersionNeeded keeps a role out of the log until every node knows it.
func (c RoleChange) VersionNeeded() uint32 { return RoleSince(c.Role) }

// GrantRole gives a user a role, whatever the lists in the settings say.
var GrantRole = fsm.Command[RoleChange, Standing]{
	Name: "identity.grant_role/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoUser, ErrUnknownRole, ErrLinked},
	Words: fsm.Words{
		RequestTitle: "New role",
		Act:          "give {user:Subject.User} the role {Role} in {Subject.Tenant}",
		Group:        "access",
	},
}

func grantRole(ctx *fsm.Context, c RoleChange) (Standing, error) {
	u, err := localSubject(ctx, c.Subject)
	if err != nil {
		return Standing{}, err
	}
	if err := checkRole(ctx, u.Tenant, c.Role); err != nil {
		return Standing{}, err
	}
	if !isGranted(ctx, u.ID, c.Role) {
		if err := GrantRole.Agreed(ctx, c); err != nil {
			return Standing{}, err
		}
		giveRole(ctx, u.ID, c.Role)
	}
	return StandingOf(ctx, u), nil
}

func checkRole(ctx *fsm.Context, tenant, role string) error {
	known := RoleNamesAt(tenant, ctx.Version)
	if !slices.Contains(known, role) {
		return ErrUnknownRole.With(fsm.Text("reason", "must be one of "+strings.Join(known, ", ")))
	}
	return nil
}

func isGranted(r store.Reader, user store.ID, role string) bool {
	return grants.Has(r, store.PairOf(user, store.Text(role)))
}

func giveRole(ctx *fsm.Context, user store.ID, role string) {
	grants.Put(ctx, newGrant(ctx, user, role))
	Audit(ctx, AuthTrail, user, "role.grant", fsm.Text("role", role))
	tell(ctx, Changed, Change{User: user, Of: OfRole, Granted: role})
}

// RevokeRole takes a granted role back. Who stands on the role's list keeps it,
// as the result says.
var RevokeRole = fsm.Command[RoleChange, Standing]{
	Name: "identity.revoke_role/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoUser, ErrNotGranted},
	Words: fsm.Words{Act: "take the role {Role} in {Subject.Tenant} from {user:Subject.User}", Group: "access"},
}

func revokeRole(ctx *fsm.Context, c RoleChange) (Standing, error) {
	u, err := subject(ctx, c.Subject)
	if err != nil {
		return Standing{}, err
	}
	key := store.PairOf(u.ID, store.Text(c.Role))
	if !grants.Has(ctx, key) {
		return Standing{}, ErrNotGranted
	}
	grants.Delete(ctx, key)
	Audit(ctx, AuthTrail, u.ID, "role.revoke", fsm.Text("role", c.Role))
	tell(ctx, Changed, Change{User: u.ID, Of: OfRole})
	return StandingOf(ctx, u), nil
}

// GrantOnly leaves a user one granted role, or none for "". The caller has checked who asks.
func GrantOnly(ctx *fsm.Context, user store.ID, role string) {
	forgetGrants(ctx, user)
	if role != "" {
		grants.Put(ctx, newGrant(ctx, user, role))
	}
}

// forgetGrants takes all roles from a user.
func forgetGrants(ctx *fsm.Context, user store.ID) {
	var held []userRole
	for _, g := range grants.Scan(ctx, user, nil) {
		held = append(held, store.PairOf(g.User, store.Text(g.Role)))
	}
	for _, key := range held {
		grants.Delete(ctx, key)
	}
}

// VerifyEmail notes that a user's address is proved, on the operator's word.
var VerifyEmail = fsm.Command[Subject, Standing]{
	Name: "identity.verify_email/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoUser, ErrLinked},
	Words: fsm.Words{RequestTitle: "E-mail confirmation", Act: "confirm the e-mail address of {user:User}", Group: "access"},
}

func verifyEmail(ctx *fsm.Context, c Subject) (Standing, error) {
	u, err := localSubject(ctx, c)
	if err != nil {
		return Standing{}, err
	}
	proved := u
	proved.VerifiedAt = ctx.Now
	gainsRole := len(RolesOf(ctx, proved)) > len(RolesOf(ctx, u))           // a list in the settings names the address
	gainsPayments := u.VerifiedAt == 0 && !legacyChangesCustomersAlone(ctx) // those that are sent to the address
	if gainsRole || gainsPayments {
		if err := VerifyEmail.Agreed(ctx, c); err != nil {
			return Standing{}, err
		}
	}
	proveAddress(ctx, &u)
	noteRoles(ctx, u)
	return StandingOf(ctx, u), nil
}

// OfferReset notes that an operator hands a user a link which replaces the password. That
// is the way back in for whom no mail reaches.
var OfferReset = fsm.Command[Subject, Standing]{
	Name: "identity.offer_reset/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoUser, ErrLinked},
	Words: fsm.Words{
		RequestTitle: "Link for a new password",
		Act:          "make a link that resets the password of {user:User}",
		Group:        "access",
	},
}

func offerReset(ctx *fsm.Context, c Subject) (Standing, error) {
	u, err := localSubject(ctx, c)
	if err != nil {
		return Standing{}, err
	}
	if len(RolesOf(ctx, u)) > 0 || awaitsOwner(ctx, u) || !legacyChangesCustomersAlone(ctx) { // whoever has the link has the roles, and the money
		if err := OfferReset.Agreed(ctx, c); err != nil {
			return Standing{}, err
		}
	}
	noteRoles(ctx, u)
	Audit(ctx, AuthTrail, u.ID, ResetPassword+".offer")
	return StandingOf(ctx, u), nil
}
