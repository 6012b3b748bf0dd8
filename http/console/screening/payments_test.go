package screening_test

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// decide has both officers agree on the newest case whose title begins so.
func (b bank) decide(title, button string) *pagetest.Page {
	b.T.Helper()
	page := caseOf(b.olga, title).Presses(button, "reason", "Looked into it")
	return b.omar.Get(page.Path).Presses(button)
}

func TestAHeldPayoutOffersItsAdministratorsNothing(t *testing.T) {
	b := openBank(t)
	dana := b.Enters(b.Dana)
	card := waiting + "/" + b.paysOut(b.Ann, b.WalletID, toListed)

	dana.Get(waiting).Reads("Nothing waits for you", "Payout to ann")
	dana.Get(card).Reads("Sanctions screening has not cleared this item yet").Lacks("Approve…", "Reject…", "cas_", "Score")
	page := caseOf(b.olga, "Payout of ann").Reads("50.00 KZT", "The payment is on hold", "Text of the payment", hostile, "Reject…")
	for _, link := range page.Links() {
		wantsStatus(t, b.olga.Get(link), http.StatusOK)
	}
	b.Grants(b.Timur, identity.ScreeningOfficer)
	b.Enters(b.Timur).Get(page.Path).Follows("po_").Reads("Payout requested")

	b.decide("Payout of ann", "Block under sanctions").Reads("neither completed nor returned")
	dana.Get("/console/transactions").Reads("Pending payouts to Blocked money")
	dana.Get(card).Reads("Sanctions screening has not cleared this item yet").Lacks("Approve…")
	b.decide("Payout of ann", "Release the block")
	dana.Get(card).Lacks("screening").Presses("Send 50.00 KZT").Reads("Approved 50.00 KZT")
}

func TestThePayoutOfAStoppedCustomerCanOnlyBeRejected(t *testing.T) {
	b := openBank(t)
	card := waiting + "/" + b.paysOut(b.Ann, b.WalletID, "Rent")
	consoletest.ImportList(b.Bank, "more", "stop", "7,person,Ann Pellworth,,")
	b.Send(http.MethodPatch, b.Ann, "/api/auth/me", object{"name": "Ann Pellworth"})
	awaits(t, b.Enters(b.Dana), card, "Reject…").Reads("Sanctions screening has not cleared this item yet").Lacks("Approve…").Presses("Reject payout", "reason", "Not now").Reads("Rejected the payout")
}

func TestAnAdministratorIsNotToldWhyTheirOwnPayoutWaits(t *testing.T) {
	b := openBank(t)
	wallet := b.Wallet(b.Dana, 0)
	b.Transfer(wallet, 9000)
	b.Enters(b.Dana).Get(waiting+"/"+b.paysOut(b.Dana, wallet, toListed)).Reads("This item concerns your own account").Lacks("screening", "Approve…")
}

func TestAHeldLineOffersNoClearing(t *testing.T) {
	b := openBank(t)
	dana := b.Enters(b.Dana)
	for _, reference := range []string{"FIRST-HIT", "SECOND-HIT"} {
		consoletest.BankSays(b.Bank, identity.AEVION, consoletest.Notice("CRDT", reference, "<RltdPties><Dbtr><Pty><Nm>Ilse Quandrill</Nm></Pty></Dbtr></RltdPties>"))
	}
	line := dana.Get(waiting).Reads("Nothing waits for you").Follows("Unmatched credit FIRST-HIT").Reads("Sanctions screening has not cleared this item yet").
		Lacks("Credit to", "Return…", "Dismiss…", "Book as")
	b.decide("Credit FIRST-HIT", "Clear as a false alarm")
	dana.Get(line.Path).Reads("Credit to a customer…").Lacks("screening")

	b.decide("Credit SECOND-HIT", "Reject the payment") // The bank has stated no account to send it back to.
	dana.Get(waiting).Follows("Unmatched credit SECOND-HIT").Reads("It can only be returned").Lacks("Credit to", "Dismiss…", "screening").
		Presses("Return 7.00 KZT", "account", iban).Reads("A second person must approve this")
	b.Enters(b.Timur).Get(waiting + "?kind=second-approvals").Presses("Return 7.00 KZT").Reads("Approved the return")
}

func TestACaseShowsWhatWasBookedInSpiteOfIt(t *testing.T) {
	b := openBank(t)
	b.Send(http.MethodPatch, b.Ann, "/api/auth/me", object{"name": "Ilse Quandrill"})
	consoletest.BankStates(b.Bank, identity.AEVION, "RECALL,-700,KZT,recalled by the payer")
	b.Enters(b.Dana).Get(waiting).Presses("Take 7.00 KZT", "payee", b.Ann.ID)
	b.Enters(b.Timur).Get(waiting).Presses("Take 7.00 KZT").Reads("Took 7.00 KZT")

	b.olga.Get(waiting).Reads("Money was debited despite the sanctions hold").Follows("Open the case").Reads("Booked despite the sanctions hold", "7.00 KZT")
}

func TestThePartiesAndPaymentsOfALedgerHaveCases(t *testing.T) {
	b := openBank(t)
	shop := consoletest.CreateLedger(b.Bank, "shop")
	shop.Opens("liability", "EUR", "customers:temur")
	shop.Opens("asset", "EUR", "bank")
	shop.Posts("/transactions", object{"postings": []object{consoletest.Posting("bank", "customers:temur", 12_50)}})
	var made struct{ Key string }
	if err := b.Operator.Call(t.Context(), http.MethodPost, "/admin/v1/ledgers/shop/keys", object{"scopes": []string{"read", "write", "screening"}}, &made); err != nil {
		t.Fatal(err)
	}
	shop.Key.Token = made.Key
	shop.Send(http.MethodPut, shop.Key, "/ledger/v1/parties/temur", object{
		"type": "person", "name": "Temur Vorlane", "birth": "1971-04-02", "accounts": []string{"customers:temur"},
	})
	shop.Posts("/screenings", object{"type": "company", "name": "Brindlewick Shipping", "account": iban, "reference": "pay-17"})

	caseOf(b.olga, "Party temur").Reads("Ledger API: shop", "Born 1971-04-02 1971-04-02", "the dates of birth agree", "customers:temur has 12.50 EUR")
	const account = "/console/ledgers/shop/accounts/customers:temur"
	b.Grants(b.Dana, identity.Treasurer)
	b.Enters(b.Dana).Get(account).Reads("Frozen").Lacks("sanctions hold", "Open the case")
	b.Grants(b.Timur, identity.Auditor)
	b.Enters(b.Timur).Get(account).Reads("This account is on sanctions hold").Follows("Open the case").Reads("Party temur")
	b.decide("Payment pay-17", "Reject the payment").Reads("Rejected. The payment was rejected as prohibited", "Not filed")
}

func TestAnAlertShowsItsTransactions(t *testing.T) {
	b := openBank(t)
	rules := object{"rules": []object{{"rule": "structuring", "currency": "KZT", "amount": 10000, "count": 2, "hours": 72}}}
	if err := b.Operator.Call(t.Context(), http.MethodPost, "/admin/v1/screening/rules", rules, new(object)); err != nil {
		t.Fatal(err)
	}
	to := b.Wallet(b.Joins("bob"), 0)
	b.Transfer(to, 9500)
	b.Transfer(to, 9700)

	page := awaits(t, b.olga, allCases, "Payments of ann").Follows("Payments of ann")
	page.Reads("This case puts no payment or account on hold", "2 or more payments just below 100.00 KZT within 72 hours", "ann to bob", "95.00 KZT", "97.00 KZT").Lacks("Block…", "Reject…")
	if links := strings.Join(page.Links(), " "); strings.Contains(links, "/ledger/") || strings.Contains(links, "/customers/") {
		t.Errorf("an officer is led to pages that they may not open: %s", links)
	}
	b.Grants(b.Dana, identity.ScreeningOfficer)
	b.Enters(b.Dana).Get(page.Path).Follows("Transfer").Reads("ann sent bob 97.00 KZT")
	b.olga.Get(waiting).Reads("2 or more payments", "(1 alert)")
	b.decide("Payments of ann", "Close with a report").Reads("Reported", "Not filed")
}

func TestThePagesOfCasesFitAndKeepTextsAsTexts(t *testing.T) {
	b := openBank(t)
	r := pagetest.NewReader(t)
	registers(b.Bank, "temur", "Temur Vorlanne")
	b.paysOut(b.Ann, b.WalletID, toListed)
	caseOf(b.olga, "Payout of ann").Presses("Block under sanctions", "reason", "The invoice names it.\n"+hostile)

	r.Enters(b.Bank, b.Hires("oleg", identity.ScreeningOfficer))
	r.Open(b.URL + waiting)
	r.Reads("2 decisions wait")
	r.Looks("screening-queue")
	b.omar.Get(waiting).Presses("Block under sanctions")
	r.Open(b.URL + allCases)
	r.Looks("screening-cases")
	r.Presses("Payout of ann")
	r.Reads("Report to the authority")
	r.Looks("screening-case-blocked")
	r.Open(b.URL + caseOf(b.olga, "Customer Temur").Path)
	r.Presses("Clear…")
	r.Reads("Any hold from this case is lifted")
	r.Looks("screening-case")
}
