package identity

import "coffer/fsm"

// An invitation takes two commands. The input of OpenAccount contains encrypted fields, whose bytes differ on every
// attempt, but that command gives nobody any access. Invite gives the access. Its input is the same whoever sends it, so a
// second operator can approve it by running the same command line.

// ErrHasPassword refuses to invite somebody whose account is already in use, because the invitation link would let its
// holder take that account over.
var ErrHasPassword = fsm.Reject(fsm.Conflict, "account_in_use")

// Invitee is the input of OpenAccount.
type Invitee struct {
	Tenant string   `cbor:"1,keyasint"`
	User   Register `cbor:"2,keyasint"` // its Hash is not used
	Role   string   `cbor:"3,keyasint"` // is checked but not granted, so that a misspelt role leaves no account behind
}

// AccountOpened is fired when an operator has opened an account.
var AccountOpened = fsm.NewHook[User]("identity.account_opened")

// OpenAccount creates a user without a password, a role or a verified address.
var OpenAccount = fsm.Command[Invitee, User]{
	Name: "identity.open_account/1", Since: 4, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrUnknownRole, ErrEmailTaken},
	Words: fsm.Words{Act: "open an account without a password in {Tenant}", Group: "access"},
}

func openAccount(ctx *fsm.Context, c Invitee) (User, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return User{}, fsm.ErrNotPermitted
	}
	err := checkRole(ctx, c.Tenant, c.Role)
	if err != nil {
		return User{}, err
	}
	c.User.Hash = ""
	u, err := createIn(ctx, c.Tenant, c.User)
	if err != nil {
		return User{}, err
	}
	Audit(ctx, AuthTrail, u.ID, "register")
	return u, AccountOpened.Fire(ctx, u)
}

// Invite grants a role to a user who has never had a password, and records that an operator hands the user a link for
// choosing one. The links of earlier invitations become invalid.
var Invite = fsm.Command[RoleChange, Standing]{
	Name: "identity.invite/1", Since: 4, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoUser, ErrUnknownRole, ErrHasPassword},
	Words: fsm.Words{
		RequestTitle: "Invitation",
		Act:          "invite {user:Subject.User} with the role {Role} in {Subject.Tenant}",
		Group:        "access",
	},
	Guard: fsm.Guard[RoleChange]{Operators: fsm.Always[RoleChange]},
}

func invite(ctx *fsm.Context, c RoleChange) (Standing, error) {
	u, err := subject(ctx, c.Subject)
	if err != nil {
		return Standing{}, err
	}
	err = checkRole(ctx, u.Tenant, c.Role)
	if err != nil {
		return Standing{}, err
	}
	credential, isLocal := CredentialOf(ctx, u)
	if !isLocal || credential.Hash != "" {
		return Standing{}, ErrHasPassword
	}
	if !isGranted(ctx, u.ID, c.Role) {
		giveRole(ctx, u.ID, c.Role)
	}
	noteRoles(ctx, u)
	credential.Version++
	credentials.Put(ctx, credential)
	Audit(ctx, AuthTrail, u.ID, ResetPassword+".offer")
	return StandingOf(ctx, u), nil
}

// awaitsOwner reports whether an operator has opened the account and its owner has not yet set a password. A reset link for
// such an account is sensitive even without a role: whoever sets the password first controls the account of that e-mail
// address, and gets any role that is later given to the address.
func awaitsOwner(ctx *fsm.Context, u User) bool {
	credential, isLocal := CredentialOf(ctx, u)
	return !legacyIgnoresMissingOwner(ctx) && isLocal && credential.Hash == ""
}
