package operator

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"coffer/http/admin"
	"coffer/http/api/binding"
	"coffer/node/display"
	"coffer/store/visible"
)

// Users returns all users of a tenant, newest first.
func (o *Operator) Users(ctx context.Context, tenant string) ([]admin.User, error) {
	all := []admin.User{}
	for query := (url.Values{"tenant": {tenant}, "limit": {"1000"}}); ; {
		var page admin.Users
		if err := o.Call(ctx, http.MethodGet, "/admin/v1/users?"+query.Encode(), nil, &page); err != nil {
			return nil, err
		}
		all = append(all, page.Users...)
		if len(page.Next) == 0 {
			return all, nil
		}
		query.Set("cursor", page.Next.Store().String())
	}
}

// ResetLink makes a link with which a user chooses a new password.
func (o *Operator) ResetLink(ctx context.Context, tenant, who string) (out admin.ResetLink, err error) {
	return out, o.Call(ctx, http.MethodPost, userPath(tenant, who, "/reset-password"), map[string]string{}, &out)
}

// Invite opens an account with a role, and makes the link at which its owner chooses a password.
func (o *Operator) Invite(ctx context.Context, in admin.Invitation) (out admin.ResetLink, err error) {
	return out, o.Call(ctx, http.MethodPost, "/admin/v1/user/invite", in, &out)
}

// ChangeUser does one of grant, revoke, verify, suspend, resume and reset-mfa to a user and
// returns how they stand then. Only the first two take a role.
func (o *Operator) ChangeUser(ctx context.Context, verb, tenant, who, role string) (u admin.User, err error) {
	in := map[string]string{}
	if role != "" {
		in["role"] = role
	}
	return u, o.Call(ctx, http.MethodPost, userPath(tenant, who, "/"+verb), in, &u)
}

func userPath(tenant, who, verb string) string {
	return "/admin/v1/user" + verb + "?" + url.Values{"tenant": {tenant}, "user": {who}}.Encode()
}

// PrintUsers prints one line for each user, or all as JSON.
func PrintUsers(out io.Writer, asJSON bool, users ...admin.User) error {
	if asJSON {
		text, err := binding.AppendJSON(nil, admin.Users{Users: users})
		if err != nil {
			return err
		}
		return display.PrintJSON(out, json.RawMessage(text))
	}
	table := visible.NewTable(out)
	table.Row("ID", "EMAIL", "VERIFIED", "ROLES", "STATE", "CREATED")
	for _, u := range users {
		state, verified := "active", "no"
		if u.SuspendedAt != 0 {
			state = "suspended"
		}
		if u.VerifiedAt != 0 {
			verified = "yes"
		}
		if u.Person != "" {
			verified = "sso"
		}
		if u.Person != "" && u.Email == "" {
			u.Email = fmt.Sprintf("%q", u.Name) // in quotes, a name neither passes for an address nor controls the terminal
		}
		table.Printf("%s\t%s\t%s\t%s\t%s\t%s\n",
			u.ID, u.Email, verified, display.OrDash(strings.Join(u.Roles, ",")), state, u.CreatedAt.Store())
	}
	return table.Flush()
}
