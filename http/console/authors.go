package console

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// AuthorFacts say who has made an entry and who has approved it. They are empty for an entry that names nobody.
func (v *Visit) AuthorFacts(by fsm.Authors) Facts {
	maker := v.Author(by.Maker)
	switch {
	case by.Source == fsm.SourceBank && maker != "":
		maker = Text("A bank’s file, imported by %v", maker)
	case by.Source == fsm.SourceBank:
		maker = "A bank’s file"
	case by.Source == fsm.SourceSystem:
		maker = "Coffer itself"
	}
	return Facts{F("Made by", maker), F("Approved by", v.Author(by.Approver))}
}

// Author names the person or the API key behind one id of fsm.Authors, with a link if the reader may open their page.
func (v *Visit) Author(id string) HTML {
	if id == "" {
		return ""
	}
	if key, isKey := identity.FindKey(v.View, store.ID(id)); isKey {
		name := "API key " + cmp.Or(v.People.Text(key.Name), id)
		if key.Owner == "" && v.Opens("/ledgers/{ledger}/keys") {
			return Link(Path("ledgers", key.Tenant, "keys"), name)
		}
		return Plain(name)
	}
	u, isUser := identity.Get(v.View, identity.TenantOf(v.View, store.ID(id)), store.ID(id))
	isStaff := isUser && u.Tenant == v.console.tenant && len(identity.RolesOf(v.View, u)) > 0
	switch {
	case isStaff && v.Opens("/staff"):
		return Link(v.path("staff"), v.Colleague(u.ID))
	case isStaff:
		return Plain(v.Colleague(u.ID))
	case isUser:
		return v.Person(u.Tenant, u.ID)
	}
	return Text("an operator or a service (%v)", Mono(id))
}
