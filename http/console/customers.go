package console

import (
	"iter"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/store"
)

func (c *Console) customerPages() []Page {
	return []Page{
		{Path: "/customers", Title: "Customers", Menu: People, Roles: c.staff(), Needs: CustomerPlatforms, Listed: (*Visit).seesCustomers, Show: showCustomers},
		{Path: "/customers/{id}", Title: "Customer", Under: "/customers", Roles: c.staff(), Show: showCustomer},
	}
}

// CustomerCount is CustomersIn for the view of a visit.
func (v *Visit) CustomerCount(tenant string) int64 { return CustomersIn(v.View, tenant) }

// CustomersIn is how many users a tenant has who have not left. Staff of single sign-on are no
// customers, but state has no count of them, so they are taken off only while all users can be read.
func CustomersIn(r store.Reader, tenant string) int64 {
	_, total := identity.UsersIn(r, tenant, "", 0, 0)
	if !slices.Contains(identity.StaffTenants, tenant) || total > MaxExamined {
		return total
	}
	for _, u := range identity.Users(r, tenant, nil) {
		if u.Person() != "" {
			total--
		}
	}
	return total
}

// customersOf visits the users of a tenant who have not left, without the staff of single sign-on.
func customersOf(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, identity.User] {
	return func(yield func(store.Cursor, identity.User) bool) {
		identity.Users(r, tenant, after)(func(at store.Cursor, u identity.User) bool { return u.Person() != "" || yield(at, u) })
	}
}

func showCustomers(v *Visit) (Content, error) {
	tenant, err := v.chooseTenant()
	if err != nil {
		return Content{}, err
	}
	accounts, list := v.Choose("accounts", "Accounts", Choice{"open", "Open"}, Choice{"deleted", "Deleted"}), customersOf
	if accounts.Value == "deleted" {
		list = identity.FormerUsers
	}
	users, older := Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, identity.User] {
		return list(v.View, tenant.Value, after)
	})
	table := Table{
		Columns: []Column{Main("Name"), Free("E-mail"), Free("Identity"), State("State"), State("Since")},
		Empty:   "There is no " + accounts.Value + " account.", Older: older,
	}
	for _, u := range users {
		p := v.ProfileOf(&u)
		table.Add(v.Person(u.Tenant, u.ID), p.Email, checkWords[kyc.StatusOf(v.View, u.Tenant, u.ID)], p.State, v.Time(u.CreatedAt))
	}
	return Content{
		Headline: v.TenantLabel(tenant.Value) + " has " + Count(v.CustomerCount(tenant.Value), "customer", "customers"),
		Lead:     "Newest first. Use the search to find a customer by name, e-mail address or id.",
		Blocks:   []Block{v.Filter(tenant, accounts), table},
	}, nil
}

// checkWords are the states of an identity check.
var checkWords = map[kyc.Status]HTML{
	kyc.None: Quiet("Not checked"), kyc.Created: Quiet("Awaiting documents"), kyc.Pending: Look("Awaiting review"),
	kyc.Verified: "Verified", kyc.Rejected: Fail("Rejected"),
}

func customerState(u *identity.User) HTML {
	switch {
	case u.DeletedAt != 0:
		return "Deleted"
	case u.Status == identity.UserBanned:
		return Fail("Banned")
	case u.SuspendedAt != 0:
		return Look("Suspended")
	case u.Status == identity.UserPending:
		return "Not active yet"
	}
	return "Active"
}
