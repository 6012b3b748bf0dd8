package bank_test

import (
	"fmt"
	"io"
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// mistyped changes the last digit of a reference.
func mistyped(reference string) string {
	last := len(reference) - 1
	return fmt.Sprint(reference[:last], (reference[last]-'0'+1)%10)
}

// suggests fails unless the form that credits a line is filled in with a payee, or with nobody.
func suggests(t *testing.T, card *pagetest.Page, payee string) {
	t.Helper()
	if _, form := card.Form("Credit "); form.Get("payee") != payee {
		t.Errorf("the form has the payee %q, want %q:\n%s", form.Get("payee"), payee, card.Text)
	}
}

func TestAMistypedReferenceSuggestsItsCustomer(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana := o.Enters(o.Dana)
	standing := pagetest.Call[struct{ Bank struct{ Reference string } }](o.Bank, o.Ann, "/api/qpaynet/wallets/"+o.WalletID+"/bank-reference", struct{}{}).Bank.Reference
	deposit := o.Announce(50_000)
	for i, text := range []string{
		mistyped(standing), "rent " + standing[2:], standing[:6] + standing[7:], standing[:4] + " 7" + standing[4:], mistyped(deposit) + " 2026-01-05",
	} {
		consoletest.BankStates(o.Bank, identity.AEVION, fmt.Sprintf("NEAR%d,%d,KZT,%s", i, 700+i, text))
		card := dana.Get(consoletest.WaitingPath).Follows(fmt.Sprint("Unmatched credit NEAR", i)).Reads("Suggested ann", "near match for this recipient’s reference RF")
		suggests(t, card, o.WalletID)
	}
	consoletest.BankStates(o.Bank, identity.AEVION, "FAR,800,KZT,RF00123456789\nEURO,800,EUR,"+mistyped(standing))
	for _, line := range []string{"FAR", "EURO"} {
		suggests(t, dana.Get(consoletest.WaitingPath).Follows("Unmatched credit "+line).Lacks("Suggested"), "")
	}
}

func TestAnOpenDepositSuggestsItsCustomerUnlessAnotherFitsToo(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana, bob := o.Enters(o.Dana), o.Joins("bob")
	o.Announce(50_000)
	consoletest.BankStates(o.Bank, identity.AEVION, "BARE,50000,KZT,for me")
	suggests(t, dana.Get(consoletest.WaitingPath).Reads("Suggested ann", "announced a deposit of this amount"), o.WalletID)
	o.Send(http.MethodPost, bob, "/api/qpaynet/deposit/checkout", map[string]any{"walletId": o.Wallet(bob, 0), "amountKzt": 50_000})
	suggests(t, dana.Get(consoletest.WaitingPath).Reads("May be for ann", "May be for bob").Lacks("Suggested"), "")
}

func TestAnAccountThatHasPaidBeforeSuggestsItsCustomer(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	pays := func(reference, iban string) *pagetest.Page {
		payer := "<RltdPties><DbtrAcct><Id><IBAN>" + iban + "</IBAN></Id></DbtrAcct></RltdPties><RmtInf><Ustrd>" + reference + "</Ustrd></RmtInf>"
		consoletest.BankSays(o.Bank, identity.AEVION, consoletest.Notice("CRDT", reference, payer))
		return dana.Get(consoletest.WaitingPath).Follows("Unmatched credit " + reference)
	}
	pays("MAY", payerIBAN).Lacks("Suggested").Presses("Credit 7.00 KZT", "payee", o.WalletID)
	timur.Get(consoletest.WaitingPath).Presses("Credit 7.00 KZT").Reads("Credited 7.00 KZT to ann")
	pays("OTHER", "GB82WEST12345698765432").Lacks("Suggested")
	pays("JUNE", payerIBAN).Reads("Suggested ann", "received deposits from the payer’s bank account before").Presses("Credit 7.00 KZT").Reads("A second person must approve this")
	timur.Get(consoletest.WaitingPath).Reads("Credit 7.00 KZT to ann")
}

func TestAMistypedReferenceSuggestsAPartnerOfQash(t *testing.T) {
	const token = "7f3a9c1e5b8d2046e1c7a5930b6d4f28"
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+token, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	s := consoletest.PartnerServer{Bank: b, Header: http.Header{"X-Admin-Token": {token}}}
	partner := s.Postf("/admin/qash/partners", `{"name":"Acme"}`).Data.Partner
	consoletest.BankStates(b, identity.Qash, "WIRE,5000,COP,"+mistyped(partner.Reference))
	card := b.Enters(b.Hires("ana", identity.QashOperator)).Get(consoletest.WaitingPath).Reads("Suggested Acme", "near match")
	suggests(t, card, partner.ID)
	card.Presses("Enter 50.00 COP").Reads("Funding: Acme")
}

func TestAPayoutTellsItsWayToTheBankAndBack(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana := o.Enters(o.Dana)
	dana.Get(o.Payout(20_000)).Presses("Reject payout", "reason", "call us")
	card := o.Payout(10_000)
	entry := dana.Get(card).Presses("Send 100.00 KZT").Follows("See the entry").Reads("Requested by ann", "Approved by dana").Lacks("Exported", "Settled")
	if _, err := o.Operator.ExportPayouts(t.Context(), identity.AEVION, "csv", 0, io.Discard); err != nil {
		t.Fatal(err)
	}
	dana.Get(card).Reads("Approved by dana", "Exported in file 1")
	id := card[len(consoletest.WaitingPath+"/"):]
	consoletest.BankSays(o.Bank, identity.AEVION, "payout_id,outcome,reference,reason\n"+id+",settled,PAID-1,\n")
	dana.Get(entry.Path).Reads("Settled under the bank’s id PAID-1").Lacks("Returned under")
	consoletest.BankSays(o.Bank, identity.AEVION, "payout_id,outcome,reference,reason\n"+id+",returned,BACK-1,account closed\n")
	dana.Get(entry.Path).Reads("Exported in file 1", "PAID-1", "Returned under the bank’s id BACK-1: account closed")
	dana.Get("/console/transactions?status=failed").Follows("Payout").Reads("Rejected: call us").Lacks("Approved by")
}

func TestTheQueueIsFilteredInABrowser(t *testing.T) {
	r, o := pagetest.NewReader(t), consoletest.OpenOffice(t)
	card := o.Payout(10_000)
	o.Enters(o.Timur).Get(card).Presses("Send 100.00 KZT")
	if _, err := o.Operator.ExportPayouts(t.Context(), identity.AEVION, "csv", 0, io.Discard); err != nil {
		t.Fatal(err)
	}
	rows := "NEAR,50000,KZT,שרה " + mistyped(o.Announce(50_000))
	for i := range 6 {
		rows += fmt.Sprintf("\nL%d,70%[1]d,KZT,gift", i)
	}
	consoletest.BankStates(o.Bank, identity.AEVION, rows)

	r.Enters(o.Bank, o.Dana)
	r.Open(o.URL + consoletest.WaitingPath)
	r.Reads("7 decisions wait")
	r.Looks("waiting-filter")
	r.Writes("Amount from", "500\r")
	r.Reads("1 decision waits", "Suggested")
	r.Looks("waiting-suggestion")
	r.Open(o.URL + card)
	r.Reads("Exported in file 1")
	r.Looks("payout-timeline")
}
