package pages_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
)

func TestACustomerReportsAChargeAndStaffDismissTheReport(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	ann, shop, dana := b.Joins("ann"), b.Joins("shop"), b.Joins("dana")
	b.Grants(dana, identity.MoneyAdmin)
	wallet := b.Wallet(ann, 1_000_000)
	issuesCard(b, ann, "Spare", wallet)
	card := issuesCard(b, ann, "Music "+pagetest.Hostile, wallet)
	for range 10 {
		chargesCard(b, shop, card, "Old shop", 100)
	}
	chargesCard(b, shop, card, "Strange "+pagetest.Hostile, 123_456)

	r.Open(b.URL + "/dashboard")
	r.Reads("Sign in to see")
	r.Looks("dashboard-sign-in")
	r.SignsIn(ann)
	r.Reads("8,755.44 KZT", "Music "+pagetest.Hostile, "Strange "+pagetest.Hostile, "Card payment", "−1,234.56 KZT")
	r.Presses("More payments")
	r.Reads("Top-up")
	r.Presses("This was not me")
	r.Reads("A report alone does not refund the money")
	r.Looks("dashboard")
	r.Presses("Report it and revoke the card")
	r.Reads("The charge is reported, and the card is revoked", "You have reported it", "8,755.44 KZT")
	r.Presses("Revoke")
	r.Presses("Yes, revoke it")
	r.Reads("The card is revoked", "You have no active virtual card")
	r.Looks("dashboard-reported")

	b.Enters(dana).Get("/console").Follows("Fraud reports").Reads("1,234.56 KZT").
		Presses("Dismiss the report", "reason", "She has found the receipt").Reads("Dismissed the report", "She has found the receipt").Lacks("Dismiss…")
	r.Open(b.URL + "/dashboard")
	r.Reads("The bank has dismissed your report")
}

func TestEverybodySeesTheActiveCampaigns(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t, "QGOOD_ADMIN_EMAILS", "admin@example.org")
	r.Open(b.URL + "/qgood")
	r.Reads("No campaign is open")
	admin, olga := b.Joins("admin"), b.Joins("olga")
	closed := collects(b, olga, admin, "Over and done")
	b.Send("POST", olga, "/api/qgood/campaigns/"+closed+"/close", struct{}{})
	collects(b, olga, admin, "Books for <b>Aral</b>")
	r.Open(b.URL + "/qgood")
	r.Reads("1 campaign takes donations", "0.00 KZT of 20,000.00 KZT, 0 donors")
	r.Looks("campaigns")
	r.Presses("Books for <b>Aral</b>")
	r.Reads("Every book counts.")
}
