package identity

import (
	"cmp"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// Show is what a second person sees of it.
func (g *grant) Show() fsm.Object {
	return fsm.Object{Kind: fsm.UserKind, ID: string(g.User), Fields: []fsm.Field{
		{Name: "role", Value: g.Role},
	}}
}

// Show is what a second person sees of it.
func (u *User) Show() fsm.Object {
	return fsm.Object{Kind: fsm.UserKind, ID: string(u.ID), Fields: []fsm.Field{
		{Name: "e-mail address", Value: u.Address, Format: fsm.AsEncrypted},
		fsm.Flag("confirmed", u.VerifiedAt != 0),
		{Name: "suspended since", Value: timeText(u.SuspendedAt)},
	}}
}

// Show has no secret. Its time tells a factor from a later one.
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

// noteRoles makes a user's roles a ground of a command that lets somebody into the account.
func noteRoles(ctx *fsm.Context, u User) {
	roles := fsm.Field{Name: "roles", Value: cmp.Or(strings.Join(RolesOf(ctx, u), ", "), "none")}
	ctx.NoteObject(fsm.Object{Kind: fsm.UserKind, ID: string(u.ID), Fields: []fsm.Field{roles}})
}
