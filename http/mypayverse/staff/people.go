package staff

import (
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/http/console"
)

// staffPage is for administrators only. An owner can give anybody a role in their customer, and
// must not learn by that when a stranger signs in.
func staffPage() console.Page {
	return console.Staff{Roles: []string{administrator}, More: rolesInCustomers}.Page()
}

// rolesInCustomers iterates over the roles of people, and leaves out those of keys.
func rolesInCustomers(v *console.Visit) iter.Seq[console.Duty] {
	return func(yield func(console.Duty) bool) {
		for customer := range access.Customers(v.View, v.Actor()) {
			for _, g := range access.Grants(v.View, customer.ID) {
				_, isPerson := identity.Active(v.View, identity.MyPayVerse, g.Holder)
				if !isPerson {
					continue
				}
				source := "Given by " + v.Name(identity.MyPayVerse, g.By)
				if !yield(console.Duty{User: g.Holder, Role: string(g.Role) + " of " + customer.Name, Source: source, Since: g.CreatedAt}) {
					return
				}
			}
		}
	}
}
