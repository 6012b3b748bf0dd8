package vaultspay_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"coffer/http/service/page/pagetest"
)

// partner is the server of the first app, at a sandbox.
type partner struct {
	*pagetest.Bank
	token string
}

// answer is what tests read of any answer.
type answer struct {
	ID                                                 uint64
	AccessToken, PAN, Status, DecidedBy, TransactionID string
}

func logIn(t *testing.T, variables ...string) *partner {
	const secret = "a secret of more than thirty-two characters"
	p := &partner{Bank: pagetest.Open(t, append(variables, "VAULTSPAY_CLIENT_ID", "first", "VAULTSPAY_CLIENT_SECRET", secret)...)}
	p.token = p.post("/as/api/v1/saas-login", `{"clientId":"first","clientSecret":%q}`, secret).AccessToken
	return p
}

func call[T any](p *partner, method, path, body string) T {
	p.T.Helper()
	request, err := http.NewRequest(method, p.URL+path, strings.NewReader(body))
	if err != nil {
		p.T.Fatal(err)
	}
	request.Header = http.Header{"Content-Type": {"application/json"}, "X-Device-Os": {"SAAS"}, "X-Device-Id": {"17"}, "X-Enable-Encryption": {"false"}}
	if p.token != "" {
		request.Header.Set("Authorization", "Bearer "+p.token)
	}
	var out struct{ Data T }
	if err := json.Unmarshal(p.Answer(request), &out); err != nil {
		p.T.Fatal(err)
	}
	return out.Data
}

func (p *partner) post(path, body string, values ...any) answer {
	p.T.Helper()
	return call[answer](p, http.MethodPost, path, fmt.Sprintf(body, values...))
}

const passport = "%PDF-1.7 the passport of Lina"

// issue gives a verified user a virtual card, and 1,000.00 AED to pay with.
func (p *partner) issue() (user, card uint64) {
	user = p.post("/as/api/v1/users", `{"firstName":"Lina","lastName":"Example","status":"ACTIVE","email":"lina@example.org"}`).ID
	p.post("/us/api/v1/kyc/personal", `{"userId":%d,"firstName":"Lina","lastName":"Example","dob":"1990-04-05","gender":"FEMALE","nationality":"PAK","countryOfResidence":"PAK"}`, user)
	call[any](p, http.MethodPost, "/us/api/v1/kyc/addresses",
		fmt.Sprintf(`{"userId":%d,"type":"RESIDENTIAL","countryId":167,"stateId":3169,"cityId":85475,"addressLine1":%q}`, user, pagetest.Hostile))
	p.post("/us/api/v1/kyc/identification", `{"userId":%d,"documents":[{"type":"PASSPORT","number":"AB1234567","issuingCountry":"PAK","expiryDate":"2099-01-01",
		"front":{"fileName":"passport.pdf","mimeType":"application/pdf","content":%q}}]}`, user, base64.StdEncoding.EncodeToString([]byte(passport)))
	account := p.post("/be/api/v1/accounts", `{"userId":%d,"currencyCode":"AED","accountType":"DIGITAL"}`, user).ID
	p.post("/sim/api/v1/account-funding", `{"accountId":%d,"amount":100000,"reference":"salary"}`, account)
	return user, p.post("/pcs/api/v1/cards", `{"cardTierId":1,"customerId":%d,"accountId":%d,"cardType":"VIRTUAL","cardHolderName":"LINA EXAMPLE"}`, user, account).ID
}

func (p *partner) pay(card uint64, reference string) answer {
	return p.post("/cn/api/v1/authorizations", `{"networkReference":%q,"cardId":%d,"transactionType":"PURCHASE","entryMode":"ECOM","threeDs":{"status":"Y"},
		"amount":2500,"currencyCode":"AED","merchant":{"name":"Books","mcc":"5942","city":"Dubai","countryCode":"ARE"}}`, reference, card)
}
