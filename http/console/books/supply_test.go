package books_test

import (
	"net/http"
	"path"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestTheSupplyOfAPlatformHasWhatItsPartnersUsersBought(t *testing.T) {
	const token = "2c8e4a6f1d3b5970e1c7a5930b6d4f28"
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+token+",ben:b"+token, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM", "QASH_TRM", "4200")
	ana := b.Enters(b.Hires("ana", identity.QashOperator))
	s := consoletest.PartnerServer{Bank: b, Header: http.Header{"X-Admin-Token": {token}}}
	partner := s.Postf("/admin/qash/partners", `{"name":"Acme"}`).Data.Partner.ID
	key := s.Postf("/admin/qash/partners/"+partner+"/keys", `{}`).Data
	s.Postf("/admin/qash/entries", `{"type":"FUNDING","partnerId":%q,"amount":50000,"asset":"USD","bankReference":"WIRE-1"}`, partner)
	entry := path.Base(ana.Get(consoletest.WaitingPath).Follows("Funding").Path)
	consoletest.PartnerServer{Bank: b, Header: http.Header{"X-Admin-Token": {"b" + token}}}.Postf("/admin/qash/entries/"+entry+"/decision", `{"approve":true}`)
	s.Header = http.Header{"X-Api-Key": {key.APIKey}, "X-Api-Secret": {key.APISecret}}
	key = s.Postf("/partner/key/replace", `{}`).Data
	s.Header = http.Header{"X-Api-Key": {key.APIKey}, "X-Api-Secret": {key.APISecret}}
	user := s.Postf("/partner/users", `{"userType":"personal","email":"eva@example.org","countryCode":"CO"}`).Data.User.ID
	inquiry := s.Postf("/partner/kyc", `{"userId":%q,"firstName":"Eva","lastName":"Ruiz","email":"eva@example.org"}`, user)
	s.SendBody(inquiry.VerificationURL, "multipart/form-data; boundary=b", []byte(strings.ReplaceAll(consoletest.PassportForm, "\n", "\r\n")))
	ana.Get("/console").Reads("1 decision waits for you").Follows("Review the pending items").Follows("Show the details").Presses("Verify user", "reason", "it is her")

	s.Header.Set("Authorization", "Bearer "+s.Postf("/partner/auth/token", `{"userId":%q}`, user).AccessToken)
	s.Postf("/user/accounts", `{"description":"pesos","asset":"COP"}`)
	dollars := s.Postf("/user/accounts", `{"description":"dollars","asset":"USD"}`).ID
	s.Postf("/user/deposit", `{"toAccountId":%q,"amount":20000,"currency":"USD","provider":"irisbank","description":"Top-up","metadata":{"externalId":"1"}}`, dollars)
	quote := s.Postf("/user/exchange/calculate", `{"fromAsset":"USD","toAsset":"COP","fromAmount":100}`).Data.Signature
	s.Postf("/user/exchange/execute", `{"signature":%q,"signatureVersion":"v1"}`, quote)

	ana.Get("/console/supply").Reads("The books balance with what is owed", "−415,800.00 COP 415,800.00 COP None", "500.00 USD 0.00 USD 100.00 USD 400.00 USD None")
	ana.Get("/console").Reads("dollars −100.00 USD", "pesos +415,800.00 COP")
	ana.Get("/console/search?q=WIRE-1").Reads("500.00 USD from External account to Settlement balance")
	ana.Get("/console/search?q=eva@example.org").Reads("Top-up")
	ana.Searches("200 USD on "+pagetest.Today()).Reads("200.00 USD", "Top-up")
	ana.Searches(dollars).Reads("dollars holds 100.00 USD")
	ana.Get("/console/transactions?api=qash&currency=COP").Reads("415,800.00 COP").Lacks("200.00 USD")
	b.Enters(b.Hires("timur", identity.MoneyAdmin)).Get("/console").Lacks("USD", "COP", "Exchange")

	consoletest.BankStates(b, identity.Qash, "WIRE-2,5000000,COP,no reference")
	ana.Get("/console/supply").Reads("The books need checking", "matches no payment")
}

func TestTheSupplyDoesNotVouchForPartnersThatItHasNotAddedUp(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t, append(consoletest.NoRateLimits(), "QASH_ADMIN_TOKEN", "root:"+qashToken)...)
	ana := b.Enters(b.Hires("ana", identity.QashOperator))
	for range console.MaxSummed {
		partnerReference(b, "Acme")
	}
	ana.Get("/console/supply").Reads("The books balance with what is owed", "These sums cover")
	partnerReference(b, "Acme")
	ana.Get("/console/supply").Reads("The books need checking", "Only the oldest 300 partners", "leave out some ledgers").Lacks("These sums cover")
}
