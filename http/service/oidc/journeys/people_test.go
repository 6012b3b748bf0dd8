package journeys

import (
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
)

const noRole = "None of your groups has a role here"

func TestGroupsDecideWhoGetsIn(t *testing.T) {
	b := openBank(t)
	b.run("nobody without a mapped group", func(t *testing.T, b bank) {
		for _, groups := range [][]string{{}, {"canteen", "Treasury", "qpaynet-admin"}} {
			b.refuses(saying(employee("eve"), said{"groups": groups}), http.StatusForbidden, noRole)
		}
		if users, err := b.Operator.Users(t.Context(), identity.AEVION); err != nil || len(users) > 0 {
			t.Errorf("there are the users %v, %v", users, err)
		}
	})
	b.run("one sign-in opens all three consoles, and one sign-out shuts them", func(_ *testing.T, b bank) {
		c := b.enters(employee("dana", everyGroup...), identity.StaffTenants...)
		c.Get("/console").Presses("Sign out")
		b.opens(c)
	})
	b.run("a group opens only its console", func(_ *testing.T, b bank) {
		b.enters(employee("vera", "escrow"), identity.VirtuOZ)
		b.enters(employee("mark", "tokens"), identity.MyPayVerse)
	})
	b.run("the next person in a browser inherits no console", func(_ *testing.T, b bank) {
		c := b.enters(employee("dana", everyGroup...), identity.StaffTenants...)
		c.Get(b.approves(b.leaves(c, ""), employee("vera", "escrow")))
		b.opens(c, identity.VirtuOZ)
	})
	b.run("the page that was asked for", func(t *testing.T, b bank) {
		for _, path := range staffPages {
			c := b.Stranger()
			request := b.follows(c, c.Get(path+"?from=mail"))
			if page := c.Get(b.approves(request, employee("dana", everyGroup...))); page.Path != path+"?from=mail" || page.Status != http.StatusOK {
				t.Errorf("%s ends at %s with %d", path, page.Path, page.Status)
			}
		}
	})
	b.run("roles follow the groups in all sessions", func(_ *testing.T, b bank) {
		first := b.enters(employee("timur", everyGroup...), identity.StaffTenants...)
		moved := b.enters(employee("timur", "ops", "tokens"), identity.MyPayVerse)
		moved.Get("/console/settings").Lacks("You do not have a role that can open this page").Reads("COFFER_OIDC_SESSION")
		b.opens(first, identity.MyPayVerse)
		b.refuses(employee("timur"), http.StatusForbidden, noRole)
		b.opens(moved)
		b.enters(employee("timur", "escrow"), identity.VirtuOZ)
	})
	b.run("groups of the user info count for the token's subject only", func(_ *testing.T, b bank) {
		login := saying(employee("ulan"), said{"groups": nil})
		login.UserInfo = said{"groups": everyGroup, "sub": "id-of-dana"}
		b.refuses(login, http.StatusUnauthorized, "another subject")
		login.UserInfo = said{"groups": []string{"treasury"}}
		b.enters(login, identity.AEVION)
	})
	b.run("a name is shown as text", func(_ *testing.T, b bank) {
		b.enters(saying(employee("hal", "treasury"), said{"name": pagetest.Hostile}), identity.AEVION).Get("/console").Reads(pagetest.Hostile)
	})
	b.run("a suspension shuts all consoles", func(t *testing.T, b bank) {
		c := b.enters(employee("sam", everyGroup...), identity.StaffTenants...)
		if _, err := b.Operator.ChangeUser(t.Context(), "suspend", identity.AEVION, b.linkedUser(identity.AEVION, "sam@example.org"), ""); err != nil {
			t.Fatal(err)
		}
		b.opens(c)
		b.refuses(employee("sam", everyGroup...), http.StatusForbidden, "Your account is suspended")
	})
}

// linkedUser is the id of the one user of the provider who shows an address.
func (b bank) linkedUser(tenant, email string) string {
	b.T.Helper()
	users, err := b.Operator.Users(b.T.Context(), tenant)
	var ids []string
	for _, u := range users {
		if u.Person != "" && u.Email == email {
			ids = append(ids, string(u.ID))
		}
	}
	if err != nil || len(ids) != 1 {
		b.T.Fatalf("%s has the users %v, %v", tenant, users, err)
	}
	return ids[0]
}

func TestAMatchingAddressGivesNothing(t *testing.T) {
	const listed = "boss@example.org"
	b := openBank(t, "QPAYNET_ADMIN_EMAILS", listed, "VIRTUOZ_ADMIN_EMAILS", listed, "MYPAYVERSE_ADMIN_EMAILS", listed, "AEVION_RATE_STRICT", "0")
	isCustomer := func(b bank, who pagetest.Person) {
		b.T.Helper()
		b.opens(b.Enters(who))
		if page := b.Stranger().Do(http.MethodGet, "/api/qpaynet/admin/approvals", nil, "Authorization", "Bearer "+who.Token); page.Status != http.StatusForbidden {
			b.T.Errorf("an administrators' route answers %d to the customer", page.Status)
		}
	}
	b.run("to a customer who was there first", func(t *testing.T, b bank) {
		ann := b.Joins("ann")
		b.enters(employee("ann", everyGroup...), identity.StaffTenants...)
		isCustomer(b, ann)
		if b.linkedUser(identity.AEVION, ann.Email) == ann.ID {
			t.Error("the employee has the customer's account")
		}
	})
	b.run("to a customer who registers later", func(_ *testing.T, b bank) {
		b.enters(employee("bob", everyGroup...), identity.StaffTenants...)
		isCustomer(b, b.Joins("bob"))
	})
	b.run("to an employee whose address is listed", func(_ *testing.T, b bank) {
		b.refuses(employee("boss"), http.StatusForbidden, noRole)
		b.enters(employee("boss", "ops"))
		local := b.Enters(b.Joins("boss"))
		b.enters(employee("boss", "ops"))
		b.opens(local, identity.AEVION)
	})
	b.run("to another subject", func(_ *testing.T, b bank) {
		dana := b.enters(employee("dana", "treasury"), identity.AEVION)
		b.enters(saying(employee("dana", "ops"), said{"sub": "ID-OF-DANA"}))
		b.opens(dana, identity.AEVION)
	})
}

func TestStaffAreNoCustomers(t *testing.T) {
	b := openBank(t)
	b.Joins("ann")
	page := b.enters(employee("dana", everyGroup...), identity.StaffTenants...).Get("/console/customers")
	page.Reads("AEVION has 1 customer", "ann@example.org").Lacks("dana@example.org")
}

func TestTheStaffPageNamesTheProviderAndNoSearchForCustomersFindsItsPeople(t *testing.T) {
	b := openBank(t)
	c := b.enters(employee("dana", everyGroup...), identity.StaffTenants...)
	for _, root := range []string{"/console", "/console/virtuoz", "/console/mypayverse"} {
		c.Get(root+"/staff").Reads("1 person has a role", "admin From the identity provider", "None at the last sign-in")
	}
	c.Searches("dana").Reads("Nothing was found")
	b.enters(saying(employee("dana", everyGroup...), said{"amr": []string{"mfa"}}), identity.StaffTenants...).Get("/console/staff").Reads("At the identity provider")
}
