package staff_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api/secret"
	"coffer/http/service/page/pagetest"
)

const (
	root    = "/console/virtuoz"
	hostile = pagetest.Hostile
	scan    = "%PDF-1.7\n%%EOF\n"
)

type body = map[string]any

// house is VirtuOZ on a node.
type house struct{ *pagetest.Bank }

func open(t *testing.T, variables ...string) house {
	t.Parallel()
	return house{pagetest.Open(t, append(variables, "VIRTUOZ_RATE_STRICT", "0", "AEVION_RATE_STRICT", "0")...)}
}

// post calls the API and returns one text of its answer.
func (h house) post(who pagetest.Person, path string, with body, member string) string {
	h.T.Helper()
	text, _ := pagetest.Call[body](h.Bank, who, "/api/v1"+path, with)[member].(string)
	return text
}

func (h house) registers(name, role string) pagetest.Person {
	h.T.Helper()
	who := pagetest.Person{Email: name + "@example.org"}
	account := body{"email": who.Email, "password": pagetest.Password, "display_name": name}
	who.ID = fmt.Sprint(pagetest.Call[struct{ User body }](h.Bank, who, "/api/v1/auth/register", account).User["user_id"])
	if role == rbac.Customer {
		return who
	}
	if _, err := h.Operator.ChangeUser(h.T.Context(), "grant", identity.VirtuOZ, who.ID, role); err != nil {
		h.T.Fatal(err)
	}
	return who
}

// joins registers somebody, who gets a token.
func (h house) joins(name, role string) pagetest.Person {
	h.T.Helper()
	who := h.registers(name, role)
	who.Token = h.post(who, "/auth/login", body{"email": who.Email, "password": pagetest.Password}, "access_token")
	return who
}

func (h house) enters(who pagetest.Person) *pagetest.Client {
	h.T.Helper()
	c := h.Stranger()
	c.Get(root).Presses("Sign in", "email", who.Email, "password", pagetest.Password).Lacks("Sign in to")
	return c
}

func (h house) appCode(key string) string {
	h.T.Helper()
	code, err := secret.AppCode(key, h.Clock.Now())
	if err != nil {
		h.T.Fatal(err)
	}
	return code
}

// business is one of everything that waits, with hostile texts in all of it.
type business struct {
	buyer, seller, admin              pagetest.Person
	contract, entry, report, transfer string
}

func (h house) trades() (b business) {
	b.buyer, b.seller, b.admin = h.joins("zarina", rbac.Customer), h.joins("bolat", rbac.Customer), h.joins("aigul", rbac.Admin)
	b.contract = h.post(b.buyer, "/escrow", body{
		"title": "Servers " + hostile, "description": hostile, "amount": "8000.00", "currency": "USD", "counterparty_email": b.seller.Email,
	}, "escrow_id")
	h.post(b.buyer, "/escrow/"+b.contract+"/fund", body{}, "")
	h.post(b.buyer, "/escrow/"+b.contract+"/dispute", body{"reason": "not_as_described", "description": "Four units fail.\n" + hostile}, "")
	h.handsIn(b.buyer, b.contract)
	h.showsPassport(b.buyer)
	b.entry = h.post(b.admin, "/admin/transactions", body{
		"type": "manual_credit", "user_id": b.buyer.ID, "amount": "250.00", "currency": "USD", "external_reference": "line 1", "description": hostile,
	}, "tx_id")
	b.report = h.post(b.admin, "/compliance/reports", body{
		"jurisdiction": "US", "type": "SAR", "narrative": "Layering.\n" + hostile, "subject_user_id": b.buyer.ID,
		"transaction_ids": []string{b.entry}, "detected_at": "2020-01-05T10:00:00Z",
	}, "report_id")
	b.transfer = h.post(b.admin, "/compliance/travel-rule", body{
		"direction": "incoming", "asset": "BTC", "network": "bitcoin", "amount": "0.25", "originator": body{"name": hostile, "account": "a-1"},
	}, "transfer_id")
	return b
}

func (h house) showsPassport(who pagetest.Person) {
	h.post(who, "/me/kyc", body{
		"full_name": "Zarina " + hostile, "birth_date": "1990-04-01", "country": "KZ", "address": hostile,
		"document": body{"type": "passport", "number": "N1234567", "country": "KZ", "expires_on": "2099-01-01"},
		"files":    []body{{"kind": "front", "filename": "passport.pdf", "data": []byte(scan)}},
	}, "")
}

func (h house) handsIn(who pagetest.Person, contract string) {
	const form = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"photos.pdf\"\r\n\r\n" + scan + "\r\n--x--\r\n"
	request, err := http.NewRequest(http.MethodPost, h.URL+"/api/v1/escrow/"+contract+"/dispute/evidence", strings.NewReader(form))
	if err != nil {
		h.T.Fatal(err)
	}
	request.Header.Set("Content-Type", "multipart/form-data; boundary=x")
	request.Header.Set("Authorization", "Bearer "+who.Token)
	h.Answer(request)
}
