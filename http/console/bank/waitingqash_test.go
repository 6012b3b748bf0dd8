package bank_test

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestTwoOperatorsOfQashWorkOffTheirQueues(t *testing.T) {
	const token = "7f3a9c1e5b8d2046e1c7a5930b6d4f28"
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+token, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	ana, ben := b.Enters(b.Hires("ana", identity.QashOperator)), b.Enters(b.Hires("ben", identity.QashOperator))
	s := consoletest.PartnerServer{Bank: b, Header: http.Header{"X-Admin-Token": {token}}}
	partner := s.Postf("/admin/qash/partners", `{"name":%q}`, pagetest.Hostile).Data.Partner.ID
	key := s.Postf("/admin/qash/partners/"+partner+"/keys", `{}`).Data
	s.Header = http.Header{"X-Api-Key": {key.APIKey}, "X-Api-Secret": {key.APISecret}}
	key = s.Postf("/partner/key/replace", `{}`).Data
	s.Header = http.Header{"X-Api-Key": {key.APIKey}, "X-Api-Secret": {key.APISecret}}
	user := s.Postf("/partner/users", `{"userType":"personal","email":"eva@example.org","countryCode":"CO"}`).Data.User.ID
	inquiry := s.Postf("/partner/kyc", `{"userId":%q,"firstName":"Eva","lastName":%q,"email":"eva@example.org"}`, user, pagetest.Hostile)
	s.SendBody(inquiry.VerificationURL, "multipart/form-data; boundary=b", []byte(strings.ReplaceAll(consoletest.PassportForm, "\n", "\r\n")))

	card := ana.Get(consoletest.WaitingPath).Lacks("AB123456", "Eva").Follows("Show the details").Reads("PA AB123456", "Eva "+pagetest.Hostile)
	document := card.Follows("Download the front")
	auditor := b.Enters(b.Hires("audrey", identity.Auditor))
	auditor.Get(card.Path).Reads("Identity of").Lacks("AB123456", "Approve…")
	if refused := auditor.Get(document.Path); document.Body != "%PDF-1.7 passport" || refused.Status != http.StatusForbidden {
		t.Errorf("an operator gets %q, an auditor %d", document.Body, refused.Status)
	}
	record, err := b.Operator.Audit(t.Context(), 0)
	if err != nil {
		t.Fatal(err)
	}
	looks := 0
	for _, r := range record.Records {
		if strings.Contains(string(r.Input), inquiry.InquiryID) {
			looks++
		}
	}
	if looks != 2 {
		t.Errorf("the record has %d looks, not card and document: %+v", looks, record.Records)
	}
	card.Presses("Verify user", "reason", "it is her").Reads("Verified the user", "Nothing waits for you")

	consoletest.BankStates(b, identity.Qash, "WIRE-1,5000000,COP,no reference")
	ana.Get(consoletest.WaitingPath).Presses("Enter 50,000.00 COP", "partnerId", partner).Reads("Nothing waits for you").Follows("Funding").Lacks("Approve…").
		Presses("Withdraw the request").Reads("Withdrew the request")
	ben.Get(consoletest.WaitingPath).Lacks("ana asked")
	ana.Get(consoletest.WaitingPath).Presses("Enter 50,000.00 COP", "partnerId", partner)
	ben.Get(consoletest.WaitingPath).Follows(pagetest.Hostile).Reads(partner)
	ben.Get(consoletest.WaitingPath).Reads("ana asked", "The bank statement shows a credit of 50,000.00 COP").Presses("Book 50,000.00 COP").Reads("Booked", "Nothing waits for you")

	s.Header.Set("Authorization", "Bearer "+s.Postf("/partner/auth/token", `{"userId":%q}`, user).AccessToken)
	account := s.Postf("/user/accounts", `{"description":"pesos","asset":"COP"}`).ID
	s.Postf("/user/deposit", `{"toAccountId":%q,"amount":2000000,"currency":"COP","provider":"irisbank","description":"Top-up","metadata":{"externalId":"1"}}`, account)
	s.Postf("/user/payout", `{"transactionId":"4c2b0d53-8d9e-4d0f-8f2b-0a8c6f1b7d21","amount":1250000,"asset":"COP","destination":
		{"accountNumber":"00123456789","accountType":"H","bankNumber":"007","ownerName":"Eva","ownerDocumentType":"CC","ownerDocumentNumber":"1020304050"}}`)
	ana.Get(consoletest.WaitingPath).Follows("Payout 4c2b").Reads("Savings account 00123456789", "Ordered for").Presses("Enter 12,500.00 COP", "bankReference", "WIRE-2").Lacks("Payout 4c2b")
	ben.Get(consoletest.WaitingPath).Reads("Payout settled", "Balance now 30,000.00 COP").Presses("Reject entry").Reads("Rejected the entry", "Payout 4c2b")

	ana.Get("/console/partners/" + partner).Presses("Suspend the partner")
	ana.Get(consoletest.WaitingPath).Follows("Payout 4c2b").Reads("held back, because its partner is suspended", "Enter as payout returned").Lacks("Enter as payout settled")
}
