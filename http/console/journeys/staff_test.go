package journeys_test

import (
	"fmt"
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console"
	"coffer/http/service/page/pagetest"
)

func TestStaffAreListedWithTheSourcesOfTheirRoles(t *testing.T) {
	b := pagetest.Open(t, "QGOOD_ADMIN_EMAILS", "gina@example.org", "AEVION_RATE_STRICT", "0")
	dana, olga := b.Hires("dana", identity.MoneyAdmin, identity.Accountant), isCalled(b, b.Joins("olga"), "Olga "+pagetest.Hostile)
	b.Grants(olga, identity.OnCall)
	b.Joins("gina")
	isCalled(b, b.Joins("ann"), "Anneliese Olga Müller")
	b.Enters(olga).Get("/console/staff").Reads("do not have a role that can open")
	if _, err := b.Operator.ChangeUser(t.Context(), "suspend", identity.AEVION, olga.ID, ""); err != nil {
		t.Fatal(err)
	}
	c := b.Enters(dana)
	c.Get("/console/staff").Lacks("ann@").Reads("3 people have a role", "accountant, qpaynet-admin Given by the operator", "On Active", "qgood-admin Listed in QGOOD_ADMIN_EMAILS")
	c.Get("/console/staff?role=on-call").Reads("1 person has the role on-call", "Off Suspended").Lacks("gina@").Follows("Olga").Reads("no access")

	r := pagetest.NewReader(t)
	r.Enters(b, dana)
	r.Open(b.URL + "/console/staff")
	r.Reads(pagetest.Hostile)
	r.Looks("staff")
	r.Open(b.URL + "/console/search?q=olga")
	r.Reads("2 hits")
	r.Looks("search-names")
}

func TestEachOfficeShowsItsOwnStaffToItsAdministrators(t *testing.T) {
	b := openThreeOffices(t)
	chief, marat := b.joinsVirtuOZ("chief", identity.Admin), b.joinsVirtuOZ("marat", "")
	admin := b.browser(signIns{atVirtuOZ: chief})
	admin.Searches(marat.Email).Presses("Give the role", "role", identity.Support, "reason", "Hired")
	admin.Get(atVirtuOZ+"/staff").Reads("3 people", "support Given by chief", "compliance Given by the operator").Lacks("gina", "ada@").Follows("marat").Reads("Support.")
	b.browser(signIns{atVirtuOZ: b.joinsVirtuOZ("audrey", identity.Auditor)}).Get(atVirtuOZ + "/staff").Reads("4 people")

	otto := b.joinsMyPayVerse("otto")
	type created struct{ Result struct{ CustomerID string } }
	shop := pagetest.Call[created](b.Bank, b.ada, "/api/v1/customers/create", object{"name": "Shop", "rpcUrl": "https://bsc-dataseed.binance.org/"}).Result.CustomerID
	b.Send(http.MethodPost, b.ada, "/api/v1/customers/"+shop+"/access", object{"email": otto.Email, "role": "owner"})
	b.browser(signIns{atMyPayVerse: b.ada}).Get(atMyPayVerse+"/staff").Reads("2 people", "admin Given by the operator", "owner of Shop Given by ada").Lacks("cora")

	others := b.browser(signIns{atCoffer: b.gina, atVirtuOZ: b.cora, atMyPayVerse: otto})
	for _, root := range []string{atCoffer, atVirtuOZ, atMyPayVerse} {
		if page := others.Get(root + "/staff").Lacks("Last sign-in"); page.Status != http.StatusForbidden {
			t.Errorf("%s answers %d", page.Path, page.Status)
		}
	}
}

func TestALongListOfStaffGoesOn(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_STRICT", "0", "AEVION_RATE_WRITE", "0")
	for i := range console.PageRows {
		b.Grants(b.Joins(fmt.Sprintf("clerk%02d", i)), identity.OnCall)
	}
	first := b.Enters(b.Hires("audrey", identity.Auditor)).Get("/console/staff").Reads("51 people", "clerk48").Lacks("clerk49")
	first.Follows("Next page").Reads("clerk49").Lacks("clerk48", "Next page")
}
