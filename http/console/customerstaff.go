package console

import (
	"net/url"
	"strings"

	"coffer/fsm/identity"
)

// IsStaff reports whether a user has a role, or exists only to sign in through the identity provider.
func (v *Visit) IsStaff(u *identity.User) bool {
	return u.Person() != "" || len(identity.RolesOf(v.View, *u)) > 0
}

// staffParagraph returns the paragraph at the top of the customer page of a user who is a member of staff.
func staffParagraph(v *Visit, u *identity.User) Paragraph {
	words := HTML("<b>This is a member of staff</b> with a local account.")
	if u.Person() != "" {
		words = "<b>This is a single sign-on user</b>, not a customer."
	}
	roles := identity.RolesOf(v.View, *u)
	if len(roles) == 0 {
		words += " They have no role at present."
	} else {
		words += Text(" Their roles at present: %v.", strings.Join(roles, ", "))
	}
	readsActsOfStaff := v.console.Node != nil && v.Reads(identity.MoneyAdmin)
	if readsActsOfStaff {
		acts := WithQuery(Prefix+recordPath, url.Values{"person": {string(u.ID)}})
		words += Text(" %v", Link(acts, "See their actions in the audit log"))
	}
	return Paragraph(words)
}
