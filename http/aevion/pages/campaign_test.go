package pages_test

import (
	"strings"
	"testing"

	"coffer/http/service/page/pagetest"
)

// collects makes a campaign that takes donations. The administrator approves it.
func collects(b *pagetest.Bank, organizer, admin pagetest.Person, title string) (id string) {
	b.T.Helper()
	id = pagetest.Call[struct{ ID string }](b, organizer, "/api/qgood/campaigns", map[string]any{
		"title": title, "targetKzt": 2_000_000, "description": "A school library for a village by the sea.\n\nEvery book counts.", "imageUrl": "https://example.org/track.png",
	}).ID
	pagetest.Call[struct{}](b, admin, "/api/qgood/campaigns/"+id+"/approve", struct{}{})
	return id
}

func TestAPersonGivesToACampaignAndIsThanked(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t, "QGOOD_ADMIN_EMAILS", "admin@example.org")
	admin, olga, ann, bob := b.Joins("admin"), b.Joins("olga"), b.Joins("ann"), b.Joins("bob")
	b.Wallet(bob, 1_000_000)
	id := collects(b, olga, admin, "Books for <b>Aral</b>")
	thanks := pagetest.Call[struct{ ThankYouURL string }](b, bob, "/api/qgood/campaigns/"+id+"/donations",
		map[string]any{"amountKzt": 250_000, "anonymous": false, "message": strings.Repeat("Keepgoing", 12)}).ThankYouURL

	r.Open(b.URL + "/qgood/" + id)
	r.Reads("Books for <b>Aral</b>", "2,500.00 KZT of 20,000.00 KZT, 1 donor", "Every book counts.", "bob gave 2,500.00 KZT", "Keepgoing")
	r.Fits("campaign")
	r.Presses("Give to this campaign")
	r.SignsIn(ann)
	r.Presses("Open a KZT wallet")
	r.Writes("Amount", "5 000,5")
	r.Presses("Give")
	r.Presses("Top up 5,000.50 KZT")
	r.Presses("Pay 5,000.50 KZT")
	r.Presses("Back to the campaign")
	r.Presses("Give to this campaign")
	r.Writes("Amount", "5000.5")
	r.Writes("Message, for everybody to read", "For the kids")
	r.Fits("campaign-give")
	r.Presses("Give")
	r.Reads("Thank you", "7,500.50 KZT of 20,000.00 KZT, 2 donors")
	r.Fits("thanks")
	r.Presses("The campaign")
	r.Reads("Somebody gave 5,000.50 KZT", "For the kids")

	r.Open(thanks)
	r.Presses("Your receipt")
	r.Reads("You have no such receipt")
	r.Presses("Sign out")
	r.Presses("Your receipt")
	r.SignsIn(bob)
	r.Reads("2,500.00 KZT", "bob", "vnx_")
	r.Fits("thanks-receipt")
	r.Open(b.URL + "/qgood/cmp_0123456789abcdef")
	r.Reads("There is no such campaign")
	b.Send("POST", olga, "/api/qgood/campaigns/"+id+"/close", struct{}{})
	r.Open(b.URL + "/qgood/" + id)
	r.Reads("Closed on")
	r.Fits("campaign-closed")
}

func TestACampaignInYenHasNoCentsAndGuessesNoAmount(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t, "QGOOD_ADMIN_EMAILS", "admin@example.org", "QPAYNET_CURRENCIES", "KZT,JPY")
	admin, olga, ann := b.Joins("admin"), b.Joins("olga"), b.Joins("ann")
	wallet := pagetest.Call[struct{ ID string }](b, ann, "/api/qpaynet/wallets", map[string]any{"currency": "JPY"}).ID
	pagetest.Call[struct{}](b, ann, "/api/qpaynet/deposit", map[string]any{"walletId": wallet, "amount": 9000})
	id := pagetest.Call[struct{ ID string }](b, olga, "/api/qgood/campaigns", map[string]any{
		"title": "Books for Aral", "currency": "JPY", "targetCents": 2_000_000, "description": "A school library for a village by the sea.",
	}).ID
	pagetest.Call[struct{}](b, admin, "/api/qgood/campaigns/"+id+"/approve", struct{}{})

	r.Open(b.URL + "/qgood/" + id)
	r.Presses("Give to this campaign")
	r.SignsIn(ann)
	r.Writes("Amount", "2,500")
	r.Presses("Give")
	r.Reads("The donation was not made", "The amount is ambiguous: write 2500 if you mean thousands.")
	r.Open(b.URL + "/qgood/" + id)
	r.Presses("Give to this campaign")
	r.Writes("Amount", "2500")
	r.Presses("Give")
	r.Reads("Thank you", "2,500 JPY of 2,000,000 JPY")
}
