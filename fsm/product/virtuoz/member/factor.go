package member

import (
	"coffer/fsm"
	"coffer/fsm/identity"
)

// EnrolFactor offers the acting user a second factor, for ten minutes.
var EnrolFactor = fsm.Command[identity.NewFactor, identity.Challenge]{Name: "member.enrol_factor/1", Rejects: identity.OfferFactor.Rejects}

// ShowCode renews the second factor of the acting session, or puts an offered one in force.
// The refresh token stays, so that other tabs go on.
var ShowCode = fsm.Command[identity.Confirmation, SignedIn]{
	Name: "member.show_code/1", Rejects: codeRejections.And(identity.ErrCodeRequired, identity.ErrNoFactor),
}

func showCode(ctx *fsm.Context, c identity.Confirmation) (SignedIn, error) {
	s, err := identity.ShowCode(ctx, c)
	return signedIn(ctx, s, err)
}

// DisableFactor ends the second factor of the acting user.
var DisableFactor = fsm.Command[identity.Delete, fsm.Nothing]{
	Name:    "member.disable_factor/1",
	Rejects: fsm.Rejections{identity.ErrTooManyGuesses, identity.ErrBadCredentials, identity.ErrCodeRequired, identity.ErrNoFactor},
}
