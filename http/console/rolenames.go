package console

import (
	"slices"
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

// roleName is identity.RoleNameIn without a state, which the frame of a page and a refusal may lack.
func (v *Visit) roleName(role string) string {
	if role == identity.MoneyAdmin && !v.console.Serves(identity.AEVION) {
		return identity.LedgerAdmin
	}
	return role
}

// relevantRoles leaves out the roles of payment APIs that are switched off.
func (v *Visit) relevantRoles(roles []string) []string {
	return slices.DeleteFunc(slices.Clone(roles), func(role string) bool {
		api := identity.APIOfRole(role)
		return api != "" && !v.console.Serves(api)
	})
}
