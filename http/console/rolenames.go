package console

import (
	"strings"

	"coffer/fsm/identity"
)

// roleList joins the names under which this installation shows roles.
func (v *Visit) roleList(roles []string) string {
	names := make([]string, len(roles))
	for i, role := range roles {
		names[i] = v.roleName(role)
	}
	return strings.Join(names, ", ")
}

// roleName returns the name under which this installation shows a role. A page without a state shows the stored name.
func (v *Visit) roleName(role string) string {
	if v.View == nil {
		return role
	}
	return identity.RoleNameIn(v.View, role)
}

// relevantRoles leaves out the roles of payment APIs that are switched off.
func (v *Visit) relevantRoles(roles []string) []string {
	if v.View == nil {
		return roles
	}
	return identity.RelevantRoles(v.View, roles)
}
