package journeys_test

import (
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
)

// community is a customer with one of everything, and hostile texts in all of it.
type community struct {
	ann            pagetest.Person
	campaign, vote string
}

func newCommunity(b *pagetest.Bank, admin pagetest.Person) community {
	type body = map[string]any
	const text = pagetest.Hostile
	post := func(who pagetest.Person, path string, with body) string {
		return pagetest.Call[struct{ ID string }](b, who, path, with).ID
	}
	c := community{ann: b.Joins("ann")}
	b.Wallet(c.ann, 500_000)
	post(c.ann, "/api/qpaynet/wallets", body{"name": text, "currency": "USD"})
	post(c.ann, "/api/qmaskcard/masks", body{"label": "her own business", "spendLimitCents": 12_345, "currency": "KZT"})
	c.campaign = post(admin, "/api/qgood/campaigns", body{"title": "Wells " + text, "description": text, "targetKzt": 900_000})
	post(admin, "/api/qgood/campaigns/"+c.campaign+"/approve", body{})
	post(admin, "/api/qgood/matching-pools", body{"label": text, "walletId": b.Wallet(admin, 50_000), "totalCents": 50_000, "matchRatio": 0.5})
	for _, amount := range []int{10_000, 2_000} {
		post(c.ann, "/api/qgood/campaigns/"+c.campaign+"/donations", body{"amount": amount, "message": text})
	}
	c.vote = post(c.ann, "/api/qchaingov/proposals", body{
		"title": "Colour " + text, "summary": text, "body": text, "voteMode": "ranked-choice", "options": []string{"green", text},
	})
	return c
}

func TestStaffLookAfterPeople(t *testing.T) {
	b := pagetest.Open(t, "QPAYNET_WEBHOOK_RETRY", "1s")
	timur := b.Joins("timur")
	b.Grants(timur, identity.MoneyAdmin, identity.QGoodAdmin, identity.QChainGovAdmin, identity.QashOperator)
	c := newCommunity(b, timur)
	hookAndMail(b, c.ann, b.URL+"/nobody")
	enrolAtPartner(b, b.Enters(timur))
	r := pagetest.NewReader(t)
	r.Enters(b, timur)
	goes := func(link, name string, reads ...string) {
		t.Helper()
		r.Presses(link)
		r.Reads(reads...)
		r.Looks(name)
	}

	goes("Customers", "customers", "AEVION has 2 customers")
	r.Presses("ann")
	r.Presses("Freeze…")
	r.Writes("Reason", pagetest.Hostile)
	goes("Freeze the wallet", "customer", "The wallet is frozen", "Unfreeze…", "4,880.00 KZT", "120.00 KZT of", "123.45 KZT")
	goes("Campaigns and votes", "campaigns", "1 campaign and 0 votes are open", "50.00 %")
	goes("Wells", "campaign", "180.00 KZT of 9,000.00 KZT raised from 2 donors")
	r.Presses("Campaigns and votes")
	goes("Colour", "vote", "First choices", "green")
	goes("Partners of Qash", "partners", "Qash has 1 partner", "−1,500.00 USD")
	goes("Acme", "partner", "User balances", "Revoke…")
	goes("Mails and webhooks", "deliveries", "All mails")
	goes("test", "delivery", "Event id", "/nobody")
	r.Presses("Mails and webhooks")
	goes("All mails", "mails", " created")
	goes("Choose a new password", "mail", "/auth/reset?token=")
	r.Open(b.URL + "/console/customers/" + timur.ID)
	r.Reads("Chrome on ")
}

func TestACustomerIsSuspendedAndRestored(t *testing.T) {
	b := pagetest.Open(t)
	ann, timur := b.Joins("ann"), b.Joins("timur")
	b.Grants(timur, identity.MoneyAdmin)
	b.Wallet(ann, 100)
	b.Enters(timur).Get("/console/customers/"+ann.ID).Lacks("Ended ").
		Presses("Suspend the account", "reason", "no").Reads("Not suspended").
		Presses("Suspend the account", "reason", "stolen telephone").Reads("cannot send or receive money", "Suspended with its owner", "Ended ").
		Presses("Restore the account", "reason", "found again").Reads("Active, primary").
		Presses("Freeze the wallet", "reason", "court order").Reads("Frozen court order").
		Presses("Unfreeze the wallet", "reason", "it was lifted").Reads("Active, primary")
}

func TestCampaignsAndVotesAreAdministered(t *testing.T) {
	b := pagetest.Open(t)
	dana := b.Joins("dana")
	b.Grants(dana, identity.QGoodAdmin, identity.QChainGovAdmin)
	c, staff := newCommunity(b, dana), b.Enters(dana)
	staff.Get("/console/campaigns").Presses("Pause the pool").Presses("Resume the pool").Reads("Pause…").
		Follows("Wells").Reads("Anonymous").Lacks(c.ann.Email, c.ann.ID).
		Presses("Refund 20.00 KZT", "reason", "given twice").Reads("150.00 KZT of").
		Presses("Pay the organizer", "amount", "100.50").Reads("Not paid out 49.50 KZT").Lacks("Refund…").
		Presses("Close the campaign").Reads("Closed.")
	staff.Get("/console/campaigns?list=closed").Reads("Wells")

	vote := staff.Get("/console/votes/" + c.vote).Reads("Author " + c.ann.ID).Presses("Open the vote").Reads("Quorum not reached yet")
	b.Send(http.MethodPost, c.ann, "/api/qchaingov/proposals/"+c.vote+"/votes", map[string]any{"ranking": []string{"green"}})
	vote.Presses("End the vote").Reads("Passed: green", "Ballots 1 of 2")
}

func TestEachRoleSeesItsOwnPeople(t *testing.T) {
	b := pagetest.Open(t)
	admin := b.Joins("admin")
	b.Grants(admin, identity.RoleNames(identity.AEVION)...)
	c, all := newCommunity(b, admin), b.Enters(admin)
	partner, user := enrolAtPartner(b, all)
	hookAndMail(b, c.ann, b.URL+"/nobody")
	delivery := all.Get("/console/deliveries").Follows("test").Path[len("/console"):]
	pages := map[string][]string{
		identity.MoneyAdmin:   {"/customers?tenant=aevion", "/customers/" + c.ann.ID, "/deliveries?tenant=aevion", delivery, "/mails?which=waiting", "/mails/0"},
		identity.QashOperator: {"/customers?tenant=" + partner, "/customers/" + user, "/deliveries?tenant=" + partner, "/partners", "/partners/" + partner},
		identity.QGoodAdmin:   {"/campaigns", "/campaigns/" + c.campaign, "/votes/" + c.vote},
		identity.OnCall:       nil,
		identity.Auditor:      nil,
	}
	for role := range pages {
		who := b.Joins(role)
		b.Grants(who, role)
		reader := b.Enters(who)
		for owner, paths := range pages {
			for _, path := range paths {
				page := reader.Get("/console" + path).Lacks("her own business")
				if opens := role == owner || role == identity.Auditor; opens != (page.Status == http.StatusOK) || page.Status >= http.StatusInternalServerError {
					t.Errorf("%s answers %d to %s", path, page.Status, role)
				}
				if role == identity.Auditor {
					page.Lacks("…")
				}
			}
		}
		if status := reader.Do(http.MethodPost, "/console/partners/"+partner, nil).Status; (status == http.StatusOK) != (role == identity.QashOperator) {
			t.Errorf("%s asks for a key and gets %d", role, status)
		}
	}
	for _, path := range []string{"/customers/%00", "/customers?tenant=x", "/deliveries/aevion/x", "/mails/999", "/partners/qash", "/votes/x", "/campaigns/x"} {
		all.Get("/console" + path).Reads("There is no such page")
	}
}
