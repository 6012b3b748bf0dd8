package console

import (
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

const suspensionsPath = "/suspensions"

type suspension struct {
	User    store.ID `json:"user" validate:"required,max=100"`
	Suspend bool     `json:"suspend,omitzero"`
	Reason  string   `json:"reason" mod:"trim" validate:"min=5,max=500"`
}

// SuspensionArea returns the main console's own route for suspending and restoring staff. The console does not use AEVION's API
// for this, so that it works while that API is switched off.
func (c *Console) SuspensionArea() api.Area {
	judge := func(call *api.Call, in suspension) (struct{}, error) {
		key, err := c.Personal.Of(call, "")
		if err == nil {
			_, err = identity.JudgeUser.Submit(call, c.Proposer, identity.Verdict{User: in.User, Suspend: in.Suspend, Reason: key.Seal(in.Reason)})
		}
		return struct{}{}, err
	}
	codes := api.Codes{
		identity.ErrNoUser.Code:       {Message: "There is no such user."},
		identity.ErrSecondPerson.Code: {Message: "You cannot suspend or restore your own account. Ask another administrator."},
		identity.ErrPending.Code:      {Message: "A colleague has already made this change to the account."},
	}
	spec := api.Spec{Auth: api.Bearer, Roles: []string{identity.MoneyAdmin}, Hidden: true, NoDryRun: true, Rejections: identity.JudgeUser.Rejects}
	return c.Area(suspensionsPath, codes, api.Post("", judge, spec))
}

// suspensionActs returns the action that suspends or restores the user u, if the reader is a money administrator and not that
// user. It returns nil in a branch console, whose staff are suspended through their own API.
func suspensionActs(v *Visit, u *identity.User) []Ask {
	if !v.console.main() || !v.Holds(identity.MoneyAdmin) || v.Is(u.ID) {
		return nil
	}
	name, suspends := v.Colleague(u.ID), u.SuspendedAt == 0
	ask := Ask{
		Open: "Suspend…", Button: "Suspend the account", Done: "<b>Suspended the account.</b>",
		Question: Text("All sessions of %v end at once, and nobody can approve their requests.", name),
	}
	if !suspends {
		ask = Ask{Open: "Restore…", Button: "Restore the account", Done: "<b>Restored the account.</b>", Question: Text("%v can sign in again.", name)}
	}
	ask.Fields = []Field{{Name: "reason", Label: "Reason", Hint: "At least 5 characters. The reason is recorded in the audit log."}}
	ask.Request = Post(Prefix+suspensionsPath, map[string]any{"user": u.ID, "suspend": suspends})
	return []Ask{ask}
}
