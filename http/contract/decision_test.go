package contract

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/clearing"
	apps "coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/node"
	"coffer/store"
)

// processor speaks for the first app, whose card 1 is on account 1.
type processor struct {
	t      *testing.T
	node   *node.Node
	header http.Header
}

func newProcessor(t *testing.T) processor {
	n := startAPI(t, nil)
	p := processor{t, n, appAccount(t, n, "app").Header}
	for _, call := range [][2]string{
		{"/as/api/v1/users", `{"firstName":"Lina","lastName":"Example","status":"ACTIVE","email":"lina@example.org"}`},
		{"/us/api/v1/kyc/personal", `{"userId":2,"firstName":"Lina","lastName":"Example","dob":"1990-05-04","gender":"FEMALE","nationality":"PAK","countryOfResidence":"PAK"}`},
		{"/us/api/v1/kyc/addresses", `{"userId":2,"type":"MAILING","countryId":167,"stateId":3169,"cityId":85475,"addressLine1":"1 Main Street"}`},
		{"/us/api/v1/kyc/identification", `{"userId":2,"documents":[{"type":"PASSPORT","number":"P1","issuingCountry":"PAK","expiryDate":"2099-01-01",
			"front":{"fileName":"p.pdf","mimeType":"application/pdf","content":"JVBERi0xLjQK"}}]}`},
		{"/be/api/v1/accounts", `{"userId":2,"currencyCode":"AED","accountType":"DIGITAL"}`},
		{"/sim/api/v1/account-funding", `{"accountId":1,"amount":1000,"reference":"first"}`},
		{"/pcs/api/v1/cards", `{"cardTierId":1,"customerId":2,"accountId":1,"cardType":"VIRTUAL","cardHolderName":"LINA"}`},
	} {
		p.call("POST", call[0], "", call[1])
	}
	return p
}

// call wants a success, and returns its data.
func (p processor) call(method, path, key, body string) map[string]any {
	request, _ := http.NewRequest(method, p.node.URL()+path, strings.NewReader(body))
	request.Header = p.header.Clone()
	if request.Header.Set("Content-Type", "application/json"); key != "" {
		request.Header.Set("Idempotency-Key", key)
	}
	request.Close = true
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		p.t.Error(err)
		return nil
	}
	defer answer.Body.Close()
	var out struct{ Data map[string]any }
	if text, _ := io.ReadAll(answer.Body); json.Unmarshal(text, &out) != nil || answer.StatusCode != http.StatusOK {
		p.t.Errorf("%s answers %d %s", path, answer.StatusCode, text)
	}
	return out.Data
}

func decisionOf(a map[string]any) string {
	return fmt.Sprintf("%v %v %v", a["status"], a["decidedBy"], a["declineReason"])
}

// payAtOnce sends one purchase of 100 six times, half of them under one key, and wants one answer.
func (p processor) payAtOnce(reference, want string) {
	var calls sync.WaitGroup
	for _, key := range []string{reference, "", reference, "", reference, ""} {
		calls.Go(func() {
			got := p.call("POST", "/cn/api/v1/authorizations", key, `{"networkReference":"`+reference+`","cardId":1,"transactionType":"PURCHASE",
				"entryMode":"CONTACTLESS","amount":100,"currencyCode":"AED","merchant":{"name":"Shop","mcc":"5411","city":"Dubai","countryCode":"ARE"}}`)
			if decisionOf(got) != want {
				p.t.Errorf("%s: %v, want %s", reference, got, want)
			}
		})
	}
	calls.Wait()
}

// orphan holds 100 as a node that fails before it asks, and returns the path of the authorization.
func (p processor) orphan() string {
	made := submit(p.t, p.node, someNode, apps.FoundApp, newApp(p.t, p.node, "Operator",
		identity.NewKey{Name: "Settings", Hash: keyHashes(p.t).Hash(apiTokenKey + "\n" + apiTokenKey)}))
	app := made.Credential.Key.Actor()
	r := clearing.Request{Type: "PURCHASE", Entry: clearing.Contactless, Message: clearing.Message{Reference: "orphan"}}
	look(p.t, p.node, func(v *store.View) {
		card, _ := issuing.Get(v, app.Tenant, 1)
		r.Message.Card.PAN, r.Message.Money.Amount, r.Message.Money.Currency = card.PAN.Hash, 100, "AED"
	})
	return fmt.Sprint("/cn/api/v1/authorizations/", submit(p.t, p.node, app, clearing.Authorize, r).Authorization.Number)
}

func TestAPartnerIsAskedOnceWhileTheMoneyIsHeld(t *testing.T) {
	t.Parallel()
	p, asked := newProcessor(t), make(chan string, 100)
	partner := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var q struct {
			Authorization struct{ NetworkReference string }
			Account       struct{ ID, Balance int }
		}
		if body, _ := io.ReadAll(r.Body); json.Unmarshal(body, &q) != nil || q.Account.ID == 0 {
			return // the greeting
		}
		reference := q.Authorization.NetworkReference
		if asked <- fmt.Sprint(reference, " ", q.Account.Balance); reference == "silent" {
			<-r.Context().Done()
		}
		fmt.Fprintf(w, `{"approved":%t}`, reference == "welcome")
	}))
	defer partner.Close()
	p.call("POST", "/v1/webhooks/endpoints", "", `{"url":"`+partner.URL+`","events":["card.authorization.request"]}`)
	for _, c := range [][3]string{
		{"refused", "DECLINED PARTNER PARTNER_DECLINED", "900"}, {"welcome", "HELD PARTNER <nil>", "900"}, {"silent", "DECLINED TIMEOUT DECISION_TIMEOUT", "800"},
	} {
		p.payAtOnce(c[0], c[1])
		p.payAtOnce(c[0], c[1])
		if len(asked) != 1 {
			t.Fatalf("%s was asked %d times", c[0], len(asked))
		}
		if got := <-asked; got != c[0]+" "+c[2] {
			t.Errorf("the partner was told %s, want a balance of %s", got, c[2])
		}
	}
	p.call("PATCH", "/v1/webhooks/endpoints/1", "", `{"timeoutMs":200,"onTimeout":"APPROVE"}`)
	orphan := p.orphan()
	eventually(t, "the leader decides", func() bool { return decisionOf(p.call("GET", orphan, "", "")) == "HELD TIMEOUT <nil>" })
	if a := p.call("GET", "/be/api/v1/accounts/1", "", ""); a["balance"] != 800.0 || a["balanceOnHold"] != 200.0 || len(asked) != 0 {
		t.Errorf("%d more questions, and the account is %v", len(asked), a)
	}
}
