package admin

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// Invitation is the request that invites a member of staff to an account with a role.
type Invitation struct {
	Tenant string `json:"tenant" validate:"required,max=100"`
	Email  string `json:"email" validate:"required,mail" mod:"mail"`
	Name   string `json:"name,omitempty" validate:"max=200" mod:"trim" doc:"Default: the e-mail up to the @"`
	Role   string `json:"role" validate:"required,max=100"`
}

func (a *area) inviteRoute() api.Route {
	return api.Post("/user/invite", a.invite, api.Spec{
		Summary: "Open an account with a role, and make the link at which its owner chooses a password", Auth: api.Require(operator),
		Rejections: identity.Invite.Rejects.And(identity.ErrEmailTaken),
	})
}

func (a *area) invite(c *api.Call, in Invitation) (ResetLink, error) {
	if !slices.Contains(identity.StaffTenants, in.Tenant) {
		return ResetLink{}, api.Invalid("tenant", "must be one of "+strings.Join(identity.StaffTenants, ", "))
	}
	in.Role = identity.StoredRole(in.Role)
	u, err := a.findOrOpen(c, in)
	if err != nil {
		return ResetLink{}, withRoleNames(c, in.Tenant, err)
	}
	subject := identity.Subject{Tenant: u.Tenant, User: u.ID}
	_, err = identity.Invite.Submit(c, a.Proposer, identity.RoleChange{Subject: subject, Role: in.Role})
	if err != nil {
		return ResetLink{}, withRoleNames(c, in.Tenant, err)
	}
	link, err := a.InvitationLink(c, subject)
	return ResetLink{Link: link}, err
}

// findOrOpen returns the user who has the invited e-mail address. If there is none, it creates a user without a password, so
// that nobody can sign in to that account yet.
func (a *area) findOrOpen(c *api.Call, in Invitation) (u identity.User, err error) {
	email, err := a.Personal.Hash(c, personal.Mail, in.Email)
	if err != nil {
		return u, err
	}
	var exists bool
	err = c.Read(func(v *store.View) error {
		u, exists = identity.ByEmail(v, in.Tenant, email)
		return nil
	})
	if err != nil || exists {
		return u, err
	}
	key, wrapped, err := a.Personal.Draw(c)
	if err != nil {
		return u, err
	}
	mailbox, _, _ := strings.Cut(in.Email, "@")
	account := identity.Register{Email: email, Address: key.Seal(in.Email), Name: key.Seal(cmp.Or(in.Name, mailbox)), Key: wrapped}
	return identity.OpenAccount.Submit(c.Aside(), a.Proposer, identity.Invitee{Tenant: in.Tenant, User: account, Role: in.Role})
}

// linkFor returns the link that results from an approved password reset or invitation. For any other action it returns an empty
// string.
func (a *area) linkFor(c fsm.Caller, act approval.Act) (string, error) {
	switch act.Command {
	case identity.OfferReset.Name:
		return a.ResetLink(c, approval.InputOf(act, identity.OfferReset))
	case identity.Invite.Name:
		return a.InvitationLink(c, approval.InputOf(act, identity.Invite).Subject)
	}
	return "", nil
}
