package console_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/page/pagetest"
)

// partnerServer calls Qash with all credentials that it has got so far.
type partnerServer struct {
	*pagetest.Bank
	header http.Header
}

type partnerAnswer struct {
	ID, AccessToken, InquiryID, VerificationURL string
	Data                                        struct {
		Partner, User     struct{ ID string }
		APIKey, APISecret string
		Signature         string
	}
}

func (s partnerServer) send(address, media string, body []byte) []byte {
	s.T.Helper()
	request, err := http.NewRequest(http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		s.T.Fatal(err)
	}
	request.Header = s.header
	request.Header.Set("Content-Type", media)
	return s.Answer(request)
}

func (s partnerServer) postf(path, format string, values ...any) (out partnerAnswer) {
	s.T.Helper()
	if err := json.Unmarshal(s.send(s.URL+"/api/v1"+path, "application/json", fmt.Appendf(nil, format, values...)), &out); err != nil {
		s.T.Fatal(err)
	}
	return out
}

const passportForm = `--b
Content-Disposition: form-data; name="documentType"

PA
--b
Content-Disposition: form-data; name="documentNumber"

AB123456
--b
Content-Disposition: form-data; name="front"; filename="front.pdf"

%PDF-1.7 passport
--b--
`

func TestTwoOperatorsOfQashWorkOffTheirQueues(t *testing.T) {
	const token = "7f3a9c1e5b8d2046e1c7a5930b6d4f28"
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+token, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	ana, ben := b.Enters(b.Hires("ana", identity.QashOperator)), b.Enters(b.Hires("ben", identity.QashOperator))
	s := partnerServer{b, http.Header{"X-Admin-Token": {token}}}
	partner := s.postf("/admin/qash/partners", `{"name":%q}`, pagetest.Hostile).Data.Partner.ID
	key := s.postf("/admin/qash/partners/"+partner+"/keys", `{}`).Data
	s.header = http.Header{"X-Api-Key": {key.APIKey}, "X-Api-Secret": {key.APISecret}}
	user := s.postf("/partner/users", `{"userType":"personal","email":"eva@example.org","countryCode":"CO"}`).Data.User.ID
	inquiry := s.postf("/partner/kyc", `{"userId":%q,"firstName":"Eva","lastName":%q,"email":"eva@example.org"}`, user, pagetest.Hostile)
	s.send(inquiry.VerificationURL, "multipart/form-data; boundary=b", []byte(strings.ReplaceAll(passportForm, "\n", "\r\n")))

	card := ana.Get(waitingPath).Lacks("AB123456", "Eva").Follows("Show the facts").Reads("PA AB123456", "Eva "+pagetest.Hostile)
	document := card.Follows("Download the front")
	auditor := b.Enters(b.Hires("audrey", identity.Auditor))
	auditor.Get(card.Path).Reads("Identity of").Lacks("AB123456", "Approve…")
	if refused := auditor.Get(document.Path); document.Body != "%PDF-1.7 passport" || refused.Status != http.StatusForbidden {
		t.Errorf("an operator gets %q, an auditor %d", document.Body, refused.Status)
	}
	record, err := b.Operator.Audit(t.Context(), 0)
	rows, _ := json.Marshal(record)
	if looks := strings.Count(string(rows), inquiry.InquiryID); err != nil || looks != 2 {
		t.Errorf("the record has %d looks, not card and document: %s, %v", looks, rows, err)
	}
	card.Presses("Verify user", "reason", "it is her").Reads("Verified the user", "Nothing waits for you")

	bankStates(b, identity.Qash, "WIRE-1,5000000,COP,no reference")
	ana.Get(waitingPath).Presses("Enter 50,000.00 COP", "partnerId", partner).Reads("Nothing waits for you").Follows("Funding").Lacks("Approve…")
	ben.Get(waitingPath).Reads("ana asked", "A statement has a credit of 50,000.00 COP").Presses("Book 50,000.00 COP").Reads("Booked", "Nothing waits for you")

	s.header.Set("Authorization", "Bearer "+s.postf("/partner/auth/token", `{"userId":%q}`, user).AccessToken)
	account := s.postf("/user/accounts", `{"description":"pesos","asset":"COP"}`).ID
	s.postf("/user/deposit", `{"toAccountId":%q,"amount":2000000,"currency":"COP","provider":"irisbank","description":"Top-up","metadata":{"externalId":"1"}}`, account)
	s.postf("/user/payout", `{"transactionId":"4c2b0d53-8d9e-4d0f-8f2b-0a8c6f1b7d21","amount":1250000,"asset":"COP","destination":
		{"accountNumber":"00123456789","accountType":"H","bankNumber":"007","ownerName":"Eva","ownerDocumentType":"CC","ownerDocumentNumber":"1020304050"}}`)
	ana.Get(waitingPath).Follows("Payout 4c2b").Reads("Savings account 00123456789").Presses("Enter 12,500.00 COP", "bankReference", "WIRE-2").Lacks("Payout 4c2b")
	ben.Get(waitingPath).Reads("Payout settled", "Balance now 30,000.00 COP").Presses("Reject entry").Reads("Rejected the entry", "Payout 4c2b")
}
