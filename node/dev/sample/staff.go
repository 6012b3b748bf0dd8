package sample

import (
	"context"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/http/api/personal"
	"coffer/store"
)

// staffTenant has the users who sign in to the main console.
const staffTenant = identity.AEVION

var roles = []string{identity.MoneyAdmin, identity.Treasurer, identity.Accountant, identity.ScreeningOfficer}

// hire invites both employees, who never choose a password. It also switches on the approvals by a second person, which are
// off in development by default.
func (c *company) hire() error {
	on := new("1")
	changes := []admin.Change{{Name: settings.FourEyes.Name, Value: on}, {Name: settings.StaffTasks.Name, Value: on}}
	if err := c.operate(c.ctx, http.MethodPost, "/settings", admin.Update{Changes: changes}, nil); err != nil {
		return err
	}
	for _, e := range Employees {
		for _, role := range roles {
			invitation := admin.Invitation{Tenant: staffTenant, Email: e.Email, Name: e.Name, Role: role}
			if err := c.operate(c.ctx, http.MethodPost, "/user/invite", invitation, nil); err != nil {
				return err
			}
		}
	}
	return nil
}

// SignIn opens a session of an employee without asking for a password.
func (h *Host) SignIn(ctx context.Context, e Employee) (fsm.Actor, error) {
	email, err := h.Personal.Hash(ctx, personal.Mail, e.Email)
	if err != nil {
		return fsm.Actor{}, err
	}
	var login identity.Login
	err = h.read(ctx, func(v *store.View) {
		user, _ := identity.ByEmail(v, staffTenant, email) // StartSession refuses a user who has been deleted.
		credential, _ := identity.CredentialOf(v, user)
		login = identity.Login{User: user.ID, Version: credential.Version}
	})
	if err != nil {
		return fsm.Actor{}, err
	}
	visitor := fsm.NewCaller(ctx, fsm.Origin{Actor: fsm.Actor{Kind: fsm.Anonymous, Tenant: staffTenant}})
	opened, err := identity.StartSession.Submit(visitor, h.Proposer, login)
	return fsm.Actor{Kind: fsm.User, ID: string(opened.User.ID), Session: string(opened.Session), Tenant: staffTenant}, err
}
