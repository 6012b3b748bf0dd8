package screening_test

import (
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// idsOn returns the cases to which a page leads, in their order.
func idsOn(page *pagetest.Page) (ids []string) {
	for _, link := range page.Links() {
		if id := path.Base(link); strings.HasPrefix(id, "cas_") && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// reviews opens what the form of the list leads to when these cases are ticked.
func reviews(reader *pagetest.Client, root, verdict string, ids ...string) *pagetest.Page {
	return reader.Get(root + "/several-cases?" + url.Values{"verdict": {verdict}, "case": ids}.Encode())
}

func TestCasesAreSortedAndSearched(t *testing.T) {
	b := openBank(t)
	b.paysOut(b.Ann, b.WalletID, "For Brindlewick Shipping")
	user := registers(b.Bank, "temur", "Temur Vorlanne Junior")
	consoletest.BankSays(b.Bank, identity.AEVION, consoletest.Notice("CRDT", "HIT", "<RltdPties><Dbtr><Pty><Nm>Ilse Quandrill</Nm></Pty></Dbtr></RltdPties>"))
	all := idsOn(b.olga.Get(allCases).Reads("3 cases"))
	credit, customer, payout := all[0], all[1], all[2]
	for query, want := range map[string][]string{
		"order=oldest":                       {payout, customer, credit},
		"order=score":                        {credit, payout, customer},
		"order=kind":                         {credit, customer, payout},
		"order=amount":                       {payout, credit, customer},
		"order=oldest&skip=2":                {credit},
		"order=oldest&skip=99":               nil,
		"find=vorlanne+TEMUR":                {customer},
		"find=junior":                        {customer},
		"find=Ilse":                          {credit},
		"find=Vorlane+Tem":                   nil,
		"find=Temur+Vorlane":                 {customer},
		"find=" + user:                       {customer},
		"find=" + payout:                     {payout},
		"find=" + payout + "&status=cleared": nil,
		"find=Ilse+Vorlane":                  nil,
		"find=%00":                           nil,
	} {
		if got := idsOn(b.olga.Get(allCases + "?" + query)); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", query, got, want)
		}
	}
}

func TestTwoOfficersDecideSeveralCasesAtOnce(t *testing.T) {
	b := openBank(t)
	for _, mailbox := range []string{"a", "b", "c"} {
		registers(b.Bank, mailbox, "Temur Vorlane")
	}
	b.paysOut(b.Ann, b.WalletID, toListed)
	ids := idsOn(b.olga.Get(allCases).Reads("Decide several at once").Follows("Tick all"))
	reviews(b.olga, "/console", "reject", ids...).Reads("Reject the payment: 1 case", "Left out", "This decision is not available for this case")
	reviews(b.olga, "/console", "clear", ids...).Follows("Leave it out").Reads("3 cases").Lacks("Payout of ann")
	form := reviews(b.olga, "/console", "clear", ids...).Reads("4 cases", "VORLANE, Temur", hostile, "A second officer must approve")

	consoletest.ImportList(b.Bank, "exposed", "review", "7,company,Brindlewick Shipping,,")
	awaits(t, b.olga, allCases+"/"+ids[0], "Hit on the list exposed")
	form = form.Presses("Clear as a false alarm", "reason", " ").Reads("Not decided")
	for range 2 { // a double click
		form.Presses("Clear as a false alarm", "reason", "Namesakes "+hostile).
			Reads("3 of 4 done", "Payout of ann Not decided. The case has changed", "Temur Vorlane Requested")
	}
	b.olga.Get(allCases+"?status=open").Reads("4 cases", "Decision pending approval")
	reviews(b.olga, "/console", "clear", ids...).Reads("1 case", "Another decision on this case is already pending approval")
	reviews(b.olga, "/console", "second", ids...).Reads("0 decisions need").Lacks("Approve all")

	second := b.omar.Get(waiting).Follows("Approve several at once").Reads("3 decisions need", "olga asked", "Namesakes "+hostile)
	b.omar.Get(allCases+"/"+ids[1]).Presses("Reject request", "reason", "Not this one")
	second.Presses("Approve all").Reads("2 of 3 done", "Not approved", "Rejected")
	b.omar.Get(allCases + "?status=cleared").Reads("2 cases")
	b.omar.Get(allCases + "/" + ids[2]).Reads("by olga, approved by omar Namesakes " + hostile)

	reviews(b.olga, "/console", "block", ids...).Presses("Block under sanctions", "reason", "Confirmed").Reads("2 of 2 done")
	reviews(b.omar, "/console", "second", ids...).Presses("Reject all requests", "reason", "By what?").Reads("2 of 2 done")
	b.omar.Get(allCases + "?status=open").Reads("2 cases").Lacks("Decision pending approval")
}

func TestAFullPageOfCasesIsDecidedAtOnceAndNoMore(t *testing.T) {
	b := openBank(t)
	rows := make([]string, 51)
	for i := range rows {
		rows[i] = fmt.Sprintf("R%d,%d,KZT,For Brindlewick Shipping %d", i, 100+i, i)
	}
	consoletest.BankStates(b.Bank, identity.AEVION, strings.Join(rows, "\n"))
	first := b.olga.Get(allCases + "?order=amount").Reads("50 cases on this page")
	ids, last := idsOn(first), idsOn(first.Follows("Next page").Reads("Credit R0"))
	reviews(b.olga, "/console", "clear", slices.Concat(ids, last)...).Reads("at most 50")
	reviews(b.olga, "/console", "clear", ids...).Presses("Clear as a false alarm", "reason", "Licensed").Reads("50 of 50 done")
	b.omar.Get("/console/several-cases").Lacks("More decisions are pending approval")
	reviews(b.olga, "/console", "clear", last...).Presses("Clear as a false alarm", "reason", "Licensed").Reads("1 of 1 done")
	b.omar.Get("/console/several-cases").Reads("More decisions are pending approval").Presses("Approve all").Reads("50 of 50 done")
}

func TestSeveralCasesAndSearchesShowOnlyWhatTheReaderMaySee(t *testing.T) {
	b := openBank(t)
	ilse := b.Enters(b.Hires("ilse.quandrill", identity.ScreeningOfficer))
	own := idsOn(b.olga.Get(allCases))[0]
	clara, carl := worksAtVirtuOZ(b.Bank, "clara", identity.Compliance), worksAtVirtuOZ(b.Bank, "carl", identity.Compliance)
	joinsVirtuOZ(b.Bank, "temur", "Temur Vorlane")
	theirs := idsOn(clara.Get(virtuoz + "/cases"))[0]

	reviews(b.Enters(b.Hires("aud", identity.Auditor)), "/console", "clear", own).Reads("1 case").Lacks("Clear…")
	wantsStatus(t, reviews(b.Enters(b.Dana), "/console", "clear", own), http.StatusForbidden)
	reviews(b.olga, "/console", "block", own).Presses("Block under sanctions", "reason", "It is her")
	for reader, root := range map[*pagetest.Client]string{ilse: "/console", clara: virtuoz} {
		for _, text := range []string{own, "quandrill"} {
			reader.Get(root + "/cases?find=" + text).Reads("0 cases")
		}
		for _, verdict := range []string{"clear", "second"} {
			reviews(reader, root, verdict, own, "\x00").Reads("There is no such case").Lacks("Customer ilse", "It is her")
		}
		reader.Get(root + "/several-cases").Reads("0 decisions need")
	}
	reviews(clara, virtuoz, "clear", own, theirs).Presses("Clear as a false alarm", "reason", "Another man").Reads("1 of 1 done")
	carl.Get(virtuoz+"/several-cases").Presses("Approve all").Reads("1 of 1 done", "Approved")
}

func TestOneNewCodeDecidesSeveralCases(t *testing.T) {
	t.Parallel()
	clock := &clocktest.Clock{}
	b := pagetest.OpenAt(t, clock.Now, "VIRTUOZ_STAFF_MFA_REQUIRED", "true")
	consoletest.ImportList(b, "own", "stop", listed)
	clara, recovery := enrolsAtVirtuOZ(b, "clara", identity.Compliance)
	joinsVirtuOZ(b, "temur", "Temur Vorlane")
	joinsVirtuOZ(b, "ilse", "Ilse Quandrill")
	clock.Advance(6 * time.Minute) // Now her second factor is old.

	reviews(clara, virtuoz, "clear", idsOn(clara.Get(virtuoz+"/cases"))...).
		Presses("Clear as a false alarm", "reason", "Namesakes").Reads("This action needs a new second-factor code").
		Presses("Clear as a false alarm", "second-factor", "000000").Reads("The code is wrong").
		Presses("Clear as a false alarm", "second-factor", recovery[0]).Reads("2 of 2 done")
}

func TestAnOfficerTicksCasesInABrowser(t *testing.T) {
	b := openBank(t)
	r := pagetest.NewReader(t)
	registers(b.Bank, "temur", "Temur Vorlanne")
	b.paysOut(b.Ann, b.WalletID, toListed)
	r.Enters(b.Bank, b.Hires("oleg", identity.ScreeningOfficer))
	r.Open(b.URL + allCases)
	r.Presses("Tick all on this page")
	r.Presses("Review the ticked cases")
	r.Reads("Clear as a false alarm: 2 cases")
	r.Looks("screening-several")
	r.Presses("Clear…")
	r.Writes("Reason", "Namesakes")
	r.Presses("Clear as a false alarm")
	r.Reads("2 of 2 done")
	r.Looks("screening-outcomes")
}
