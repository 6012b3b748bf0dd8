package command

import (
	"context"
	"fmt"
	"os"

	"github.com/alecthomas/kong"

	"coffer/node"
)

type userCommand struct {
	running
	Tenant  string            `name:"tenant" default:"aevion" placeholder:"ID" help:"Whose users: aevion (default), virtuoz, mypayverse or another tenant."`
	JSON    bool              `name:"json" help:"Print users as JSON."`
	List    userListCommand   `cmd:"" help:"All users, newest first, with their roles."`
	Show    userShowCommand   `cmd:"" help:"One user."`
	Grant   userRoleCommand   `cmd:"" help:"Give a user a role; so a new node gets its first administrator."`
	Revoke  userRoleCommand   `cmd:"" help:"Take a granted role back."`
	Verify  userChangeCommand `cmd:"" help:"Take a user's e-mail address for proved, without mail."`
	Suspend userChangeCommand `cmd:"" help:"End a user's sessions, lock the wallets, and let nobody in."`
	Resume  userChangeCommand `cmd:"" help:"End a suspension."`
	MFA     userChangeCommand `cmd:"" name:"reset-mfa" help:"End a second factor that was lost."`
	Reset   userResetCommand  `cmd:"" name:"reset-password" help:"Print a link that replaces a password once, for whom no mail reaches. It holds for an hour. For virtuoz and mypayverse it is a code, taken while the second factor is off."`
}

type userListCommand struct{}

func (userListCommand) Run(ctx context.Context, u *userCommand) error {
	users, err := u.operator().Users(ctx, u.Tenant)
	if err != nil {
		return err
	}
	return node.PrintUsers(os.Stdout, u.JSON, users...)
}

type userShowCommand struct {
	User string `arg:"" help:"E-mail address or id."`
}

func (s *userShowCommand) Run(ctx context.Context, u *userCommand) error {
	user, err := u.operator().User(ctx, u.Tenant, s.User)
	if err != nil {
		return err
	}
	return node.PrintUsers(os.Stdout, u.JSON, user)
}

type userRoleCommand struct {
	User string `arg:"" help:"E-mail address or id."`
	Role string `arg:"" help:"Such as qpaynet-admin, ztide-admin, qchaingov-admin, qgood-admin, or auditor, who may read what they read. Those of virtuoz: coffer roles."`
}

func (r *userRoleCommand) Run(ctx context.Context, parsed *kong.Context, u *userCommand) error {
	return u.change(ctx, parsed, r.User, r.Role)
}

type userChangeCommand struct {
	User string `arg:"" help:"E-mail address or id."`
}

func (c *userChangeCommand) Run(ctx context.Context, parsed *kong.Context, u *userCommand) error {
	return u.change(ctx, parsed, c.User, "")
}

// change does what the verb says and shows how the user stands then.
func (u *userCommand) change(ctx context.Context, parsed *kong.Context, who, role string) error {
	user, err := u.operator().ChangeUser(ctx, parsed.Selected().Name, u.Tenant, who, role)
	if err != nil {
		return err
	}
	return node.PrintUsers(os.Stdout, u.JSON, user)
}

type userResetCommand struct {
	User string `arg:"" help:"E-mail address or id."`
}

func (r *userResetCommand) Run(ctx context.Context, u *userCommand) error {
	out, err := u.operator().ResetLink(ctx, u.Tenant, r.User)
	if err == nil {
		_, err = fmt.Println(out.Link)
	}
	return err
}

type rolesCommand struct{}

func (rolesCommand) Run() error { return node.PrintRoles(os.Stdout) }
