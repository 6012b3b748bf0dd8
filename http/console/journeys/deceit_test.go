package journeys_test

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestATokenAndAnAccountAreNotTwoPeople(t *testing.T) {
	t.Parallel()
	const token = "7f3a9c1e5b8d2046e1c7a5930b6d4f28"
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "ana:"+token, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	ana, s := b.Enters(b.Hires("ana", identity.QashOperator)), consoletest.PartnerServer{Bank: b, Header: http.Header{"X-Admin-Token": {token}}}
	partner := s.Postf("/admin/qash/partners", `{"name":"Acme"}`).Data.Partner.ID
	s.Postf("/admin/qash/entries", `{"type":"CREDIT_LIMIT","partnerId":%q,"amount":100,"asset":"COP"}`, partner)
	ana.Get(consoletest.WaitingPath).Follows("Credit limit").Lacks("Approve…")

	consoletest.BankStates(b, identity.Qash, "WIRE-1,5000000,COP,no reference")
	card := ana.Get(consoletest.WaitingPath).Presses("Enter 50,000.00 COP", "partnerId", partner).Follows("Funding")
	path := strings.Replace(card.Path, consoletest.WaitingPath, "/api/v1/admin/qash/entries", 1) + "/decision"
	request, _ := http.NewRequest(http.MethodPost, b.URL+path, strings.NewReader(`{"approve":true}`))
	request.Header = s.Header
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusForbidden {
		t.Errorf("her own approval is answered %s", response.Status)
	}
	ana.Get(card.Path).Reads("Another person must decide this item")
}

func TestAPartWithoutAnAmountIsNotTheWhole(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	form := o.Enters(o.Dana).Get("/console/refund/" + o.Transfer(o.Wallet(o.Joins("bob"), 0), 100_000))
	for _, amount := range []string{"0", " ", ""} {
		form.Presses("Refund this part", "amount", amount, "reason", "by mistake").Reads("Not refunded")
	}
}

func TestALineWithOtherFactsVouchesForNoBooking(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	deposit := "Deposit " + o.Announce(70_000)
	dana.Get(consoletest.WaitingPath).Follows(deposit).Presses("Credit", "externalRef", "SMALL", "amount", "700")
	consoletest.BankStates(o.Bank, identity.AEVION, "SMALL,700,KZT,gift")
	timur.Get(consoletest.WaitingPath).Reads("Look at this first", "7.00 KZT under this transaction id, which differs from what this request would book")
}

func TestNoTextTurnsTheLineRound(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	o.Create("/api/qpaynet/kyc/submit", map[string]any{"fullName": "Ann Lee\u202e", "iin": "900101300123"})
	o.Enters(o.Dana).Get(consoletest.WaitingPath).Reads("Ann Lee", "900101300123").Lacks("\u202e")
}

func TestARightToLeftNameLeavesTheAmountBehindIt(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	account := map[string]any{"email": "sara@example.org", "password": pagetest.Password, "name": "שרה כהן"}
	sara := pagetest.Person{Token: pagetest.Call[struct{ Token string }](o.Bank, pagetest.Person{}, "/api/auth/register", account).Token}
	entry := o.Enters(o.Dana).Get("/console/search?q=" + o.Transfer(o.Wallet(sara, 0), 1250))
	if !strings.Contains(entry.Body, "<h1>ann sent <bdi>שרה כהן</bdi> 12.50") {
		t.Errorf("the name is not isolated in %+q", entry.Text)
	}
}

func TestNoParameterBreaksAPage(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	ann, wallet, _, _ := consoletest.AnnPaysBob(b)
	c := b.Enters(b.Hires("root", identity.RoleNames(identity.AEVION)...))
	consoletest.OpenShop(b)
	pages := strings.Fields(`ledgers?after=* ledgers/* ledgers/shop?prefix=* ledgers/shop?after=* ledgers/aevion?prefix=*: ledgers/aevion?after=*
		ledgers/shop/accounts/* ledgers/shop/accounts/bank?from=* ledgers/shop/accounts/bank?to=* ledgers/shop/accounts/bank?after=2025-01-10.*
		ledgers/shop/accounts/bank?after=*.1 ledgers/shop/holds?account=* ledgers/shop/holds?after=* ledgers/shop/holds?status=*
		ledger/* ledger/*/proof commands/* mails/* mails?before=* search?q=* search?q=x&below=* settings/* refund/*
		search?q=0052&more=1&cards=*&virtual-cards=*&lines-aevion=* search?q=*+2026-12-01 search?q=1+2025-03-05&more=1&journal-ledger=shop.*&card-payments=*
		transactions?api=* transactions?status=* transactions?currency=* transactions?min=*&max=* transactions?from=*&to=* transactions.csv?below=*&to=*
		transactions?below=* transactions?day=* transactions?wallet=* transactions?customer=* record?below=* record?of=administrators&below=*
		customers/* customers?after=* customers?tenant=* deliveries?after=* deliveries/*/* waiting/* waiting?from=* waiting?after=*.*.* waiting?bank=1.aevion-3.* waiting?kind=*&min=* inquiries/*/*
		partners/* partners?after=* campaigns/* campaigns?after=* votes/* customers/` + ann.ID + `?after=* transactions?after=*&wallet=` + wallet)
	for _, page := range pages {
		for _, value := range strings.Fields("0 1 00 -1 18446744073709551615 %00 %ff 0000-01-01 9999-12-31 AAAAAAAAAAAA " + strings.Repeat("f", 300)) {
			if p := c.Get("/console/" + strings.ReplaceAll(page, "*", value)); p.Status >= http.StatusTooManyRequests {
				t.Errorf("%s answers %d", p.Path, p.Status)
			}
		}
	}
}
