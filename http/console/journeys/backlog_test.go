package journeys_test

import (
	"fmt"
	"net/http"
	"path"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func openBusyOffice(t *testing.T) *consoletest.Office {
	return consoletest.OpenOffice(t, append(consoletest.NoRateLimits(), "COFFER_STAFF_TASKS", "1")...)
}

func TestWhatARequestWouldBookIsNotOfferedAgainBehind500NewerRequests(t *testing.T) {
	t.Parallel()
	o := openBusyOffice(t)
	dana, payout := o.Enters(o.Dana), o.Payout(200_000)
	dana.Get(payout).Presses("Send 2,000.00 KZT")
	dana.Get(payout).Presses("Mark 2,000.00 KZT paid", "externalRef", "WIRE-1").Reads(asked)
	consoletest.BankStates(o.Bank, identity.AEVION, "GIFT,700,KZT,for nobody")
	line := dana.Get(waiting).Follows("Unmatched credit GIFT")
	line.Presses("Credit 7.00 KZT", "payee", o.WalletID).Reads(asked)

	o.Backlog(500)
	dana.Get(payout).Reads("Another person must decide this item", "WIRE-1").Lacks("Mark paid…")
	dana.Get(line.Path).Reads("Another person must decide this item", "Credit 7.00 KZT to ann")
}

func TestAWaitingRefundIsPointedOutBehind100NewerRequests(t *testing.T) {
	t.Parallel()
	o := openBusyOffice(t)
	refund := "/console/refund/" + o.Transfer(o.Wallet(o.Joins("bob"), 0), 100_000)
	o.Enters(o.Dana).Get(refund).Presses("Refund 1,000.00 KZT", "reason", "wrong goods").Reads(asked)
	o.Backlog(100)
	o.Enters(o.Timur).Get(refund).Reads("A refund of this payment is already pending approval")
}

func TestAWaitingCorrectionIsListedOnItsAccountBehind500NewerRequests(t *testing.T) {
	t.Parallel()
	office := openBusyOffice(t)
	o := treasuryOf(office.Bank, identity.Accountant)
	o.tess.Get("/console/ledgers/shop/correction?debit=customers:ann&credit=fees&amount=2.50").Presses("Book 2.50 EUR", "note", "Fee of March").Reads(asked)
	office.Backlog(500)
	o.theo.Get(annsPage).Reads("Pending approval", "2.50 EUR")
}

func TestTheOverviewSaysThatItHasNotCountedALongQueue(t *testing.T) {
	t.Parallel()
	o := openBusyOffice(t)
	dana := o.Enters(o.Dana)
	refund := "/console/refund/" + o.Transfer(o.Wallet(o.Joins("bob"), 0), 100_000)
	o.Enters(o.Timur).Get(refund).Presses("Refund 1,000.00 KZT", "reason", "wrong goods").Reads(asked)
	dana.Get("/console").Reads("1 decision waits for you").Lacks("At least", "1+")

	o.Backlog(100)
	dana.Get("/console").Reads("There are too many pending items to count yours here").Follows("Review the pending items").Reads("1 decision waits for you")
	o.Payout(10_000)
	dana.Get("/console").Reads("At least 1 decision waits for you", "Waiting for you 1+")
}

func TestTheAuthorLearnsOfMoreThan200RejectedRequests(t *testing.T) {
	t.Parallel()
	o := openBusyOffice(t)
	o.Backlog(201)
	for range 201 {
		newest := pagetest.Read[struct{ Items []struct{ ID string } }](o.Bank, o.Timur, "/api/qpaynet/admin/approvals?limit=1").Items[0]
		o.Send(http.MethodPost, o.Timur, "/api/qpaynet/admin/approvals/"+newest.ID+"/reject", map[string]any{"reason": "asked twice"})
	}
	page := o.Enters(o.Dana).Get(waiting).Reads("151 more requests of yours were not carried out")
	if named := strings.Count(page.Text, "asked twice"); named != console.PageRows {
		t.Errorf("the page names %d requests, want %d", named, console.PageRows)
	}
}

func TestAPayoutsCardWarnsOfMoreThan200SignInsWithinADay(t *testing.T) {
	t.Parallel()
	o := openBusyOffice(t)
	dana, payout := o.Enters(o.Dana), o.Payout(10_000)
	const password = "another horse, another battery"
	o.Send(http.MethodPost, o.Ann, "/api/auth/password/change", map[string]any{"currentPassword": pagetest.Password, "newPassword": password})
	dana.Get(payout).Reads("Password changed").Lacks("too many sign-ins")
	for range 200 {
		o.Send(http.MethodPost, pagetest.Person{}, "/api/auth/login", map[string]any{"email": o.Ann.Email, "password": password})
	}
	dana.Get(payout).Reads("too many sign-ins").Lacks("No new password", "No new device")
}

func TestAPayoutsCardSaysThatItHasComparedOnly200Payouts(t *testing.T) {
	t.Parallel()
	o := openBusyOffice(t)
	dana, first := o.Enters(o.Dana), o.Payout(1000)
	o.Send(http.MethodPost, o.Dana, "/api/qpaynet/admin/payouts/"+path.Base(first)+"/approve", map[string]any{})
	var last string
	for range 199 {
		last = o.Payout(1000)
	}
	dana.Get(last).Lacks("Only the last", "First payout to this account")
	dana.Get(o.Payout(1000)).Reads("Only the last 200 payouts were checked", "First payout to this account")
}

func TestTheFormForSeveralPayoutsFindsOneBehind500ThatCannotBeDecided(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	o.posts("bank", "customers:ann", 500*21_00)
	o.posts("bank", "customers:bob", 21_00)
	for i := range 500 {
		o.shop.PaysOut(fmt.Sprint("wage-", i), "Eva Example", 21_00)
	}
	o.shop.Posts("/payouts", map[string]any{
		"reference": "last", "debit": "customers:bob", "amount": 21_00, "payee": map[string]any{"name": "Bob Example", "iban": consoletest.PayeeIBAN},
	})
	const several = "/console/ledgers/shop/several-payouts"
	o.tess.Get(several).Reads("50 payouts need", "More payouts are pending approval")
	o.Send(http.MethodPatch, o.shop.Key, "/ledger/v1/accounts/customers:ann", map[string]any{"status": "frozen"})
	o.tess.Get(several).Reads("1 payout needs", "Bob Example").Lacks("More payouts are pending approval")
}

func TestLedgersBeyondTheChoiceCanBeFrozenInAndTheSearchSaysThatItSkipsThem(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t, "COFFER_STAFF_TASKS", "1")
	officer, accountant := b.Enters(b.Hires("olga", identity.ScreeningOfficer)), b.Enters(b.Hires("alma", identity.Accountant))
	first := consoletest.CreateLedger(b, "first")
	first.Opens("liability", "EUR", "customers:ann")
	for _, unknown := range []string{"frist", identity.AEVION} {
		officer.Get("/console/freeze?account=customers:ann&ledger=" + unknown).Reads("The ledger API has no ledger with this name").Lacks("Freeze…")
	}
	for i := range console.MaxSummed - 1 {
		consoletest.CreateLedger(b, fmt.Sprint("shop", i))
	}
	accountant.Searches("customers:eva").Reads("Nothing was found").Lacks("only the oldest")
	last := consoletest.CreateLedger(b, "last")
	last.Opens("liability", "EUR", "customers:ann", "customers:eva")
	accountant.Searches("customers:eva").Reads("1 hit", "only the oldest 300") // Names of accounts have an index of all ledgers.
	accountant.Searches("customers:ann").Reads("1 hit", "only the oldest 300")

	officer.Get("/console/freeze?account=customers:ann&ledger=last").Presses("Freeze the account", "note", "a court order").Reads("Froze the account")
	for want, l := range map[string]consoletest.CreatedLedger{"open": first, "frozen": last} {
		got := pagetest.Read[struct{ Status string }](b, l.Key, "/ledger/v1/accounts/customers:ann").Status
		if got != want {
			t.Errorf("an account is %s, want %s", got, want)
		}
	}
}
