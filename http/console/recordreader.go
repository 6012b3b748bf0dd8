package console

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/http/service/auditlog"
	"coffer/store"
)

// readsRecord reports whether the reader's roles in the office of this visit open the audit log.
// In a branch the user's own roles decide, because MyPayVerse lets its customers in as well.
func readsRecord(v *Visit) bool {
	if v.console.main() {
		return v.Reads(identity.OnCall, identity.MoneyAdmin)
	}
	u, _ := identity.RoleHolder(v.View, v.console.tenant, store.ID(v.who.ID))
	held := identity.RolesOf(v.View, u)
	return len(v.roles) > 0 && (slices.Contains(held, identity.Admin) || slices.Contains(held, identity.Auditor))
}

// recordOffices are the reader's offices whose audit log they may read.
type recordOffices []*Visit

func recordOfficesOf(v *Visit) recordOffices {
	return slices.DeleteFunc(slices.Clone(v.offices()), func(o *Visit) bool { return !readsRecord(o) })
}

// of returns the office that a platform belongs to, or nil if it is none of these.
func (offices recordOffices) of(platform string) *Visit {
	for _, o := range offices {
		if o.console.tenant == platform || o.console.main() && !o.console.apart(platform) {
			return o
		}
	}
	return nil
}

// sees leaves what is done in an office that is apart to its administrators and auditors. They also
// see what operators do to their platform. Only auditors see the rest of what concerns customers.
// An act on a case of screening is for those who see the case, wherever it was done.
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

// knowing returns the office in which the reader may know a user, or nil.
func (offices recordOffices) knowing(v *Visit, u identity.User) *Visit {
	o := offices.of(identity.PlatformOf(v.View, u.Tenant))
	if o == nil || u.Tenant != o.console.tenant && !o.Sees(u.Tenant) {
		return nil
	}
	return o
}

// name is empty for a user of an office that the reader is not in.
func (offices recordOffices) name(v *Visit, u identity.User) string {
	o := offices.knowing(v, u)
	if o == nil {
		return ""
	}
	return o.Name(u.Tenant, u.ID)
}

// address is empty where the reader gets no name.
func (offices recordOffices) address(v *Visit, u identity.User) string {
	o := offices.knowing(v, u)
	if o == nil || o.OnlyBooks(u.Tenant) {
		return ""
	}
	return o.People.Text(u.Address)
}

// recordReader reads as the visit's person, within its open view.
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

// recordSources lists the sources of which the reader may see something. The first is the usual one.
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
