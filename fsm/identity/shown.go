package identity

import (
	"cmp"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// Show implements fsm.Shown. It returns the fields that an approver sees on a request that changes this row.
func (g *grant) Show() fsm.Object {
	return fsm.Object{Kind: fsm.UserKind, ID: string(g.User), Fields: []fsm.Field{
		{Name: "role", Value: g.Role},
	}}
}

// Show implements fsm.Shown. It returns the fields that an approver sees on a request that changes this row.
func (u *User) Show() fsm.Object {
	return fsm.Object{Kind: fsm.UserKind, ID: string(u.ID), Fields: []fsm.Field{
		{Name: "e-mail address", Value: u.Address, Format: fsm.AsEncrypted},
		fsm.Flag("confirmed", u.VerifiedAt != 0),
		{Name: "suspended since", Value: timeText(u.SuspendedAt)},
	}}
}

// Show implements fsm.Shown. It leaves out the factor's secret, and shows the time of enrolment, which distinguishes this
// factor from a later replacement.
func (f *SecondFactor) Show() fsm.Object {
	return fsm.Object{Kind: fsm.UserKind, ID: string(f.User), Fields: []fsm.Field{
		{Name: "second factor since", Value: timeText(f.Since)},
	}}
}

func timeText(at store.Time) string {
	if at == 0 {
		return ""
	}
	return at.String()
}

// noteRoles adds a user's roles to the recorded effects of a command that gives somebody access to the account. An approver
// then sees which roles the access comes with, and the request becomes stale if they change.
func noteRoles(ctx *fsm.Context, u User) {
	roles := fsm.Field{Name: "roles", Value: cmp.Or(strings.Join(RolesOf(ctx, u), ", "), "none")}
	ctx.NoteObject(fsm.Object{Kind: fsm.UserKind, ID: string(u.ID), Fields: []fsm.Field{roles}})
}
