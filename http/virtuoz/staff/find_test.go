package staff_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

func TestTheSearchFindsWhatARoleCanOpen(t *testing.T) {
	h := open(t, "VIRTUOZ_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	b := h.trades()
	ticket := h.post(b.buyer, "/helpdesk/tickets", body{"subject": "No payout", "body": "Where is it?"}, "ticket_id")
	h.imports("reference,amount_minor,currency,details\nWIRE-7,4200,USD,no reference\nFEE,-900,USD,account fee\n")
	admin := h.enters(b.admin)
	pages := map[string]string{
		b.buyer.ID: "/users/" + b.buyer.ID, "Zarina@example.org": "/users/" + b.buyer.ID, b.contract: "/contracts/" + b.contract, ticket: "/tickets/" + ticket,
		b.entry: "/transactions/" + b.entry, "line 1": "/transactions/" + b.entry, "250 USD on " + pagetest.Today(): "/transactions/" + b.entry,
		b.report: "/reports/" + b.report, b.transfer: "/travel-rule/" + b.transfer,
		"WIRE-7": strings.TrimPrefix(admin.Get(root+"/transactions?min=42&max=42").Follows("Bank deposit").Path, root),
	}
	admin.Searches("FEE").Reads("Unmatched debit FEE")
	for _, role := range []string{rbac.Admin, rbac.Auditor, rbac.Compliance, rbac.Operator, rbac.Support, rbac.Editor} {
		c := h.enters(h.registers(role, role))
		for text, page := range pages {
			if got := c.Searches(text); c.Get(root+page).Status != http.StatusOK {
				got.Reads("Nothing was found")
			} else if got.Path != root+page {
				t.Errorf("%s finds %s under %q, want %s", role, got.Path, text, page)
			}
		}
	}
	h.enters(b.buyer).Searches(b.contract).Reads("do not have a role that can open")
}

func TestAllTransactionsAreListedOnce(t *testing.T) {
	h := open(t)
	b := h.trades()
	c := h.enters(h.registers("carl", rbac.Compliance))
	c.Get(root + "/transactions?status=waiting").Reads("1 transaction is waiting")
	c.Get(root+"/transactions/"+b.entry).Presses("Decline", "note", "No such line")
	c.Get(root+"/transactions").Follows("Escrow fund").Presses("Flag the", "reason", "fraud", "note", "Odd")
	const declined, funded = "Manual credit|declined|250.00|USD", "Escrow fund|posted|8000.00|USD"
	today := pagetest.Today()
	for query, want := range map[string][]string{
		"currency=USD&max=8000": {declined, funded}, "status=declined": {declined}, "status=failed": {declined}, "status=flagged": {funded}, "status=pending": nil,
		"user=" + b.buyer.ID + "&min=8000&max=8000&to=" + today: {funded}, "status=flagged&to=2020-01-01": nil, "to=2020-01-01": nil, "from=2999-01-01": nil,
		"user=" + b.buyer.ID + "&from=2999-01-01": nil,
	} {
		got := slices.DeleteFunc(c.Get(root+"/transactions?"+query).Exported("type", "status", "amount", "currency"), func(row string) bool { return strings.HasPrefix(row, "Opening") })
		if !slices.Equal(got, want) {
			t.Errorf("%s has %q, want %q", query, got, want)
		}
	}
	all, own := c.Get(root+"/transactions").Reads("Opening", "8,000.00 USD").Exported("id"), []string{}
	for _, who := range []pagetest.Person{b.buyer, b.seller, b.admin} { // The reader's own are left out.
		own = append(own, c.Get(root+"/transactions?user="+who.ID).Exported("id")...)
	}
	if !slices.Equal(slices.Sorted(slices.Values(all)), slices.Sorted(slices.Values(own))) {
		t.Errorf("the list has %v, and those of the customers have %v", all, own)
	}
	if file := h.enters(h.registers("sam", rbac.Support)).Get(root + "/transactions.csv"); file.Status != http.StatusForbidden {
		t.Errorf("support gets %d for the export", file.Status)
	}

	t.Run("in a browser", func(t *testing.T) {
		r := pagetest.NewReader(t)
		r.Open(h.URL + root + "/transactions")
		r.SignsIn(b.admin)
		r.Reads("Escrow fund", "Export as CSV")
		r.Looks("virtuoz-list")
	})
}

func TestOneBrowserSearchesAndListsInTwoConsoles(t *testing.T) {
	h := open(t)
	b, namesake := h.trades(), h.Joins("zarina")
	h.Wallet(namesake, 8000_00)
	c := h.Enters(h.Hires("dana", identity.MoneyAdmin))
	c.Get("/console/transactions?api=virtuoz").Reads("API must be")
	c.Get(root+"/sign-in").Presses("Sign in", "email", b.admin.Email, "password", pagetest.Password)
	for _, text := range []string{namesake.Email, "8000 " + pagetest.Today()} {
		c.Searches(text).Reads("2 hits", "AEVION", "VirtuOZ")
	}
	c.Get("/console/transactions?api=virtuoz&status=completed&min=8000&max=8000").Reads("1 transaction", "Escrow fund").Lacks("KZT")
	c.Get(root + "/transactions?api=aevion&status=posted&min=8000").Reads("8,000.00 KZT").Lacks("Escrow fund")
}

func TestCoinsAreTracedByTheirHash(t *testing.T) {
	c := openCustodian(t)
	c.receives(1, 6)
	id := c.withdraws("0.25")
	operator := c.enters(c.registers("otto", rbac.Operator))
	operator.Searches(txID(1)).Reads("Crypto deposit of")
	if got := operator.Searches(id).Path; got != root+"/withdrawals/"+id {
		t.Errorf("the id of a withdrawal leads to %s", got)
	}
	support := c.enters(c.registers("sam", rbac.Support))
	support.Searches(txID(1)).Reads("Nothing was found")
	support.Searches(outside).Reads("0.25000000 BTC")
	support.Searches(c.address).Reads("zarina@example.org")
}
