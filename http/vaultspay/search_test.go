package vaultspay_test

import (
	"fmt"
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
)

func TestComplaintsOfCardHoldersAreTraced(t *testing.T) {
	p := logIn(t)
	_, card := p.issue()
	pan, paid, today := p.post("/pcs/api/v1/get-card-pan", `{"cardId":%d}`, card).PAN, p.pay(card, "payment-1"), pagetest.Today()
	p.post("/cn/api/v1/clearings", `{"networkReference":"clearing-1","authorizationId":%d,"amount":2400}`, paid.ID)
	dispute := p.post("/tme/api/v1/disputes", `{"transactionId":%q,"reason":"FRAUD","description":%q}`, paid.TransactionID, pagetest.Hostile).ID
	p.pay(card, "payment-2")
	sara := p.Hires("sara", identity.CardStaff)
	staff, stranger := p.Enters(sara), p.Enters(p.Hires("quim", identity.QashOperator))
	for text, says := range map[string]string{
		pan[12:]: "ending in " + pan[12:], fmt.Sprint(card): "ending in " + pan[12:], fmt.Sprint(dispute): "Dispute of 24.00 AED",
		paid.TransactionID: "Purchase of 24.00 AED, completed", "payment-1": paid.TransactionID, "clearing-1": paid.TransactionID, "salary": "Deposit of 1,000.00 AED",
		"25 AED on " + today: "Purchase of 25.00 AED, pending", "24.00 " + today: "In VaultsPay Purchase of 24.00 AED",
	} {
		staff.Searches(text).Reads(says).Lacks("Nothing was found", pan[6:])
		stranger.Searches(text).Reads("Nothing was found")
	}
	staff.Searches(fmt.Sprint(dispute)).Reads("VaultsPay: ")
	claim := staff.Searches(fmt.Sprint(dispute)).Follows("Dispute of").Reads("Fraud", pagetest.Hostile)
	payment := claim.Follows("Purchase of").Reads("Books Dubai", "Lina Example", "−24.00 AED")
	for _, page := range []*pagetest.Page{claim, payment} {
		stranger.Get(page.Path).Reads("do not have a role that can open")
		staff.Get(page.Path + "99").Reads("There is no such page")
	}

	t.Run("in a browser", func(t *testing.T) {
		r := pagetest.NewReader(t)
		r.Enters(p.Bank, sara)
		for name, page := range map[string]*pagetest.Page{"card-dispute": claim, "card-payment": payment} {
			r.Open(p.URL + page.Path)
			r.Looks(name)
		}
	})
}

func TestAHolderIsFoundByNameUntilTheAppDeletesThem(t *testing.T) {
	p := logIn(t)
	user := p.post("/as/api/v1/users", `{"firstName":"Inès","lastName":"Haddad","status":"ACTIVE","email":"lina@example.org"}`).ID
	sara := p.Enters(p.Hires("sara", identity.CardStaff))
	sara.Searches("haddad ines").Reads("Inès Haddad", "lina@example.org")
	p.Enters(p.Hires("dana", identity.MoneyAdmin)).Searches("haddad").Reads("Nothing was found")
	call[any](p, http.MethodDelete, fmt.Sprintf("/as/api/v1/users/%d", user), "")
	sara.Searches("haddad").Reads("Nothing was found")
}
