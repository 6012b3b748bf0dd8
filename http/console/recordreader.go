package console

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/http/service/auditlog"
	"coffer/store"
)

// readsRecord reports whether the reader's roles in this visit's console give access to the audit log. In a branch console the
// roles that the user holds in package identity decide, and not just those of the session, because MyPayVerse lets its
// customers sign in to its console as well.
func readsRecord(v *Visit) bool {
	if v.console.main() {
		return v.Reads(identity.OnCall, identity.MoneyAdmin)
	}
	u, _ := identity.RoleHolder(v.View, v.console.tenant, store.ID(v.who.ID))
	held := identity.RolesOf(v.View, u)
	return len(v.roles) > 0 && (slices.Contains(held, identity.Admin) || slices.Contains(held, identity.Auditor))
}

// recordOffices holds the reader's Visit for each console whose audit log they may read.
type recordOffices []*Visit

func recordOfficesOf(v *Visit) recordOffices {
	return slices.DeleteFunc(slices.Clone(v.offices()), func(o *Visit) bool { return !readsRecord(o) })
}

// of returns the Visit of the console that a platform belongs to, or nil if that console is not among offices.
func (offices recordOffices) of(platform string) *Visit {
	for _, o := range offices {
		if o.console.tenant == platform || o.console.main() && !o.console.apart(platform) {
			return o
		}
	}
	return nil
}

// sees reports whether the reader may see a line of the audit log.
//
// An action on a screening case is visible to those who may see the case, wherever it was done. Actions in a platform that has
// its own console are visible only to that console's administrators and auditors, who also see what operators do to their
// platform. Of the remaining lines, auditors see all. Money administrators see the actions of staff in tenants that they may
// see, and on-call staff see the actions of operators on nodes.
func (offices recordOffices) sees(l *auditlog.Line) bool {
	return slices.ContainsFunc(offices, func(o *Visit) bool {
		switch {
		case l.Case != "":
			return o.seesActOn(l.Case)
		case !o.console.main():
			return l.Platform == o.console.tenant || l.Platform == "" && l.Concerns == o.console.tenant
		case o.console.apart(l.Platform):
			return false
		case o.Holds(identity.Auditor):
			return true
		case l.Source == auditlog.Staff:
			return o.Holds(identity.MoneyAdmin) && o.Sees(l.Concerns)
		}
		return l.Source == auditlog.Operators && l.OfNodes && o.Holds(identity.OnCall)
	})
}

// knowing returns the Visit of the console in which the reader may learn who the user u is, or nil if there is none.
func (offices recordOffices) knowing(v *Visit, u identity.User) *Visit {
	o := offices.of(identity.PlatformOf(v.View, u.Tenant))
	if o == nil || u.Tenant != o.console.tenant && !o.Sees(u.Tenant) {
		return nil
	}
	return o
}

// name returns the name of the user u, or an empty string if the reader has no access to that user in any console.
func (offices recordOffices) name(v *Visit, u identity.User) string {
	o := offices.knowing(v, u)
	if o == nil {
		return ""
	}
	return o.Name(u.Tenant, u.ID)
}

// address returns the e-mail address of the user u, or an empty string if the reader may not see the user's name.
func (offices recordOffices) address(v *Visit, u identity.User) string {
	o := offices.knowing(v, u)
	if o == nil || o.OnlyBooks(u.Tenant) {
		return ""
	}
	return o.People.Text(u.Address)
}

// recordReader returns an auditlog.Reader that shows only what the reader of this visit may see. It is valid only while the
// visit's view is open.
func recordReader(v *Visit) *auditlog.Reader {
	offices := recordOfficesOf(v)
	return &auditlog.Reader{
		Pseudonym: v.console.Pseudonym,
		View:      v.View, Sees: offices.sees, Secret: v.console.trunk.keepsSecret,
		Name:    func(u identity.User) string { return offices.name(v, u) },
		Address: func(u identity.User) string { return offices.address(v, u) },
		Text: func(platform, stored string) string {
			if o := offices.of(platform); o != nil {
				return o.People.Text(stored)
			}
			return v.People.Text(stored)
		},
	}
}

// recordSources returns the sources of audit log lines of which the reader may see something. The first choice is the default.
func recordSources(v *Visit) []Choice {
	var ofStaff, ofOperators, ofProvider bool
	for _, o := range recordOfficesOf(v) {
		all := !o.console.main() || o.Holds(identity.Auditor)
		ofStaff = ofStaff || all || o.Holds(identity.MoneyAdmin)
		ofOperators = ofOperators || all || o.Holds(identity.OnCall)
		ofProvider = ofProvider || all
	}
	staff, operators := Choice{auditlog.Staff, "Staff"}, Choice{auditlog.Operators, "Operators"}
	switch {
	case ofProvider:
		return []Choice{{Label: "All"}, staff, operators, {auditlog.Provider, "Identity provider"}}
	case ofStaff && ofOperators:
		return []Choice{{Label: "All"}, staff, operators}
	case ofStaff:
		return []Choice{staff}
	}
	return []Choice{operators}
}
