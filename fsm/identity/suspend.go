package identity

import (
	"coffer/fsm"
	"coffer/store"
)

// ErrSuspended answers a suspended user with the right password.
var ErrSuspended = fsm.Reject(fsm.Forbidden, "account_suspended")

// Suspension tells other domains in the same batch that a user was suspended, or
// may go on.
type Suspension struct {
	User      store.ID
	Suspended bool
}

// Suspended is fired when a suspension begins or ends.
var Suspended = fsm.NewHook[Suspension]("identity.suspended")

// SuspendUser ends all sessions of a user and lets nobody in until ResumeUser.
var SuspendUser = fsm.Command[Subject, Standing]{
	Name: "identity.suspend_user/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoUser},
	Words: fsm.Words{Act: "suspend {user:User}", Group: "customers"},
}

func suspendUser(ctx *fsm.Context, c Subject) (Standing, error) {
	u, err := subject(ctx, c)
	if err != nil || u.SuspendedAt != 0 {
		return StandingOf(ctx, u), err
	}
	Audit(ctx, AuthTrail, u.ID, "account.suspend")
	return SetSuspended(ctx, u, true)
}

// SetSuspended begins or ends a suspension.
func SetSuspended(ctx *fsm.Context, u User, suspended bool) (Standing, error) {
	u.SuspendedAt = 0
	if suspended {
		u.SuspendedAt = ctx.Now
		RevokeAll(ctx, u.ID, "")
	}
	if err := u.save(ctx, u.follows()); err != nil {
		return Standing{}, err
	}
	return StandingOf(ctx, u), Suspended.Fire(ctx, Suspension{User: u.ID, Suspended: suspended})
}

// ResumeUser ends a suspension, but no ban. The user signs in anew.
var ResumeUser = fsm.Command[Subject, Standing]{
	Name: "identity.resume_user/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoUser},
	Words: fsm.Words{RequestTitle: "End of a suspension", Act: "end the suspension of {user:User}", Group: "customers"},
}

func resumeUser(ctx *fsm.Context, c Subject) (Standing, error) {
	u, err := subject(ctx, c)
	if err != nil || u.SuspendedAt == 0 || u.Status == UserBanned {
		return StandingOf(ctx, u), err
	}
	if !legacyChangesCustomersAlone(ctx) {
		if err := ResumeUser.Agreed(ctx, c); err != nil {
			return Standing{}, err
		}
	}
	noteRoles(ctx, u)
	Audit(ctx, AuthTrail, u.ID, "account.resume")
	return SetSuspended(ctx, u, false)
}

// ErrPending refuses what the present state does not allow; a detail names that state.
var ErrPending = fsm.Reject(fsm.Conflict, "invalid_state_transition")

// Verdict is the input of JudgeUser.
type Verdict struct {
	User    store.ID `cbor:"1,keyasint"`
	Suspend bool     `cbor:"2,keyasint,omitempty"` // else the suspension ends
	Reason  string   `cbor:"3,keyasint"`           // encrypted
}

// JudgeUser suspends a user, or lets them go on, by order of an administrator.
var JudgeUser = fsm.Command[Verdict, Standing]{
	Name: "identity.judge_user/1", Rejects: fsm.Rejections{ErrForbidden, ErrNoUser, ErrSecondPerson, ErrPending},
	Words: fsm.Words{
		Title:        "Suspension or its end",
		Act:          "end the suspension of {user:User}",
		Group:        "customers",
		VariantField: "Suspend",
		Variants:     map[string]fsm.Words{"true": {Act: "suspend {user:User}"}},
	},
}

func judgeUser(ctx *fsm.Context, c Verdict) (Standing, error) {
	if !Holds(ctx, ctx.Actor, MoneyAdmin) {
		return Standing{}, ErrForbidden
	}
	u, ok := Active(ctx, ctx.Actor.Tenant, c.User)
	if !ok {
		return Standing{}, ErrNoUser
	}
	if err := Judging.Fire(ctx, u.ID); err != nil {
		return Standing{}, err
	}
	status, action := "active", "user_restored"
	if u.SuspendedAt != 0 {
		status = "suspended"
	}
	if c.Suspend {
		action = "user_suspended"
	}
	if c.Suspend == (u.SuspendedAt != 0) {
		return Standing{}, ErrPending.With(fsm.Text("currentStatus", status))
	}
	Audit(ctx, MoneyTrail, u.ID, action, fsm.Text("reason", c.Reason))
	return SetSuspended(ctx, u, c.Suspend)
}
