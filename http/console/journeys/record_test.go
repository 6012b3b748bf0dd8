package journeys_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestTheAuditLogTellsOfAnApprovedCreditAfterItsAskerHasLeft(t *testing.T) {
	r, o := pagetest.NewReader(t), consoletest.OpenOffice(t, "AEVION_RATE_STRICT", "0")
	consoletest.BankStates(o.Bank, identity.AEVION, "GIFT,1700,KZT,for Ann")
	o.Enters(o.Dana).Get(consoletest.WaitingPath).Presses("Credit 17.00 KZT", "payee", o.Ann.ID, "note", "=She has called")
	o.Enters(o.Timur).Get(consoletest.WaitingPath).Presses("Credit 17.00 KZT")
	o.Send(http.MethodPost, o.Timur, "/api/qpaynet/admin/wallets/"+o.WalletID+"/freeze", object{"reason": pagetest.Hostile})
	for _, role := range []string{identity.MoneyAdmin, identity.QGoodAdmin} {
		if _, err := o.Operator.ChangeUser(t.Context(), "revoke", identity.AEVION, o.Dana.ID, role); err != nil {
			t.Fatal(err)
		}
	}
	aida := o.Hires("aida", identity.Auditor)
	auditor := o.Enters(aida)

	page := auditor.Get("/console/record?person=Dana&act=money&from=2020-01-01").Reads("2 actions")
	want := []string{
		"approved|qpaynet-admin qgood-admin|timur approved dana’s credit of 17.00 KZT to ann’s wallet (bank line GIFT): =She has called",
		"waiting|qpaynet-admin qgood-admin|dana asked to credit 17.00 KZT to ann’s wallet (bank line GIFT): =She has called",
	}
	if got := page.Exported("outcome", "roles", "sentence"); !slices.Equal(got, want) {
		t.Errorf("the export has\n%s", strings.Join(got, "\n"))
	}
	if !slices.Contains(page.Links(), "/console/customers/"+o.Ann.ID) {
		t.Errorf("no link leads to the customer: %v", page.Links())
	}
	page.Follows("GIFT").Reads("2 actions")
	auditor.Get("/console/record?act=money&person=" + url.QueryEscape(o.Dana.Email)).Reads("2 actions")
	auditor.Get("/console/record?to=2020-01-01").Reads("0 actions")
	if file := auditor.Get("/console/record.csv?limit=1").Body; strings.Count(file, "\n") != 3 || !strings.Contains(file, "has reached its limit") {
		t.Errorf("an export of one line is\n%s", file)
	}
	for _, query := range []string{"from=yesterday", "from=2020-01-02&to=2020-01-01", "act=nothing", "person=%00"} {
		auditor.Get("/console/record?" + query).Reads("The filter is not valid")
		if status := auditor.Get("/console/record.csv?" + query).Status; status != http.StatusBadRequest {
			t.Errorf("the export with %s answers %d", query, status)
		}
	}
	onCall := o.Enters(o.Hires("saule", identity.OnCall))
	for _, path := range []string{"/console/record", "/console/record.csv", "/console/record?person=timur"} {
		if body := onCall.Get(path).Body; strings.Contains(body, "GIFT") || strings.Contains(body, o.Timur.ID) {
			t.Errorf("%s shows acts of staff to who is on call:\n%s", path, body)
		}
	}

	r.Enters(o.Bank, aida)
	r.Open(o.URL + "/console/record")
	r.Reads("timur approved dana’s credit of 17.00 KZT to ann’s wallet", "timur froze ann’s wallet", pagetest.Hostile)
	r.Looks("audit-log")
}

func TestTheAuditLogOfAnOfficeIsForItsOwnAdministratorsAndAuditors(t *testing.T) {
	b := openThreeOffices(t)
	const ofVirtuOZ, ofMyPayVerse = "saved a transfer under the Travel Rule", "created the customer"
	b.Enters(b.Hires("aida", identity.Auditor)).Get(atCoffer+"/record").Reads("the role compliance in virtuoz").Lacks(ofVirtuOZ, ofMyPayVerse, "cora")

	vera, mia := b.joinsVirtuOZ("vera", identity.Auditor), b.joinsMyPayVerse("mia")
	b.browser(signIns{atVirtuOZ: vera}).Get(atVirtuOZ+"/record").
		Reads("cora "+ofVirtuOZ, "gave cora the role compliance").Lacks(ofMyPayVerse, "qgood-admin")
	b.browser(signIns{atMyPayVerse: b.ada}).Get(atMyPayVerse + "/record").Reads(ofMyPayVerse + " Acme").Lacks(ofVirtuOZ)
	b.browser(signIns{atVirtuOZ: vera, atMyPayVerse: b.ada}).Get(atVirtuOZ+"/record").Reads(ofVirtuOZ, ofMyPayVerse)

	for at, who := range (signIns{atVirtuOZ: b.cora, atMyPayVerse: mia}) {
		c := b.browser(signIns{at: who})
		c.Get(at).Lacks("Audit log")
		for _, path := range []string{"/record", "/record.csv"} {
			if status := c.Get(at + path).Status; status != http.StatusForbidden {
				t.Errorf("%s answers %d to %s", at+path, status, who.Email)
			}
		}
	}
}
