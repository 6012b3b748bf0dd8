package node

import (
	"context"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/console"
)

// invite makes the link with which a developer enters the console; nil in production.
func (n *Node) invite() *console.Invitation {
	if n.config.Mode == settings.Production {
		return nil
	}
	return console.NewInvitation(func(ctx context.Context, user identity.Subject, role string) error {
		terminal := func() fsm.Caller {
			return fsm.NewCaller(ctx, fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: console.Inviter}})
		}
		if user.Tenant == identity.MyPayVerse { // it signs in verified addresses only
			if _, err := identity.VerifyEmail.Submit(terminal(), n, user); err != nil {
				return err
			}
		}
		_, err := identity.GrantRole.Submit(terminal(), n, identity.RoleChange{Subject: user, Role: role})
		return err
	})
}

// ConsoleLink opens the console. In development it signs in once, as administrator.
func (n *Node) ConsoleLink() string {
	if n.invitation == nil {
		return n.url + console.Prefix
	}
	return n.url + n.invitation.Path()
}
