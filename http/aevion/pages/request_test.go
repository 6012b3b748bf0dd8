package pages_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/http/service/page/pagetest"
)

// asks makes a payment request and returns its link.
func asks(b *pagetest.Bank, who pagetest.Person, wallet, memo string, expires time.Duration) (id, link string) {
	b.T.Helper()
	body := map[string]any{"toWalletId": wallet, "amountKzt": 500_000, "memo": memo}
	if expires > 0 {
		body["expiresAt"] = b.Clock.Now().Add(expires)
	}
	asked := pagetest.Call[struct{ ID, PayURL string }](b, who, "/api/qpaynet/requests", body)
	return asked.ID, asked.PayURL
}

func TestAPersonPaysARequest(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	ann, bob := b.Joins("ann"), b.Joins("bob")
	b.Wallet(ann, 1_000_000)
	_, link := asks(b, bob, b.Wallet(bob, 0), "Lunch on Friday", time.Hour)

	r.Open(link)
	r.Reads("bob asks for 5,000.00 KZT", "Lunch on Friday", "Open until")
	r.Fits("request-sign-in")
	r.Writes("E-mail", ann.Email)
	r.Writes("Password", "guess")
	r.Presses("Sign in")
	r.Reads("You are not signed in", "invalid_credentials")
	r.Fits("request-wrong-password")
	r.SignsIn(ann)
	r.Reads("KZT wallet, 10,000.00 KZT", "Fee", "5.00 KZT", "4,995.00 KZT")
	r.Fits("request")
	r.Presses("Pay 5,005.00 KZT")
	r.Reads("You sent 5,000.00 KZT to bob", "Lunch on Friday")
	r.Open(link)
	r.Reads("bob has received 5,000.00 KZT")
	r.Fits("request-paid")
}

func TestARightToLeftNameLeavesTheBalanceBehindIt(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	ann, bob := b.Joins("ann"), b.Joins("bob")
	b.Send(http.MethodPost, ann, "/api/qpaynet/wallets", map[string]any{"name": "ארנק שלי"})
	_, link := asks(b, bob, b.Wallet(bob, 0), "Lunch\u202e", time.Hour)

	r.Open(link)
	r.SignsIn(ann)
	r.Reads("\u2067ארנק שלי\u2069, 0.00 KZT", "Lunch\ufffd")
}

func TestARequestSaysWhyItCannotBePaid(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	ann, bob := b.Joins("ann"), b.Joins("bob")
	b.Wallet(ann, 100_000)
	wallet := b.Wallet(bob, 0)

	_, late := asks(b, bob, wallet, "", time.Hour)
	id, cancelled := asks(b, bob, wallet, "", 0)
	b.Send(http.MethodDelete, bob, "/api/qpaynet/requests/"+id, struct{}{})
	r.Open(cancelled)
	r.Reads("bob has cancelled this request")
	r.Fits("request-cancelled")
	r.Open(b.URL + "/qpaynet/r/pay_0123456789abcdef")
	r.Reads("There is no such payment request")

	_, link := asks(b, bob, wallet, strings.Repeat("Lunch", 14), 0)
	r.Open(link)
	r.SignsIn(ann)
	r.Reads("There is too little money in this wallet", "5,005.00 KZT are needed", "Top up 4,005.00 KZT")
	r.Fits("request-too-little")
	r.Presses("Sign out")
	r.SignsIn(bob)
	r.Reads("This wallet cannot pay", "cannot_pay_own_request")
	b.Clock.Advance(time.Hour)
	r.Open(late)
	r.Reads("bob asked for 5,000.00 KZT", "This request has expired")
}

func TestAStrangerOpensAnAccountTopsUpAndPays(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	bob := b.Joins("bob")
	_, link := asks(b, bob, b.Wallet(bob, 0), "Lunch", 0)

	r.Open(link)
	r.Presses("Open an account")
	r.Fits("open-account")
	r.Writes("E-mail", "carol@example.org")
	r.Writes("Password", pagetest.Password)
	r.Presses("Open an account")
	r.Presses("Open a KZT wallet")
	r.Presses("Top up 5,005.00 KZT")
	r.Reads("Top up 5,005.00 KZT", "no real money moves")
	r.Fits("deposit")
	r.Presses("Pay 5,005.00 KZT")
	r.Reads("5,005.00 KZT are in your wallet")
	r.Fits("deposit-paid")
	r.Presses("Back to the payment request")
	r.Presses("Pay 5,005.00 KZT")
	r.Reads("You sent 5,000.00 KZT to bob")

	r.Open(b.URL + "/qpaynet/deposit?cancelled=1")
	r.Reads("Nothing was paid")
	r.Fits("deposit-cancelled")
}
