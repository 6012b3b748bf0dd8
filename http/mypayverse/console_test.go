package mypayverse_test

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/settings"
	"coffer/http/api/clock/clocktest"
	"coffer/http/api/secret"
	"coffer/http/service/page/pagetest"
	"coffer/store"
)

func TestTwoPeopleDecidePauseAndRotate(t *testing.T) {
	f := open(t, builtIn, "AEVION_FOUR_EYES", "1")
	ada, olga, customer := f.enters(f.admin), f.enters(f.joins("olga", "owner")), root+"/customers/"+f.id
	own := f.pays("1500.5", f.wallet)
	ada.Get(root).Reads("Nothing waits for you", "Waiting for another person")
	ada.Get(root + "/transactions/" + own).Reads("Cancel…").Lacks("Approve…")
	card := olga.Get(root).Reads("1 decision waits for you", "The hot wallet holds enough", f.wallet, pagetest.Hostile)
	card.Presses("Send 1,500.5 TEST")
	card.Presses("Send 1,500.5 TEST").Follows("Watch the payout").Reads("completed", "Decided by olga@example.org",
		"Requested by", "Approved by olga@example.org", "Included in block").Lacks("Cancel…")
	olga.Get(customer).Reads("998,499.5 TEST").Presses("Sweep deposits").Reads("1,000,000 TEST")

	f.pays("2000000", address("1"))
	olga.Get(root).Reads("too low for this payout").Presses("Send").Reads("Not sent", "Insufficient hot wallet balance")
	olga.Get(root).Presses("Reject the payout").Reads("Nothing waits for you")
	olga.Get(root+"/transactions?status=REJECTED").Reads("1 transaction", "2,000,000 TEST")

	olga.Get(customer).Presses("Pause payouts").Reads("is paused")
	f.pays("5", address("1"))
	f.pays("6", address("1"))
	olga.Get(root+"/customers").Reads("1 customer needs attention", "Paused")
	olga.Get(root+"/pending").Reads("2 transactions", "The customer’s payouts are paused").Follows("Payout").Presses("Cancel the payout").Reads("6 TEST: cancelled")
	olga.Get(customer).Presses("Resume payouts").Reads("Another approval is needed", "is paused")
	ada.Get(customer).Presses("Resume payouts").Reads("Payouts have resumed", "999,995 TEST").Lacks("is paused")

	hot := f.call(http.MethodGet, "/customers/"+f.id, nil, "hotwalletAddress")
	olga.Get(customer).Presses("Rotate the hot wallet").Reads("Another approval is needed", hot)
	ada.Get(customer).Presses("Rotate the hot wallet").Reads("There is a new hot wallet").Lacks(hot)
}

func TestTheConsoleAsksAnOwnerForASecondFactor(t *testing.T) {
	f := open(t, builtIn)
	olga, vic := f.joins("olga", "owner"), f.joins("vic", "viewer")
	payout := f.pays("500", address("1"))
	reports(f, settings.UpdateSettings, settings.Update{By: "test", Changes: []settings.Change{{Name: settings.MyPayVerseMFA.Name, Text: "1"}}})
	f.enters(vic).Get(root + "/customers").Reads("Acme")
	weak := f.enters(olga)
	for _, page := range []string{"", "/waiting", "/waiting/" + payout, "/pending", "/transactions", "/transactions/" + payout, "/customers", "/customers/" + f.id} {
		weak.Get(root+page).Reads("Set up a second factor").Lacks("Acme", "TEST")
	}
	offer := weak.Get(root).Presses("Show the key", "password", pagetest.Password)
	code, err := secret.AppCode(offer.Code()[0], clocktest.Now())
	if err != nil {
		t.Fatal(err)
	}
	done := offer.Presses("Turn", "code", code[:3]+"\u00a0"+code[3:])
	done.Follows("Open the console").Reads("1 decision waits for you")

	form := f.Stranger().Get(root).Presses("Sign in", "email", olga.Email, "password", pagetest.Password).Reads("Send a new code from your authenticator app")
	recovery := strings.ReplaceAll(strings.ToLower(strings.Fields(done.Code()[0])[0]), "-", " – ")
	form.Presses("Sign in", "password", pagetest.Password, "code", recovery).Presses("Send 500 TEST").Reads("Approved 500 TEST")
}

func TestTheConsoleOffersNoApprovalForAnAccountThatOneHasLetIn(t *testing.T) {
	f := open(t, builtIn, "AEVION_FOUR_EYES", "1", "MYPAYVERSE_INDEPENDENT_APPROVAL", "1")
	olga := f.enters(f.joins("olga", "owner"))
	payout := f.pays("500", address("1"))
	olga.Get(root).Reads("Nothing waits for you", "Waiting for another person")
	olga.Get(root + "/transactions/" + payout).Lacks("Approve…")
}

func TestPagesShowOnlyTheReadersCustomers(t *testing.T) {
	f := open(t, builtIn)
	payout := f.pays("500", address("1"))
	vic, eve := f.enters(f.joins("vic", "viewer")), f.joins("eve", "")
	ofAEVION := f.Enters(f.Joins("eve")) // with the same address and password
	stranger := f.enters(eve)
	for _, page := range []string{"/waiting", "/waiting/" + payout, "/transactions", "/transactions/" + payout, "/customers", "/customers/" + f.id} {
		vic.Get(root+page).Reads("Acme").Lacks("Approve…", "Cancel…", "Pause…")
		stranger.Get(root+page).Lacks("Acme", "TEST")
		ofAEVION.Get(root + page).Reads("Sign in to MyPayVerse")
	}
	vic.Get("/console/ledger").Reads("Sign in to Coffer")
	vic.Get(root).Presses("Sign out").Reads("You are signed out")

	form := vic.Get(root).Follows("Forgot your password?").Presses("Mail the code", "email", eve.Email)
	form.Presses("Change the password", "email", eve.Email, "otp", f.mailedCode()[:3]+"-"+f.mailedCode()[3:], "password", "another").Reads("Your password is changed")
	stranger.Get(root).Reads("Sign in to MyPayVerse")
}

// stuck makes a payout that was signed before the node of its chain went away.
func (f *firm) stuck() string {
	hot := f.call(http.MethodGet, "/customers/"+f.id, nil, "hotwalletAddress")
	start, next := hotwallet.Block{Number: 1, Hash: hash("1")}, hotwallet.Block{Number: 2, Hash: hash("2")}
	const funds = "123456789012345678901234"
	reports(f, hotwallet.Pin, hotwallet.Contact{Customer: f.id, Start: start, Chain: hotwallet.Chain{ID: 1337, Genesis: hash("a"), TokenKnown: true, Decimals: 18, Symbol: "USDT"}})
	reports(f, hotwallet.Observe, hotwallet.Report{
		Customer: f.id, After: start, To: next, Head: 2, PayoutCost: "1000", Accounts: []hotwallet.Account{{Address: hot, Tokens: funds, Coins: "3000"}},
		Logs: []hotwallet.Log{{Hash: hash("d"), Block: 2, From: address("9"), To: hot, Amount: funds}},
	})
	id := f.pays("5", address("1"))
	signature := hotwallet.Signature{Sender: hot, Transaction: store.ID(id), Variant: hotwallet.Variant{Hash: hash("e"), Raw: []byte{1}}}
	reports(f, hotwallet.Sign, hotwallet.Signing{Customer: f.id, Signatures: []hotwallet.Signature{signature}})
	reports(f, hotwallet.Note, hotwallet.Trouble{Customer: f.id, Raise: []hotwallet.Code{hotwallet.RPCUnavailable}})
	return id
}

func TestAPayerAsksForAHigherFee(t *testing.T) {
	f := open(t, away)
	page := root + "/transactions/" + f.stuck()
	f.enters(f.joins("vic", "viewer")).Get(page).Reads("Signed with nonce 0").Lacks("Speed up…")
	f.enters(f.joins("pat", "payer")).Get(page).Presses("Raise the fee").Reads("Requested a higher fee")
}

func TestAStuckPayoutSaysWhyInABrowser(t *testing.T) {
	f := open(t, away)
	id := f.stuck()
	f.pays("500.123456789012345678", address("1"))
	cancelled := f.Send(http.MethodPost, f.admin, "/api/v1/assetsTransaction/withdraw/cancel", body{"transactionId": id})
	if !strings.Contains(string(cancelled), `"Withdraw cancellation pending"`) {
		t.Errorf("a signed payout is cancelled with %s", cancelled)
	}
	r := pagetest.NewReader(t)
	r.Open(f.URL + root)
	r.Writes("E-mail", f.admin.Email)
	r.Writes("Password", pagetest.Password+"\r")
	r.Reads("1 decision waits for you")
	r.Presses("Approve…")
	r.Looks("mypayverse-waiting")
	for _, page := range [][3]string{
		{"pending", "/pending", "is unreachable"}, {"transactions", "/transactions", "3 transactions"}, {"payout", "/transactions/" + id, "Signed with nonce 0"},
		{"customers", "/customers", "GAS_LOW"}, {"customer", "/customers/" + f.id, "fewer than 50 payouts"},
	} {
		r.Open(f.URL + root + page[1])
		r.Reads(page[2])
		r.Looks("mypayverse-" + page[0])
	}
}
