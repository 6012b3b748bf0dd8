package screening_test

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/store"
)

func TestTwoOfficersBlockACustomerFileTheReportAndReleaseTheBlock(t *testing.T) {
	b := openBank(t)
	registers(b.Bank, "temur", "Temur Vorlanne")

	page := b.olga.Get(waiting).Reads("1 decision waits", "Case: Customer Temur Vorlanne", "VORLANE, Temur", "born 1971-04-02").Follows("Open the case")
	page.Reads("Open. No money can leave", "Hit on the list own", "Entry 1, version 1", "of 100", "P4471902", "Tim "+hostile, "A second officer must approve").
		Lacks("Reject…", "Release…", "Report…")
	page.Presses("Block under sanctions", "reason", " ").Reads("Not decided").
		Presses("Block under sanctions", "reason", "Same passport "+hostile).Reads("A second person must approve this", "Same passport "+hostile).Lacks("Approve…", "Clear…")
	b.olga.Get(waiting).Reads("Nothing waits for you", "Waiting for another person", "Block under sanctions: Customer Temur Vorlanne")

	b.omar.Get(waiting).Reads("1 decision waits", "olga asked", "Same passport "+hostile, "VORLANE, Temur").
		Presses("Reject request", "reason", "").Reads("Not rejected").
		Presses("Reject request", "reason", "Which passport?").Reads("Rejected the request", "Case: Customer")
	b.olga.Get(page.Path).Reads("omar rejected that request Which passport?").Presses("Block under sanctions", "reason", "Passport P4471902")
	card := b.omar.Get(waiting)
	for range 2 { // a double click
		card.Presses("Block under sanctions").Reads("Blocked.", "Report to file: Customer Temur Vorlanne", "Not filed", "Passport P4471902")
	}

	page = b.olga.Get(page.Path).Reads("Blocked by olga, approved by omar Passport P4471902", "Due").Lacks("Block…", "Clear…")
	page.Presses("Record the report as filed", "reference", "R-17 "+hostile).Reads("Recorded as filed", "R-17 "+hostile).Lacks("Record as filed…").
		Presses("Release the block", "reason", "Licence 12")
	b.omar.Get(page.Path).Reads("A decision is pending approval by a second officer", "Licence 12").Presses("Release the block").Reads("Released. This case puts no payment or account on hold")
	b.omar.Get(waiting).Reads("Nothing waits for you")
	b.omar.Get(allCases+"?status=released").Reads("1 case", "Temur Vorlanne", "own Holds payments 1 3")
	b.omar.Get(allCases + "?status=open").Reads("No cases match this filter")
}

func TestANewHitVoidsTheDecisionThatWaits(t *testing.T) {
	b := openBank(t)
	registers(b.Bank, "temur", "Temur Vorlane")
	form := caseOf(b.omar, "Customer Temur")
	caseOf(b.olga, "Customer Temur").Presses("Clear as a false alarm", "reason", "Another man")
	approval := b.omar.Get(waiting).Reads("olga asked")

	consoletest.ImportList(b.Bank, "exposed", "review", "7,person,Temur Vorlane,,")
	awaits(t, b.olga, form.Path, "Hit on the list exposed").Reads("open a case for review, but do not hold payments", "The request became void", "Clear…")
	approval.Presses("Clear as a false alarm").Reads("Nothing was changed", "Expired")
	form.Presses("Clear as a false alarm", "reason", "Another man").Reads("Nothing was changed", "The case has changed since you opened it")
	b.omar.Get(waiting).Reads("Case: Customer Temur Vorlane").Lacks("olga asked")
}

func TestNobodyLearnsOfTheirOwnCase(t *testing.T) {
	b := openBank(t)
	who := b.Hires("ilse.quandrill", identity.ScreeningOfficer, identity.Auditor, identity.MoneyAdmin)
	ilse, auditor := b.Enters(who), b.Enters(b.Hires("aud", identity.Auditor))
	page := caseOf(b.olga, "Customer ilse").Presses("Block under sanctions", "reason", "It is her")
	wish := consoletest.Matters(b.omar.Get(waiting))[0]
	id := strings.TrimPrefix(page.Path, allCases+"/")
	seesNothing := func() {
		t.Helper()
		ilse.Get(waiting).Reads("Nothing waits for you").Lacks("Customer ilse", "Waiting for you 1")
		ilse.Get(allCases).Reads("0 cases")
		ilse.Get("/console/record").Lacks(id, "It is her")
		ilse.Get("/console/record.csv").Lacks(id, "It is her")
		ilse.Searches(id).Lacks("Customer ilse")
		for _, path := range []string{page.Path, wish, waiting + "/" + id} {
			wantsStatus(t, ilse.Get(path), http.StatusNotFound)
		}
		for _, path := range []string{"approvals", "approvals?status=approved", "audit"} {
			if list := string(b.Send(http.MethodGet, who, "/api/qpaynet/admin/"+path, nil)); strings.Contains(list, "apr_") {
				t.Errorf("%s tells of the case: %s", path, list)
			}
		}
	}
	seesNothing()
	b.omar.Get(wish).Presses("Block under sanctions").Reads("Report to file")
	seesNothing()
	auditor.Get("/console/record").Reads(id)
	auditor.Get(page.Path).Reads("It is her").Lacks("Release…", "Record as filed…")
}

func TestOtherStaffLearnOfNoCase(t *testing.T) {
	b := openBank(t)
	dana, onCall := b.Enters(b.Dana), b.Enters(b.Hires("otto", identity.OnCall))
	registers(b.Bank, "temur", "Temur Vorlane")
	page := caseOf(b.olga, "Customer Temur")
	id := strings.TrimPrefix(page.Path, allCases+"/")
	_, err := b.Node.Propose(t.Context(), fsm.Request{
		RequestID: fsm.NewRequestID(), Actor: fsm.Actor{Kind: fsm.Operator, ID: "pia", From: "pia@n1"}, Reason: "Asked by telephone",
		Command: screening.Decide.Name, Payload: store.Encode(&screening.Decision{Case: store.ID(id), Revision: 1, Verdict: screening.Block}),
	})
	if err != nil {
		t.Fatal(err)
	}
	b.olga.Get(page.Path).Reads("Another decision is pending approval: Block", "Asked by telephone", "coffer approval approve apr_").
		Presses("Clear as a false alarm", "reason", "Another man")

	for _, reader := range []*pagetest.Client{dana, onCall} {
		wantsStatus(t, reader.Get(allCases), http.StatusForbidden)
		wantsStatus(t, reader.Get(page.Path), http.StatusForbidden)
		reader.Get(waiting).Lacks("Temur", "olga", "Dangerous act")
		reader.Get("/console/record").Lacks(id, "Another man", "Asked by telephone")
	}
	dana.Get("/console?show=all").Lacks("Approval request by staff")
}

func TestVirtuOZsComplianceDecidesOnlyThatAPIsCases(t *testing.T) {
	b := openBank(t)
	clara, carl := worksAtVirtuOZ(b.Bank, "clara", identity.Compliance), worksAtVirtuOZ(b.Bank, "carl", identity.Compliance)
	admin, auditor := worksAtVirtuOZ(b.Bank, "adam", identity.Admin), b.Enters(b.Hires("aud", identity.Auditor))
	registers(b.Bank, "temur", "Temur Vorlane")
	joinsVirtuOZ(b.Bank, "ilse", "Ilse Quandrill")

	b.olga.Get(waiting).Reads("2 decisions wait", "Ilse Quandrill", "VirtuOZ")
	auditor.Get(allCases).Reads("1 case", "Temur").Lacks("Ilse")
	foreign := strings.TrimPrefix(caseOf(b.olga, "Customer Temur").Path, "/console")
	wantsStatus(t, clara.Get(virtuoz+foreign), http.StatusNotFound)
	wantsStatus(t, admin.Get(virtuoz+"/cases"), http.StatusForbidden)
	clara.Get(virtuoz+"/cases").Reads("1 case", "Ilse Quandrill").Lacks("Temur")

	page := clara.Get(waiting).Reads("1 decision waits").Lacks("Temur").Follows("Open the case")
	page.Follows("Ilse Quandrill").Reads("Customer. Active.")
	page.Presses("Block under sanctions", "reason", "Confirmed").Reads("A second person must approve this")
	admin.Get(waiting).Lacks("Ilse")
	admin.Get(virtuoz+"/record").Lacks("cas_", "Confirmed")
	caseOf(b.olga, "Customer Ilse").Reads("Another decision is pending approval", "clara asked")
	carl.Get(waiting).Reads("clara asked", "Confirmed").Presses("Block under sanctions").Reads("Report to file").Follows("Open the case").
		Follows("Open the report").Reads("STR from screening", "Confirmed").Follows("cas_").
		Presses("Record the report as filed", "reference", "R-1").Reads("Recorded as filed")
	b.olga.Get(waiting).Reads("1 decision waits").Lacks("Ilse")
}

func TestAnOfficerBeginsAtTheQueueAndDecidesAloneInDevelopment(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	who := b.Joins("olga")
	b.Grants(who, identity.ScreeningOfficer)
	olga := b.Stranger()
	olga.Get("/console").Presses("Sign in", "email", who.Email, "password", pagetest.Password).Reads("Nothing waits for you", "appear here")
	olga.Get(allCases).Reads("Screening is off")
	consoletest.ImportList(b, "own", "stop", listed)
	registers(b, "temur", "Temur Vorlane")
	olga.Get("/console").Reads("1 decision waits for you")
	caseOf(olga, "Customer Temur").Reads("This takes effect immediately").Presses("Clear as a false alarm", "reason", "Another man").Reads("Cleared. This case puts no payment or account on hold")
	awaits(t, olga, allCases, "All customers were last screened today")
}

func TestOnlyTheFormsOfTheConsoleDecideACase(t *testing.T) {
	b := openBank(t)
	token := b.Hires("oleg", identity.ScreeningOfficer).Token
	for _, route := range []string{"decide", "second", "file"} {
		path := "/console/screening/" + route
		wantsStatus(t, b.olga.Do(http.MethodPost, path, nil), http.StatusUnauthorized)
		wantsStatus(t, b.Stranger().Do(http.MethodPost, path, nil, "Authorization", "Bearer "+token), http.StatusUnauthorized)
	}
}

func TestTheQueuesOfCasesKeepTheirOrder(t *testing.T) {
	b := openBank(t)
	var paths []string
	consoletest.KeepsOrder(b.Bank, b.olga, "cases", func(i int) {
		registers(b.Bank, "temur"+string(rune('a'+i)), "Temur Vorlane")
		paths = append(paths, caseOf(b.olga, "Customer Temur").Path)
	})
	consoletest.KeepsOrder(b.Bank, b.omar, "second-approvals", func(i int) {
		b.olga.Get(paths[i]).Presses("Block under sanctions", "reason", "Confirmed")
	})
	consoletest.KeepsOrder(b.Bank, b.olga, "reports", func(i int) { b.omar.Get(paths[i]).Presses("Block under sanctions") })
}
