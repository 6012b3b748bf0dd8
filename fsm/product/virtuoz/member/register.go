package member

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
)

// Registration is the input of Register.
type Registration struct {
	User   identity.Register `cbor:"1,keyasint"`
	Locale string            `cbor:"2,keyasint,omitempty"`
}

// Register opens an account, but no session, and mails the code for ConfirmEmail.
var Register = fsm.Command[Registration, Member]{
	Name: "member.register/1", Rejects: fsm.Rejections{identity.ErrEmailTaken},
	Words: fsm.Words{Title: "Registration"},
}

func register(ctx *fsm.Context, c Registration) (Member, error) {
	if ctx.Actor.Tenant != identity.VirtuOZ {
		return Member{}, identity.ErrAuthRequired
	}
	u, err := identity.SignUp(ctx, c.User)
	if err != nil {
		return Member{}, err
	}
	a := account{User: u.ID, CreatedAt: u.CreatedAt, Role: rbac.RoleOf(ctx, u), Status: Active, Locale: c.Locale}
	a.save(ctx, history.Registered)
	err = Registered.Fire(ctx, u.ID)
	return current(ctx, u.ID), err
}

var codeRejections = fsm.Rejections{identity.ErrTooManyGuesses, identity.ErrWrongCode}

// ConfirmEmail takes the mailed code that proves an address.
var ConfirmEmail = fsm.Command[identity.Answer, Member]{Name: "member.confirm_email/1", Rejects: codeRejections}

func confirmEmail(ctx *fsm.Context, c identity.Answer) (Member, error) {
	err := c.Redeem(ctx, identity.EmailCode)
	return current(ctx, c.User), err
}

// ResetPassword takes the mailed code that replaces a password, see identity.Recover.
var ResetPassword = fsm.Command[identity.Recovery, fsm.Nothing]{Name: "member.reset_password/1", Rejects: codeRejections}

func resetPassword(ctx *fsm.Context, c identity.Recovery) (fsm.Nothing, error) {
	return fsm.Nothing{}, identity.Recover(ctx, c)
}
