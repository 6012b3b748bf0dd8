package bank_test

import (
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/store"
)

func TestTwoPeopleDecideOnARefundAndAPayout(t *testing.T) {
	r, o := pagetest.NewReader(t), consoletest.OpenOffice(t)
	paid, timur := o.Transfer(o.Wallet(o.Joins("bob"), 0), 100_000), o.Enters(o.Timur)
	payout := o.Payout(200_000)

	r.Enters(o.Bank, o.Dana)
	r.Open(o.URL + "/console/search?q=" + paid)
	r.Presses("Refund up to")
	r.Reads("1,000.00 KZT can be refunded", "1.00 KZT, not refunded")
	r.Presses("Refund a part…")
	r.Writes("Amount in KZT", "400.50")
	r.Writes("Reason", pagetest.Hostile)
	r.Looks("refund")
	r.Presses("Refund this part")
	r.Reads("A second person must approve this", "1 decision waits for you", "First payout to this account", "remaining balance 6,997.00 KZT", pagetest.Hostile, "Waiting for another person")
	r.Looks("waiting")
	r.Presses("Approve…")
	r.Presses("Send 2,000.00 KZT")
	r.Reads("Approved 2,000.00 KZT to ann", "Nothing waits for you", "Waiting for the bank")

	card := timur.Get(consoletest.WaitingPath).Reads("Waiting for you 1", "dana asked today", pagetest.Hostile, "bob, whose balance will be 599.50 KZT")
	for range 2 {
		card.Presses("Refund 400.50 KZT").Reads("Refunded 400.50 KZT from bob to ann")
	}
	timur.Get("/console/refund/" + paid).Reads("This payment cannot be refunded")
	if _, err := o.Operator.ExportPayouts(t.Context(), identity.AEVION, "csv", 0, io.Discard); err != nil {
		t.Fatal(err)
	}
	card = timur.Get(payout).Reads("remaining balance 7,397.50 KZT", "The payout is in payout file 1").Lacks("Reject…")
	card.Presses("Mark 2,000.00 KZT paid", "externalRef", "BANK-7")
	card.Presses("Mark 2,000.00 KZT paid", "externalRef", "BANK-7").Follows("Payout paid manually").Reads("Another person must decide this item", "You asked").Lacks("Approve…", "Reject…")

	r.Open(o.URL + consoletest.WaitingPath)
	r.Reads("1 decision waits for you")
	r.Presses("Payout paid manually")
	r.Reads("This item needs your decision", "BANK-7", "No imported statement shows this")
	r.Presses("Approve…")
	r.Looks("waiting-card")
	r.Presses("Mark 2,000.00 KZT paid")
	r.Reads("Marked 2,000.00 KZT paid", "Nothing waits for you")
	timur.Get(payout).Reads("This item is not in your queue")
}

func TestEveryQueueIsWorkedOff(t *testing.T) {
	o := consoletest.OpenOffice(t, "AEVION_WEBHOOK_ALLOW_PRIVATE", "1", "QPAYNET_WEBHOOK_RETRY", "1s")
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)

	consoletest.BankStates(o.Bank, identity.AEVION, "LESS,40000,KZT,"+o.Announce(50_000)+"\nSTRAY,700,KZT,gift")
	dana.Get(consoletest.WaitingPath).Reads("This line’s amount differs from that of the payment").Presses("Credit 400.00 KZT").
		Presses("Dismiss the line", "reason", pagetest.Hostile).Reads("Nothing waits for you")
	timur.Get(consoletest.WaitingPath).Reads("2 decisions wait", "differs from the 500.00 KZT that the customer announced", pagetest.Hostile).
		Presses("Credit 400.00 KZT").Reads("Credited 400.00 KZT to ann").Presses("Dismiss the line").Reads("Nothing waits for you")
	deposit := "Deposit " + o.Announce(30_000)
	dana.Get(consoletest.WaitingPath).Follows(deposit).Presses("Credit", "externalRef", "SEEN", "amount", "300").Lacks(deposit)
	timur.Get(consoletest.WaitingPath).Reads("Credit 300.00 KZT").Presses("Reject request", "reason", "not on the statement").Reads(deposit)

	submission := map[string]any{"fullName": pagetest.Hostile, "iin": "900101300123"}
	o.Create("/api/qpaynet/kyc/submit", submission)
	stale := dana.Get(consoletest.WaitingPath).Reads("900101300123", "The submitted name differs")
	stale.Presses("Reject submission", "reason", "no name").Reads("Rejected the submission")
	o.Create("/api/qpaynet/kyc/submit", submission)
	stale.Presses("Verify customer").Reads("Not verified")
	dana.Get(consoletest.WaitingPath).Presses("Verify customer").Reads("Verified ann")

	campaign := "/api/qgood/campaigns/" + o.Create("/api/qgood/campaigns", map[string]any{"title": pagetest.Hostile, "targetKzt": 2_000_000, "description": "A library for a village by the sea."})
	dana.Get(consoletest.WaitingPath).Reads("A library").Presses("Publish campaign").Reads("Published the campaign")
	bob := o.Joins("bob")
	paid := o.Transfer(o.Wallet(bob, 0), 100_000)
	gift := pagetest.Call[struct{ DonationID string }](o.Bank, bob, campaign+"/donations", map[string]any{"amountKzt": 50_000}).DonationID
	o.Send(http.MethodPost, o.Dana, campaign+"/disburse", map[string]any{"amountKzt": 20_000})
	o.Send(http.MethodPost, o.Dana, "/api/qgood/donations/"+gift+"/refund", map[string]any{"reason": "by mistake"})
	o.Send(http.MethodPost, o.Dana, "/api/qpaynet/admin/refund/bulk", map[string]any{"items": []any{map[string]any{"txId": paid}}})
	timur.Get(consoletest.WaitingPath).Presses("Pay 200.00 KZT").Reads("Paid 200.00 KZT", "balance no longer covers the amount", "Refund 1: The amount is more than is left to refund")
	dana.Get("/console/refund/"+paid).Reads("balance would fall below zero").Presses("Refund this part", "reason", "no amount").Reads("Not refunded", "field amount")

	o.Create("/api/qpaynet/webhook-subs/"+o.Create("/api/qpaynet/webhook-subs", map[string]any{"url": "https://127.0.0.1:1/hook"})+"/test", map[string]any{})
	for end := time.Now().Add(2 * time.Minute); !strings.Contains(dana.Get(consoletest.WaitingPath).Text, "could not be delivered") && time.Now().Before(end); {
		time.Sleep(100 * time.Millisecond)
	}
	dana.Get(consoletest.WaitingPath).Reads("127.0.0.1:1/hook").Presses("Send the webhook again").Reads("is being sent again")
}

func TestPayoutsAreShownOldestFirstAndOnlyToWhoMaySeeThem(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana := o.Enters(o.Dana)
	dana.Get(o.Payout(10_000)).Presses("Send 100.00 KZT")
	usual, large := o.Payout(30_000), o.Payout(40_000)
	dana.Get(usual).Reads("Checked", "1 payout in 90 days").Lacks("Look at this first")
	for i := range 4 {
		o.Payout(10_001 + i)
	}
	o.Send(http.MethodPost, o.Ann, "/api/auth/password/change", map[string]string{"currentPassword": pagetest.Password, "newPassword": "another long sentence"})
	o.Stranger().Do(http.MethodPost, "/console/sign-in", url.Values{"email": {o.Ann.Email}, "password": {"another long sentence"}}, "User-Agent", "Thief/1")
	dana.Get(large).Reads("4 times the customer’s largest", "Password changed today", "from a new device today")

	dana.Get(consoletest.WaitingPath).Reads("6 decisions wait", "Waiting for you 6").Lacks("Approve…").Follows("Payout to ann").Reads("Send 300.00 KZT").
		Presses("Reject payout", "reason", "call us").Reads("5 decisions wait", "Approve…")

	if _, err := o.Operator.ChangeUser(t.Context(), "revoke", identity.AEVION, o.Timur.ID, identity.MoneyAdmin); err != nil {
		t.Fatal(err)
	}
	o.Grants(o.Timur, identity.OnCall, identity.QashOperator)
	other := o.Enters(o.Timur)
	other.Get(consoletest.WaitingPath).Lacks("Payout")
	for path, status := range map[string]int{large: http.StatusNotFound, "/console/refund/tx_1": http.StatusForbidden} {
		if got := other.Get(path).Status; got != status {
			t.Errorf("%s answers %d to other roles, not %d", path, got, status)
		}
	}
	o.Grants(o.Timur, identity.Auditor)
	other.Get(large).Reads("+77015554821").Lacks("Approve…", "Reject…")
	dana.Get("/console/refund/tx_1").Reads("There is no such page")
}

func TestAlarmsAndDangerousActsWaitForOnCall(t *testing.T) {
	b := pagetest.Open(t)
	onCall := b.Enters(b.Hires("otto", identity.OnCall))
	operate := func(command string, input []byte) {
		olga := fsm.Actor{Kind: fsm.Operator, ID: "olga", From: "olga@n1"}
		if _, err := b.Node.Propose(t.Context(), fsm.Request{RequestID: fsm.NewRequestID(), Actor: olga, Command: command, Payload: input}); err != nil {
			t.Fatal(err)
		}
	}
	for _, value := range []string{"1", "0"} { // to end dual control takes two
		operate(settings.UpdateSettings.Name, store.Encode(&settings.Update{Changes: []settings.Change{{Name: settings.DualControl.Name, Text: value}}}))
	}
	operate(fsm.RaiseAlarm.Name, store.Encode(&fsm.AlarmChange{Kind: fsm.ActsAlone, Node: "n1", Reason: pagetest.Hostile}))
	page := onCall.Get(consoletest.WaitingPath).Reads("1 decision waits")
	page.Follows("Alarm").Reads(pagetest.Hostile, "See the cluster")
	page.Follows("Dangerous action requested by olga@n1").Reads("coffer approval approve apr_")
}

func TestThePageOfALineLeadsToTheApprovalThatClearsIt(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	consoletest.BankStates(o.Bank, identity.AEVION, "STRAY,700,KZT,gift")
	line := consoletest.Matters(dana.Get(consoletest.WaitingPath))[0]
	dana.Get(line).Presses("Credit 7.00 KZT", "payee", o.WalletID)

	dana.Get(line).Reads("Another person must decide this item", "Booking of a statement line: STRAY")
	o.Enters(o.Hires("olga", identity.OnCall)).Get(line).Reads("This item is not in your queue")
	timur.Get(line).Reads("This item needs your decision").Presses("Credit 7.00 KZT").Reads("Credited")
	timur.Get(line).Reads("This item is not in your queue")
}
