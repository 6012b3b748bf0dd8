package pages_test

import (
	"testing"

	"coffer/http/service/page/pagetest"
)

func TestALinkToAReceiptOpensIt(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	ann, bob := b.Joins("ann"), b.Joins("bob")
	from, to := b.Wallet(ann, 12_345_600), b.Wallet(bob, 0)
	sent := pagetest.Call[struct{ ReceiptURL string }](b, ann, "/api/qpaynet/transfer",
		map[string]any{"fromWalletId": from, "toWalletId": to, "amountKzt": 2_500_001, "memo": "<b>Rent</b> & more"})

	r.Open(sent.ReceiptURL)
	r.Reads("Sign in to see it")
	r.Fits("receipt-sign-in")
	r.SignsIn(bob)
	r.Reads("You have no such receipt", "Signed in as bob@example.org")
	r.Fits("receipt-of-others")
	r.Presses("Sign out")
	r.Reads("Sign in to see it")
	r.SignsIn(ann)
	r.Reads("You sent 25,000.01 KZT to bob", "<b>Rent</b> & more", "25.01 KZT", "25,025.02 KZT", "vnx_")
	r.Fits("receipt")
}
