package cards_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"coffer/http/api/apitest"
	"coffer/http/service/page/pagetest"
)

const clientSecret = "the-secret-of-the-first-app-in-this-test"

// partner is the server of the first app. It keeps what its answers have said.
type partner struct {
	*pagetest.Bank
	Data struct{ AccessToken, HostedURL, PAN, Expiry, CVV string }
}

func (p *partner) post(path, body string) {
	p.T.Helper()
	r, err := http.NewRequest(http.MethodPost, p.URL+path, strings.NewReader(body))
	if err != nil {
		p.T.Fatal(err)
	}
	r.Header = http.Header{
		"Content-Type": {"application/json"}, "Authorization": {"Bearer " + p.Data.AccessToken},
		"X-Device-Os": {"SAAS"}, "X-Device-Id": {"17"}, "X-Enable-Encryption": {"false"},
	}
	if err := json.Unmarshal(p.Answer(r), p); err != nil {
		p.T.Fatal(err)
	}
}

func (p *partner) link(purpose string) string {
	p.post("/pcs/api/v1/card-page-links", `{"cardId":1,"purpose":"`+purpose+`"}`)
	return p.Data.HostedURL
}

func (p *partner) orderCard() {
	p.post("/as/api/v1/saas-login", `{"clientId":"first-app","clientSecret":"`+clientSecret+`"}`)
	p.post("/as/api/v1/users", `{"firstName":"Lina","lastName":"Example","status":"ACTIVE","email":"lina@example.org"}`)
	p.post("/us/api/v1/kyc/personal", `{"userId":2,"firstName":"Lina","lastName":"Example","dob":"1990-05-04","gender":"FEMALE","nationality":"PAK","countryOfResidence":"PAK"}`)
	p.post("/us/api/v1/kyc/addresses", `{"userId":2,"type":"MAILING","countryId":167,"stateId":3169,"cityId":85475,"addressLine1":"1 Main Street"}`)
	p.post("/us/api/v1/kyc/identification", `{"userId":2,"documents":[{"type":"PASSPORT","number":"P1","issuingCountry":"PAK","expiryDate":"2099-01-01",
		"front":{"fileName":"p.pdf","mimeType":"application/pdf","content":"JVBERi0xLjQK"}}]}`)
	p.post("/be/api/v1/accounts", `{"userId":2,"currencyCode":"AED","accountType":"DIGITAL"}`)
	p.post("/pcs/api/v1/cards", `{"cardTierId":1,"customerId":2,"accountId":1,"cardType":"PHYSICAL","cardHolderName":"LINA E",
		"address":{"country":"ARE","state":"Dubai","city":"Dubai","addressLine1":"1 Creek Road","postalCode":"00000","type":"MAILING"}}`)
	p.post("/pcs/api/v1/get-card-pan", `{"cardId":1}`)
	p.post("/pcs/api/v1/get-card-expiry", `{"cardId":1}`)
}

func TestAHolderSetsThePINActivatesAndSeesTheCardOnce(t *testing.T) {
	p := &partner{Bank: pagetest.Open(t, "VAULTSPAY_CLIENT_ID", "first-app", "VAULTSPAY_CLIENT_SECRET", clientSecret, "VAULTSPAY_FRAME_ORIGINS", "https://app.example")}
	if policy := p.Stranger().Get("/card-page").Header.Get("Content-Security-Policy"); !strings.Contains(policy, "frame-ancestors https://app.example;") {
		t.Errorf("the policy is %s", policy)
	}
	p.orderCard()
	r, pin := pagetest.NewReader(t), apitest.PINFor(p.Data.PAN)
	open := func(link string) {
		r.Open("about:blank") // links differ in their fragments only
		r.Open(link)
	}

	open(p.link("SET_PIN"))
	r.Reads("Choose your PIN")
	r.Fits("card-pin")
	for _, try := range [][3]string{{pin, "9071", "not the same"}, {"1234", "1234", "too easy"}, {pin, pin, "Your PIN is set"}} {
		r.Writes("New PIN", try[0])
		r.Writes("Repeat the PIN", try[1])
		r.Presses("Set PIN")
		r.Reads(try[2])
	}

	p.post("/pcs/api/v1/process-card-request", `{"cardId":1,"status":"ISSUANCE_IN_PROGRESS"}`)
	p.post("/pcs/api/v1/update-card-manufacturing", `{"cardId":1,"manufacturingStatus":"MANUFACTURED"}`)
	p.post("/pcs/api/v1/update-delivery-status", `{"cardId":1,"deliveryStatus":"DELIVERED"}`)
	printed := "1111 1100 " + p.Data.PAN[8:12] + " " + p.Data.PAN[12:]
	open(p.link("ACTIVATE"))
	r.Writes("Card number", printed)
	r.Writes("Expiry date", p.Data.Expiry)
	r.Presses("Activate card")
	r.Reads("Your card is active")

	p.post("/pcs/api/v1/get-card-cvv", `{"cardId":1}`)
	open(p.link("VIEW"))
	r.Reads(printed, p.Data.Expiry, p.Data.CVV, pin, "LINA E")
	r.Looks("card-view")
	open(p.Data.HostedURL)
	r.Reads("This link no longer works")
}
