package bank_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const payerIBAN = "DE89370400440532013000"

func exported(b *pagetest.Bank, tenant string) string {
	b.T.Helper()
	var file strings.Builder
	if _, err := b.Operator.ExportPayouts(b.T.Context(), tenant, "csv", 0, &file); err != nil {
		b.T.Fatal(err)
	}
	return file.String()
}

func TestTwoPeopleCreditALineToACustomer(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	own := o.Wallet(o.Dana, 0)
	consoletest.BankStates(o.Bank, identity.AEVION, "GIFT,700,KZT,for Ann")

	form := dana.Get(consoletest.WaitingPath).Presses("Credit 7.00 KZT", "payee", "nobody@example.org").Reads("Not cleared", "account or partner was not found").
		Presses("Credit 7.00 KZT", "payee", o.Ann.Email).Reads("Not cleared", "account or partner was not found"). // she has not confirmed it
		Presses("Credit 7.00 KZT", "payee", own).Reads("Not cleared", "it concerns your own wallet")
	if _, err := o.Operator.ChangeUser(t.Context(), "verify", identity.AEVION, o.Ann.ID, ""); err != nil {
		t.Fatal(err)
	}
	form.Presses("Credit 7.00 KZT", "payee", " Ann@Example.org", "note", pagetest.Hostile).Reads("A second person must approve this", "Nothing waits for you").
		Follows("Booking of a statement line: GIFT").Reads("Another person must decide this item").Lacks("Approve…")
	if list := string(o.Send(http.MethodGet, o.Timur, "/api/qpaynet/admin/approvals", nil)); strings.Contains(list, "apr_") {
		t.Errorf("the API lists what only the console can show: %s", list)
	}
	timur.Get(consoletest.WaitingPath).Reads("1 decision waits").Presses("Reject request").Reads("Unmatched credit GIFT").Presses("Credit 7.00 KZT", "payee", o.Ann.ID)
	card := dana.Get(consoletest.WaitingPath).Reads("timur asked", "Credit to ann "+o.Ann.Email, "funding:aevion:KZT:bank ann ("+o.WalletID+") 7.00 KZT")
	for range 2 {
		card.Presses("Credit 7.00 KZT").Reads("Credited 7.00 KZT to ann", "GIFT", "Nothing waits for you")
	}
	consoletest.BankStates(o.Bank, identity.AEVION, "GIFT,700,KZT,for Ann")
	dana.Get(consoletest.WaitingPath).Reads("Nothing waits for you")
	dana.Get("/console/customers/" + o.Ann.ID).Reads("10,007.00")
	dana.Get("/console/supply").Reads("The books balance with what is owed")
}

func TestTwoOperatorsCreditALineToAPartnerWhateverAEVIONAllows(t *testing.T) {
	const token = "7f3a9c1e5b8d2046e1c7a5930b6d4f28"
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+token, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM", "AEVION_FOUR_EYES", "0")
	ana, ben := b.Enters(b.Hires("ana", identity.QashOperator)), b.Enters(b.Hires("ben", identity.QashOperator))
	partner := consoletest.PartnerServer{Bank: b, Header: http.Header{"X-Admin-Token": {token}}}.Postf("/admin/qash/partners", `{"name":%q}`, pagetest.Hostile).Data.Partner.ID
	consoletest.BankStates(b, identity.Qash, "WIRE-1,5000000,COP,no reference")

	ana.Get(consoletest.WaitingPath).Presses("Credit 50,000.00 COP", "payee", partner).Reads("Nothing waits for you").Follows("Booking of a statement line").Lacks("Approve…")
	ben.Get(consoletest.WaitingPath).Reads("ana asked", pagetest.Hostile+" (settlement:"+partner+":COP) 50,000.00 COP").Presses("Credit 50,000.00 COP").Reads("Credited", "Nothing waits for you")
	ben.Get("/console/partners/" + partner).Reads("50,000.00")
}

func TestAMistypedFundingMakesTheCreditOfItsLineStale(t *testing.T) {
	const token, second = "7f3a9c1e5b8d2046e1c7a5930b6d4f28", "e1c7a5930b6d4f287f3a9c1e5b8d2046"
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+token+",rita:"+second, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	ana, ben := b.Enters(b.Hires("ana", identity.QashOperator)), b.Enters(b.Hires("ben", identity.QashOperator))
	s := consoletest.PartnerServer{Bank: b, Header: http.Header{"X-Admin-Token": {token}}}
	partner := s.Postf("/admin/qash/partners", `{"name":"Example Wallet"}`).Data.Partner.ID
	consoletest.BankStates(b, identity.Qash, "WIRE-1,5000000,COP,no reference")
	ana.Get(consoletest.WaitingPath).Presses("Credit 50,000.00 COP", "payee", partner)

	entry := s.Postf("/admin/qash/entries", `{"type":"FUNDING","partnerId":%q,"amount":5000000,"asset":"COP","bankReference":"WIRE1"}`, partner).Data.Entry.ID
	s.Header.Set("X-Admin-Token", second)
	s.Postf("/admin/qash/entries/"+entry+"/decision", `{"approve":true}`)
	ben.Get(consoletest.WaitingPath).Reads("The effect of this request has changed", "moved the same amount").Lacks("Approve…")
}

func TestAReturnedLineLeavesInTheNextFileAndWaitsAgainIfItComesBack(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	consoletest.BankStates(o.Bank, identity.AEVION, "STRAY,700,KZT,invoice 17")

	dana.Get(consoletest.WaitingPath).Presses("Return 7.00 KZT", "name", "Eva Example", "account", "DE89 3704 0044 0532 0130 01").Reads("Not cleared", "check digits").
		Presses("Return 7.00 KZT", "account", "de89 3704 0044 0532 0130 00", "bic", "no").Reads("Not cleared", "must be a BIC").
		Presses("Return 7.00 KZT", "bic", "").Reads("A second person must approve this")
	timur.Get(consoletest.WaitingPath).Reads("Payee: Eva Example", payerIBAN, "Return of your transfer", "but the statement does not show that it came from that account").
		Presses("Return 7.00 KZT").Reads("Approved the return of 7.00 KZT to Eva Example", "Waiting for the bank").
		Follows("Return of credit STRAY").Reads("goes to the bank with the next payout file")
	if list := string(o.Send(http.MethodGet, o.Dana, "/api/qpaynet/admin/payouts", nil)); strings.Contains(list, "po_") {
		t.Errorf("a return is among the payouts of customers: %s", list)
	}
	dana.Get("/console/supply").Reads("The books balance with what is owed", "10,007.00")
	dana.Get("/console/transactions").Follows("Return to a payer").Reads("7.00 KZT from Bank to Pending returns")

	file := exported(o.Bank, identity.AEVION)
	if !strings.Contains(file, "700,KZT,bank_account,"+payerIBAN+",Eva Example") {
		t.Fatalf("the file lacks the return:\n%s", file)
	}
	consoletest.BankSays(o.Bank, identity.AEVION, "payout_id,outcome,reference,reason\n"+regexp.MustCompile(`po_\w+`).FindString(file)+",returned,BACK,account closed\n")
	dana.Get(consoletest.WaitingPath).Reads("Unmatched credit STRAY", "the bank rejected it or sent it back", "account closed").Lacks("Return of credit")
}

func TestChargesAndInterestAreBookedForThreeBankAccounts(t *testing.T) {
	o := consoletest.OpenOffice(t, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM", "VAULTSPAY_BANK_ACCOUNT", "Cards LLC;AE070331234567890123456;BOMLAEAD")
	o.Grants(o.Dana, identity.QashOperator, identity.CardStaff)
	o.Grants(o.Timur, identity.QashOperator, identity.CardStaff)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	for _, tenant := range []string{identity.AEVION, identity.Qash, identity.VaultsPay} {
		consoletest.BankStates(o.Bank, tenant, "FEE,-900,USD,account fee\nINTEREST,50,USD,interest\nNOTHING,-1,USD,a test of the bank")
		dana.Get(consoletest.WaitingPath).Follows("Unmatched debit FEE").Lacks("Return…", "Credit to").Presses("Book 9.00 USD as a charge").
			Presses("Book 0.50 USD as interest").Presses("Dismiss the line", "note", "taken back", "reason", "taken back").Reads("Nothing waits for you")
		timur.Get(consoletest.WaitingPath).Reads("3 decisions wait", "bank-charges:"+tenant+":USD bank:"+tenant+":USD 9.00 USD", "taken back").
			Presses("Book 9.00 USD").Presses("Book 0.50 USD").Presses("Dismiss the line").Reads("Nothing waits for you")
	}
	supply := dana.Get("/console/supply").Reads("The books balance with what is owed")
	if got := strings.Count(supply.Text, "less charges and card fees USD −8.50"); got != 3 {
		t.Errorf("%d bank accounts show their charges:\n%s", got, supply.Text)
	}
	if books := string(o.Send(http.MethodGet, o.Dana, "/api/qpaynet/admin/reconcile", nil)); !strings.Contains(books, `{"currency":"USD","actual":0,"expected":0,"drift":0}`) {
		t.Errorf("charges have changed what is owed: %s", books)
	}
}

func TestOnlyTheFormsOfTheConsoleClearALine(t *testing.T) {
	o := consoletest.OpenOffice(t)
	withCookie := o.Enters(o.Dana).Do(http.MethodPost, "/console/lines/clear", nil)
	withToken := o.Stranger().Do(http.MethodPost, "/console/lines/clear", nil, "Authorization", "Bearer "+o.Dana.Token)
	if withCookie.Status != http.StatusUnauthorized || withToken.Status != http.StatusUnauthorized {
		t.Errorf("a cookie gets %d, and a token %d", withCookie.Status, withToken.Status)
	}
}
