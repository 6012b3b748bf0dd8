package vaultspay_test

import (
	"fmt"
	"net/http"
	"path"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
)

func TestStaffSeeWhatAnAppHasDone(t *testing.T) {
	p := logIn(t)
	user, card := p.issue()
	pan, paid := p.post("/pcs/api/v1/get-card-pan", `{"cardId":%d}`, card).PAN, p.pay(card, "payment-1")
	p.post("/cn/api/v1/clearings", `{"networkReference":"clearing-1","authorizationId":%d,"amount":120000}`, paid.ID)
	p.post("/tme/api/v1/disputes", `{"transactionId":%q,"reason":"FRAUD","description":%q}`, paid.TransactionID, pagetest.Hostile)
	call[any](p, http.MethodPatch, fmt.Sprint("/as/api/v1/users/", user), `{"status":"BLOCK"}`)

	sara := p.Hires("sara", identity.CardStaff)
	staff := p.Enters(sara)
	app := staff.Get("/console/apps").Reads("has 1 app").Follows("Operator")
	application := app.Follows("Applications").Lacks("1990").Follows("Show the documents").Reads("is verified", "1990-04-05", "AB1234567", pagetest.Hostile)
	document := application.Follows("Passport")
	if document.Body != passport {
		t.Errorf("the document is %q", document.Body)
	}
	pages := map[string]*pagetest.Page{
		"app": app, "application": application,
		"card":       app.Follows("1 card").Follows("Mastercard ending in " + pan[12:]).Reads("is active"),
		"disputes":   app.Follows("1 dispute").Reads("Fraud", pagetest.Hostile, "1,200.00 AED"),
		"settlement": app.Follows("Daily settlement").Reads("is still open", "−200.00 AED"),
		"overdrafts": app.Follows("Overdrawn").Reads("1 account is below zero", "Over credit limit", "−200.00 AED"),
		"holder":     staff.Get("/console/search?q=lina@example.org").Reads("Blocked. Identity: Verified", "lina@example.org", pan[12:], "−1,200.00 AED"),
	}
	staff.Get("/console/search?q=" + path.Base(app.Path)).Reads("Credentials")
	staff.Get(app.Path + "/settlement?day=2020-01-01").Reads("is final, with 0 movements")
	staff.Get("/console/customers").Reads("Lina Example lina@example.org Verified Blocked").Lacks("usr_")
	staff.Get("/console/transactions").Follows("Deposit").Reads("Lina Example", "1,000.00 AED")
	staff.Get("/console/supply").Reads("The books need checking", "wallets below zero: 1", "−200.00 AED None")
	for _, unknown := range []string{"/console/apps/vaultspay", app.Path + "/cards/9", app.Path + "/applications/" + sara.ID, application.Path + "/x"} {
		staff.Get(unknown).Reads("There is no such page")
	}

	auditor, stranger := p.Enters(p.Hires("aida", identity.Auditor)), p.Enters(p.Hires("quim", identity.QashOperator))
	auditor.Get("/console/record").Reads(application.Path+" ", document.Path)
	if auditor.Get(document.Path).Status != http.StatusForbidden || stranger.Get(document.Path).Status != http.StatusForbidden {
		t.Error("a document is not for card staff only")
	}
	for name, page := range pages {
		page.Lacks(pan[6:], "…") // nor any act
		if stranger.Get(page.Path).Status == http.StatusOK || (auditor.Get(page.Path).Status == http.StatusOK) == (page == application) {
			t.Errorf("the page %s opens to the wrong people", name)
		}
	}

	t.Run("in a browser", func(t *testing.T) {
		r := pagetest.NewReader(t)
		r.Enters(p.Bank, sara)
		for _, name := range []string{"application", "disputes"} {
			r.Open(p.URL + pages[name].Path)
			r.Looks(name)
		}
	})
	p.post("/cn/api/v1/refunds", `{"networkReference":"refund-1","pan":%q,"amount":20000,"currencyCode":"AED"}`, pan)
	staff.Get("/console/overdrafts").Reads("0 accounts are below zero")
	staff.Get("/console/supply").Reads("The books balance with what is owed")
}
