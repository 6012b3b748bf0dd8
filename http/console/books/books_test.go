package books_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/ledgerchain"
)

type object = map[string]any

// openClub is a second ledger with EUR, and with POINTS that have two decimals. It earns a fee and refunds more.
func openClub(b *pagetest.Bank) consoletest.CreatedLedger {
	club := consoletest.CreateLedger(b, "club")
	club.Send(http.MethodPut, club.Key, "/ledger/v1/currencies/POINTS", object{"decimals": 2})
	club.Opens("asset", "EUR", "bank")
	club.Opens("revenue", "EUR", "fees")
	club.Opens("asset", "POINTS", "points", "points-old", "points:new")
	club.Posts("/transactions", object{"date": "2025-03-01", "postings": []any{consoletest.Posting("bank", "fees", 9_00), consoletest.Posting("points", "points:new", 5_00), consoletest.Posting("points-old", "points", 1_00)}})
	club.Posts("/transactions", object{"date": "2025-03-31", "description": "=1+1", "postings": []any{consoletest.Posting("fees", "bank", 2_00)}})
	return club
}

func TestAnAccountantClosesAMonth(t *testing.T) {
	b := pagetest.Open(t)
	consoletest.OpenShop(b)
	openClub(b)
	consoletest.AnnPaysBob(b)
	r := pagetest.NewReader(t)
	r.Open(b.URL + "/console/books")
	r.SignsIn(b.Hires("alma", identity.Accountant))
	r.Reads("Trial balance of all ledgers, "+clocktest.Now().UTC().Format("January 2006"), "aevion:customers", "shop:merchants")
	r.Looks("books")
	r.Presses("shop:merchants")
	r.Reads("Accounts in merchants", consoletest.LongName)
	r.Looks("books-branch")
	r.Open(b.URL + "/console/books/volume?month=2025-03")
	r.Reads("Volume by day", "club:POINTS")
	r.Presses("Closed periods")
	r.Reads("Never closed")
	r.Looks("books-ledgers")
	r.Presses("shop")
	r.Reads("No period of shop is closed")
	r.Presses("Close…")
	r.Reads("This cannot be undone")
	r.Looks("books-confirm")
	r.Presses("Close shop through")
	r.Reads("The books of shop are closed through", "Entry ")
	r.Looks("books-periods")
	r.Open(b.URL + "/console/ledgers/shop/accounts/customers:ann")
	r.Reads("Statement as CSV", "Download proof", pagetest.Hostile)
	r.Looks("books-statement")
	r.Open(b.URL + "/console/books/volume?ledger=club&month=2025-03")
	pagetest.Ask[bool](r, `document.querySelector("details").open = true`)
	r.Reads("31 Mar 2025", "−2.00")
	r.Looks("books-volume")
	r.Presses("Overview")
	r.Reads("Last 30 days")
	r.Looks("books-overview")
}

func TestATrialBalanceDrillsDownToAStatement(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	consoletest.OpenShop(b)
	openClub(b)
	c := b.Enters(b.Hires("alma", identity.Accountant))

	all := c.Get("/console/books?month=2025-03").Reads("all ledgers, March 2025", "shop:bank Asset 507.00 EUR 0.00 EUR 0.00 EUR 507.00 EUR",
		"shop:customers: Liability −507.00 EUR 84.00 EUR 0.00 EUR −423.00 EUR",
		"EUR 95.00 EUR 95.00 EUR club:POINTS 5.00 POINTS 5.00 POINTS shop:POINTS 1,234 POINTS 1,234 POINTS")
	all.Follows("shop:customers").Reads("Accounts in customers", "customers:ann:").Lacks("merchants").
		Follows("customers:ann:").Reads("customers:ann:points Liability 0 POINTS 0 POINTS 1,234 POINTS −1,234 POINTS").
		Follows("customers:ann").Reads("Opening balance 507.00 EUR Closing balance 423.00 EUR")
	all.Follows("club:points:").Reads("points Asset 0.00 POINTS 4.00 POINTS", "points:new").Lacks("points-old")
	points := c.Get("/console/ledgers/club/accounts/points").Reads("Statement as PDF").Lacks("camt.053").Path
	c.Get(points + "/statement?format=camt.053").Reads("The format camt.053 needs a currency of three letters")
	c.Get("/console/books?month=2025-03&depth=1").Follows("club:").Reads("Trial balance of club", "fees Revenue")
	c.Get("/console/books?ledger=shop&month=2024-12").Reads("No account has a balance", "Nothing was booked").Follows("All time").Reads("shop, all time", "507.00 EUR")
	for query, says := range map[string]string{
		"month=soon": "Give a month such as", "from=yesterday": "Enter a date such as", "from=2025-02-02&to=2025-02-01": "ends before it begins", "ledger=none": "There is no such page",
	} {
		c.Get("/console/books?" + query).Reads(says).Lacks("Totals")
	}
	for link, has := range map[string]string{
		"Trial balance as CSV": "shop:customers,liability,EUR,-507.00,84.00,0.00,-423.00\n", "Journal as CSV": ",'=1+1,club:fees,EUR,2.00,\n", "Journal for hledger": "shop:merchants:bakery",
	} {
		if file := all.Follows(link); !strings.Contains(file.Body, has) || !strings.HasPrefix(file.Header.Get("Content-Disposition"), "attachment") {
			t.Errorf("%s lacks %q or is no download:\n%s", link, has, file.Body)
		}
	}
}

func TestAnAccountantReadsTheBottomLine(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	openClub(b)
	c := b.Enters(b.Hires("alma", identity.Accountant))
	income := c.Get("/console/books?ledger=club&month=2025-03").Follows("Income statement").
		Reads("Income statement of club", "2025-03-01 to 2025-03-31", "fees 7.00 EUR", "Total revenue 7.00 EUR", "Result of the period 7.00 EUR")
	income.Follows("fees").Reads("Closing balance 7.00 EUR")
	income.Follows("Balance sheet").Reads("bank 7.00 EUR", "Total assets 7.00 EUR", "Retained earnings 0.00 EUR", "Result of the period 7.00 EUR")
	april := c.Get("/console/books/balance-sheet?ledger=club&month=2025-04").Reads("Retained earnings 7.00 EUR", "Result of the period 0.00 EUR", "Total liabilities and equity 7.00 EUR")
	for link, has := range map[string]string{"Balance sheet as CSV": "retained,total,EUR,7.00\n", "Balance sheet as PDF": "%PDF-"} {
		if file := april.Follows(link); !strings.Contains(file.Body, has) {
			t.Errorf("%s lacks %q", link, has)
		}
	}
}

func TestEveryPageOfATrialBalanceHasTheTotals(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	shop := consoletest.CreateLedger(b, "shop")
	shop.Opens("asset", "EUR", "bank")
	var postings []any
	for i := range 60 {
		name := fmt.Sprintf("customers:c%02d", i)
		shop.Opens("liability", "EUR", name)
		postings = append(postings, consoletest.Posting("bank", name, 1_00))
	}
	shop.Posts("/transactions", object{"date": "2025-03-01", "postings": postings})
	c, totals := b.Enters(b.Hires("dana", identity.Auditor)), "EUR 60.00 EUR 60.00 EUR Downloads"
	c.Get("/console/books?ledger=shop").Follows("All time").Follows("customers:").Reads("c49", totals).Lacks("c50").
		Follows("Next page").Reads("c50", "c59", totals).Lacks("c49", "Next page")
}

func TestVolumeAndFeesStandByCurrencyAndTime(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	consoletest.OpenShop(b)
	openClub(b)
	c := b.Enters(b.Hires("dana", identity.Auditor))
	c.Get("/console/books/volume?month=2025-03").Reads("Volume by day 95.00 EUR", "Fees by day 7.00 EUR", "1 Mar 2025 9.00 EUR 9.00 EUR 2 Mar 2025 0.00 EUR",
		"31 Mar 2025 2.00 EUR −2.00 EUR", "club:POINTS Volume by day 5.00 POINTS", "shop:POINTS Volume by day 1,234 POINTS", "VirtuOZ and MyPayVerse are not included")
	c.Get("/console/books/volume?from=2025-03-02&to=2025-03-30").Reads("Volume by day 84.00 EUR").Lacks("club:POINTS")
	c.Get("/console/books/volume?ledger=shop&from=&to=2025-12-31").Reads("Jan 2025 500.00 EUR 0.00 EUR Feb 2025 7.00 EUR 0.00 EUR Mar 2025 84.00 EUR")
	c.Get("/console/books/volume?ledger=club&from=2015-06-01&to=2025-12-31").Reads("2024 0.00 EUR 0.00 EUR 2025 11.00 EUR 7.00 EUR")
	c.Get("/console/books/volume?month=2024-01").Reads("Nothing was booked")
}

func TestAClosingIsConfirmedRecordedAndProved(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	shop, _ := consoletest.OpenShop(b)
	c, auditor := b.Enters(b.Hires("alma", identity.Accountant)), b.Enters(b.Hires("dana", identity.Auditor))
	periods, ann := "/console/books/periods?ledger=shop", "/console/ledgers/shop/accounts/customers:ann"

	c.Get(periods + "&through=2999-01-01").Reads("This day is not over").Lacks("cannot be undone")
	auditor.Get(periods+"&through=2025-03-31").Reads("No period of shop is closed").Lacks("Close a period", "cannot be undone")
	question, late := c.Get(periods+"&through=2025-03-31").Reads("This cannot be undone"), c.Get(periods+"&through=2025-02-28")
	path, form := question.Form("Close shop through 2025-03-31")
	auditor.Do(http.MethodPost, path, form).Reads("Nothing was done")
	c.Get(ann).Lacks("Download proof")
	for range 2 { // The second time is a double click.
		question.Presses("Close shop through 2025-03-31").Reads("Closed through 2025-03-31.")
	}
	late.Presses("Close shop").Reads("The period was not closed", "closed already")
	c.Get(periods + "&through=2025-03-31").Reads("This day is closed already")
	entry := c.Get(periods).Follows("Entry").Reads("Closing of shop through 2025-03-31", "checked just now")
	auditor.Get("/console/record?act=book.close_period").Reads("2 actions", "alma closed the books of shop through 2025-03-31", "refused (period closed)")

	path, form = c.Get(ann).Form("Download proof")
	var proof ledgerchain.BalanceProof
	if err := json.Unmarshal([]byte(c.Get(path+"?"+form.Encode()).Body), &proof); err != nil || proof.Account != "customers:ann" || proof.Balance != 423_00 || proof.Receipt == "" {
		t.Errorf("the proof is %+v, %v", proof, err)
	}
	shop.Opens("asset", "EUR", "later")
	c.Get("/console/ledgers/shop/accounts/later").Lacks("Download proof")
	c.Get(ann + "/proof?through=2025-03-30").Reads("There is no such page")
	stranger := b.Enters(b.Hires("quim", identity.QashOperator))
	for _, path := range []string{ann + "/proof?through=2025-03-31", ann + "/statement?format=csv", entry.Path} {
		stranger.Get(path).Reads("There is no such page")
	}
}

func TestAWalletHasItsStatementAsAFile(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	ann, _, _, _ := consoletest.AnnPaysBob(b)
	wallet := b.Enters(b.Hires("timur", identity.MoneyAdmin)).Get("/console/customers/" + ann.ID).Follows("KZT wallet")
	for link, has := range map[string]string{"CSV": ",deposit: salary,10000.00,10000.00\n", "PDF": "%PDF-", "camt.053": "camt.053"} {
		if file := wallet.Follows("Statement as " + link); !strings.Contains(file.Body, has) {
			t.Errorf("the statement as %s lacks %q:\n%s", link, has, file.Body)
		}
	}
	path := wallet.Follows("Choose a period").Reads("Balance 7,497.50 KZT").Path
	if file := b.Enters(b.Hires("alma", identity.Accountant)).Get(path + "?from=2025-01-01&to=2025-01-31").Follows("Statement as CSV"); strings.Count(file.Body, "\n") != 1 {
		t.Errorf("a period without lines has the statement %s", file.Body)
	}
}

func TestTheOverviewSaysWhatItsFiguresCover(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_STRICT", "0")
	consoletest.AnnPaysBob(b)
	figures := []string{"Held for customers 9,997.50 KZT", "Volume today: 12,502.50 KZT", "Volume by day 12,502.50 KZT", "Fees by day 2.50 KZT"}
	for role, covers := range map[string]string{
		identity.Accountant: "cover all ledgers.",
		identity.Auditor:    "cover AEVION, Qash, VaultsPay, the ledger API. Not included: VirtuOZ, MyPayVerse.",
		identity.MoneyAdmin: "cover AEVION, the ledger API. Not included: Qash, VaultsPay, VirtuOZ, MyPayVerse.",
	} {
		c := b.Enters(b.Hires(role, role))
		if c.Get("/console").Reads(append(slices.Clip(figures), covers)...); role != identity.Accountant {
			c.Get("/console/supply").Reads("These sums cover AEVION", "VirtuOZ, MyPayVerse, the ledger API.")
		}
	}
	b.Enters(b.Hires("olga", identity.OnCall)).Get("/console").Lacks("Held for", "Volume")
}

func TestNoParameterBreaksTheBooks(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	consoletest.OpenShop(b)
	c := b.Enters(b.Hires("alma", identity.Accountant))
	for page := range strings.FieldsSeq(`books?ledger=* books?month=* books?from=* books?to=* books?depth=* books?first=* books?ledger=shop&branch=*
		books/volume?from=* books/volume?to=* books/volume?first=* books/periods?after=* books/periods?ledger=shop&after=* books/periods?ledger=shop&through=*
		books/income-statement?from=* books/income-statement?depth=* books/balance-sheet?to=* books/balance-sheet?ledger=*
		books/download?report=balance-sheet&format=pdf&to=* books/download?report=*&format=csv books/download?report=journal&format=csv&ledger=*
		books/download?report=statement&format=csv&ledger=* books/download?report=trial-balance&format=csv&depth=*
		ledgers/shop/accounts/*/statement?format=csv ledgers/*/accounts/bank/statement?format=csv ledgers/shop/accounts/bank/statement?format=csv&to=*
		ledgers/shop/accounts/bank/proof?through=* ledgers/shop/accounts/*/proof?through=2025-01-01`) {
		for _, value := range []string{"0", "-1", "255", "\x00", "\xff", "1971-01-01", "9999-12-31", "9999-12", pagetest.Hostile, strings.Repeat("f", 300)} {
			if p := c.Get("/console/" + strings.ReplaceAll(page, "*", url.QueryEscape(value))); p.Status >= http.StatusTooManyRequests {
				t.Errorf("%s answers %d", p.Path, p.Status)
			}
		}
	}
}
