package admin

import (
	"errors"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// withRoleNames gives the rejection of an unknown role the names that this installation uses. The command's own list has
// the stored names of all APIs' roles. Any other error is returned unchanged.
func withRoleNames(c *api.Call, tenant string, err error) error {
	if !errors.Is(err, identity.ErrUnknownRole) {
		return err
	}
	var names []string
	unread := c.Read(func(v *store.View) error {
		serves := settings.Served(settings.Surfaces.Of(v)).Has
		for _, role := range identity.RelevantRoles(serves, identity.RoleNames(tenant)) {
			names = append(names, identity.RoleNameIn(serves, role))
		}
		return nil
	})
	if unread != nil || len(names) == 0 {
		return err
	}
	return identity.ErrUnknownRole.With(fsm.Text("reason", "the role must be one of "+strings.Join(names, ", ")))
}

// AdministratorFlags returns the flags of coffer user invite that make an administrator of the first of the named APIs.
func AdministratorFlags(apis []string) string {
	first := ""
	if len(apis) > 0 {
		first = apis[0]
	}
	switch first {
	case identity.VirtuOZ, identity.MyPayVerse:
		return "--tenant " + first + " --role " + identity.Admin
	case identity.Qash:
		return "--role " + identity.QashOperator
	case identity.VaultsPay:
		return "--role " + identity.CardStaff
	}
	return "--role " + identity.LedgerAdmin
}
