package access

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// ClaimAccount is identity.RedeemOTP with a new password, since a stranger may have registered the address.
var ClaimAccount = fsm.Command[identity.Recovery, identity.LoggedIn]{Name: "access.claim_account/1", Rejects: identity.RedeemOTP.Rejects}

func claimAccount(ctx *fsm.Context, c identity.Recovery) (identity.LoggedIn, error) {
	proved, err := perform(ctx, identity.RedeemOTP, c.Answer)
	if err != nil {
		return proved, err
	}
	old, _ := identity.CredentialOf(ctx, proved.User)
	reset := identity.Reset{User: old.User, Version: old.Version, Until: ctx.Clock.Add(identity.OTPLife), Hash: c.Hash}
	if _, err := perform(ctx, identity.ReplacePassword, reset); err != nil {
		return identity.LoggedIn{}, err
	}
	login := identity.Login{User: old.User, Version: old.Version + 1, Attempt: c.Answer.Attempt}
	login.Attempt.Visit = c.Visit
	return perform(ctx, identity.StartVerified, login) // the first session has ended with the password
}

func perform[In, Out any](ctx *fsm.Context, command fsm.Command[In, Out], in In) (out Out, err error) {
	result, err := ctx.Perform(ctx.Actor, command.Name, store.Encode(&in))
	if err == nil {
		err = store.Decode(result, &out)
	}
	return out, err
}
