package pages_test

import (
	"testing"

	"coffer/http/service/page/pagetest"
)

// checkout begins a top-up and returns its page.
func checkout(b *pagetest.Bank, of pagetest.Person, provider string) (page string) {
	b.T.Helper()
	body := map[string]any{"walletId": b.Wallet(of, 0), "amountKzt": 500_500, "provider": provider}
	return pagetest.Call[struct{ URL string }](b, of, "/api/qpaynet/deposit/checkout", body).URL
}

func TestATopUpIsFollowed(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	ann := b.Joins("ann")
	r.Open(checkout(b, ann, "stub"))
	r.Reads("Sign in to see the status of your top-up")
	r.SignsIn(ann)
	r.Reads("Top up 5,005.00 KZT", "no real money moves")
	r.Fits("deposit")
	r.Presses("Pay 5,005.00 KZT")
	r.Reads("5,005.00 KZT are in your wallet")
	r.Fits("deposit-paid")
	r.Presses("Receipt")
	r.Reads("You topped up 5,005.00 KZT")
	r.Open(b.URL + "/qpaynet/deposit?cancelled=1")
	r.Reads("Nothing was paid")
	r.Fits("deposit-cancelled")
}

func TestATopUpByBankSaysWhereTheMoneyGoes(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t, "QPAYNET_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	ann := b.Joins("ann")
	r.Open(checkout(b, ann, "bank"))
	r.SignsIn(ann)
	r.Reads("Transfer 5,005.00 KZT from your bank", "Example LLP", "KZ86125KZT5004100100", "Reference")
	r.Fits("deposit-bank")
}
