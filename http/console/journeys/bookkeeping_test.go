package journeys_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const shopsPage = "/console/ledgers/shop"

// journalEntry is the address of the preview of some rows, each with an account, a debit and a credit.
func journalEntry(rows ...[3]string) string {
	query := url.Values{}
	for i, row := range rows {
		for j, name := range []string{"account", "debit", "credit"} {
			query.Set(fmt.Sprint(name, i+1), row[j])
		}
	}
	return shopsPage + "/correction?" + query.Encode()
}

func TestTwoAccountantsOpenAnAccountAndBookAnEntryOfSeveralRows(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Accountant)
	o.tess.Get(shopsPage).Follows("New account").
		Presses("Open the account", "name", "Bank loan").Reads("only the letters A to Z").
		Presses("Open the account", "name", "fees").Reads("already has an account with this name")
	o.tess.Get(shopsPage).Follows("New account").Presses("Open the account", "name", "loan", "currency", "eur o").Reads("does not know this currency")
	o.tess.Get(shopsPage).Follows("New account").Presses("Open the account", "name", "loan", "type", "liability", "note", "From the owner").Reads(asked)
	o.theo.Get(waiting).Reads("New account in shop: loan", "Type: liability", "Currency: EUR", "its balance counts as owed to customers").Presses("Open the account")
	o.theo.Get(shopsPage+"/accounts/loan").Reads("Liability", "From the owner")

	o.shop.Opens("asset", "EUR", "receivable")
	rows := [][3]string{{"receivable", "980", ""}, {"fees", "20,00", "0"}, {"loan", "", "1000.00"}}
	o.tess.Get(journalEntry(rows...)).Reads("receivable loan 980.00 EUR", "fees loan 20.00 EUR").Presses("Book 1,000.00 EUR", "note", "Loan less its fee").Reads(asked)
	o.theo.Get(waiting).Reads("Journal entry in shop").Presses("Book 1,000.00 EUR")
	o.has("loan", 1000_00)
	o.has("fees", 20_00)
	o.theo.Get(shopsPage+"/accounts/loan").Reads("Loan less its fee receivable fees").Follows("Loan less its fee").Reads("Made by tess", "Approved by theo")
}

func TestAJournalEntrySaysWhatIsWrongWithItsRows(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Accountant)
	o.shop.Opens("expense", "USD", "travel")
	fees := [3]string{"fees", "5", ""}
	for says, rows := range map[string][][3]string{
		"The debits are 5.00 EUR and the credits are 4.00 EUR, a difference of 1.00 EUR": {fees, {"customers:ann", "", "4"}},
		"The debits are 0.00 USD and the credits are 5.00 USD":                           {fees, {"travel", "", "5"}},
		"The ledger has no such account":                                                 {fees, {"nobody", "", "5"}},
		"Enter the account for this amount":                                              {fees, {"", "", "5"}},
		"Enter either a debit or a credit":                                               {fees, {"customers:ann", "1", "6"}},
		"Enter a debit or a credit":                                                      {fees, {"customers:ann", "", "5"}, {"bank", "", ""}},
		"both debited and credited":                                                      {fees, {"fees", "", "5"}},
		"The amount must be above zero":                                                  {{"fees", "0", ""}, {"customers:ann", "", "0"}},
	} {
		o.tess.Get(journalEntry(rows...)).Reads(says).Lacks("What will be booked")
	}
	o.tess.Get(journalEntry(fees, fees, fees, [3]string{"customers:ann", "", "15"})).Reads("Account 6", "What will be booked")
}

func TestAnAccountOpensAtItsLatestPostings(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	for i := range 60 {
		o.shop.Posts("/transactions", map[string]any{"reference": fmt.Sprintf("order-%02d", i), "postings": []any{consoletest.Posting("customers:ann", "fees", 1_00)}})
	}
	first := o.tess.Get(annsPage).Reads("Transaction order-59 fees "+pagetest.Today()+" −1.00 EUR 40.00 EUR", "order-10", "lowest 40.00 EUR, highest 100.00 EUR").Lacks("order-09")
	first.Follows("Older").Reads("order-09", "Bank credit", "+100.00 EUR").Lacks("order-10", "Older")
	o.tess.Get(annsPage + "?to=2026-03-31").Reads("Closing balance 100.00 EUR").Lacks("order-")
}

func TestTheSearchFindsAPartOfANameOrReferenceAndAnAmountAlone(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.tess.Searches("BOB").Reads("Nothing was found")
	o.shop.Opens("liability", "EUR", "customers:bob", "customers:bobby:savings")
	o.shop.Posts("/transactions", map[string]any{"reference": "Order-4711", "postings": []any{consoletest.Posting("customers:ann", "customers:bob", 48_25)}})
	o.statesLines("NEW", bankLine{cents: -48_25, text: "Unknown"})
	o.tess.Searches("BOB").Reads("2 hits", "customers:bob ", "customers:bobby:savings")
	o.tess.Searches("savings bob").Reads("customers:bobby:savings", "Available")
	o.tess.Searches("4711").Reads("Transaction of 48.25 EUR")
	o.tess.Searches("der-47").Reads("Transaction of 48.25 EUR")
	for _, amount := range []string{"48.25", "48,25", "EUR 48.25", "-48.25"} {
		o.tess.Searches(amount).Reads("2 hits", "Transaction of 48.25 EUR", "Debit NEW0")
	}
	o.tess.Searches("100").Reads("Transaction of 100.00 EUR")
	o.tess.Searches("48.25 USD").Reads("Nothing was found")
}

func TestTheAccountPickerOffersTheCompanysAccountsBehindAnyNumberOfCustomers(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	for i := range 420 {
		o.shop.Opens("liability", "EUR", fmt.Sprintf("debts:customers:%03d", i))
	}
	o.shop.Opens("liability", "EUR", "debts:loan")
	o.statesLines("NEW", bankLine{cents: -1_00, text: "Unknown"})
	list := o.tess.Get(reconciliation).Body
	for account, isOffered := range map[string]bool{"fees": true, "debts:loan": true, "debts:customers:000": true, "debts:customers:419": false, "bank": false} {
		if strings.Contains(list, `<option value="`+account+`">`) != isOffered {
			t.Errorf("whether %s is offered: want %v", account, isOffered)
		}
	}
}

func TestTheRowsOfSafeguardingAddUpToTheShortfall(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.states("105,00", "C30,00NTRFNONREF//B2", "D25,00NTRFNONREF//B3")
	o.statesLines("LATER", bankLine{cents: -2_00, text: "Fee"})
	rows := []string{
		"Cover of shop in EUR now", "The bank’s closing balance on 2026-03-03 105.00 EUR", "does not have yet −2.00 EUR At the bank 103.00 EUR",
		"Owed to customers in the books −100.00 EUR", "until they are resolved −30.00 EUR Shortfall −27.00 EUR", "at the end of 2026-03-03", "Shortfall −25.00 EUR",
	}
	o.tess.Get("/console/books/safeguarding").Reads(rows...).Reads("The bank now holds 27.00 EUR less")
	o.tess.Get(shopsPage).Follows("Bank account").Reads(rows...).Reads("Now short by 27.00 EUR")
}

func TestATreasurersMenuAndOverview(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	overview := o.tess.Get("/console").Reads("Customers 2").Lacks("Your pages")
	overview.Follows("Payouts").Reads("Payouts of shop")
	overview.Follows("Upload a statement").Reads("The preview books nothing")
}

func TestSettingsAreGroupedAndSearched(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "COFFER_SURFACES", "aevion,ledger,qash")
	olga := b.Enters(b.Hires("olga", identity.OnCall))
	olga.Get("/console/settings").Reads("Approvals and staff", "Sanctions screening Setting Default COFFER_SCREENING_THRESHOLD", "Qash API").Lacks("VIRTUOZ_", "VirtuOZ API")
	olga.Get("/console/settings?q=webhook+RETRY").Reads("_WEBHOOK_RETRY").Lacks("COFFER_SCREENING_THRESHOLD", "Approvals and staff")
}

func TestThePagesOfBookkeepingAreAccessible(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t, "COFFER_STAFF_TASKS", "1")
	treasuryOf(b, identity.Treasurer)
	r := pagetest.NewReader(t)
	r.Enters(b, b.Hires("tara", identity.Treasurer, identity.Accountant))
	for name, path := range map[string]string{
		"new-account": shopsPage + "/new-account", "upload": "/console/upload-statement", "income-statement": "/console/books/income-statement?ledger=shop",
		"journal-entry": journalEntry([3]string{"fees", "5", ""}, [3]string{"nobody", "", "5"}),
	} {
		r.Open(b.URL + path)
		r.Looks(name)
	}
	r.Open(b.URL + bookedLines)
	r.Presses("Credit B1")
	r.Presses("Undo…")
	r.Reads("Reversal of the booking")
	r.Looks("undo")
}
