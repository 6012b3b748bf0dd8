package books_test

import (
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/console"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const shopPath = "/console/ledgers/shop"

// boundShop has a booked and a waiting credit, and a settled, a requested and a cancelled payout.
type boundShop struct {
	consoletest.CreatedLedger
	reference, settled, requested string
}

func openBoundShop(t *testing.T) (s boundShop) {
	s.CreatedLedger, s.reference = consoletest.OpenBoundShop(pagetest.Open(t))
	s.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303C7,00NTRFNONREF//B2", ":86:166?00TRANSFER?20SVWZ+Cake for Bob?32Bob Example", ":62F:C260303EUR107,00")
	s.settled = s.PaysOut("pay-1", "Ann Example", 10_00)
	s.requested = s.PaysOut("pay-2", "Ann Example", 30_00)
	s.Posts("/payouts/"+s.PaysOut("pay-3", "Ann Example", 1_00)+"/cancel", object{})
	if _, err := s.Operator.ExportPayouts(t.Context(), "shop", "pain.001", 0, io.Discard); err != nil {
		t.Fatal(err)
	}
	today := clocktest.Now().UTC().Format("060102")
	s.States(":28C:3", ":60F:C260303EUR107,00", ":61:"+today+"D10,00NTRFNONREF//B3", ":86:EREF+"+strings.TrimPrefix(s.settled, "po_"), ":62F:C"+today+"EUR97,00")
	return s
}

// whenCompared opens a page when its comparison with the bank is done.
func whenCompared(c *pagetest.Client, address string) *pagetest.Page {
	return c.Get(address).After("being compared")
}

func TestALedgersBankPagesFitAndKeepTextsAsTexts(t *testing.T) {
	s := openBoundShop(t)
	r := pagetest.NewReader(t)
	r.Enters(s.Bank, s.Hires("dana", identity.MoneyAdmin))
	r.Open(s.URL + shopPath)
	for _, step := range []struct{ link, says, name string }{
		{"Bank account", "Reconciliation in EUR", "ledger-bank"},
		{"Bank lines", "Bob Example", "ledger-lines"},
		{"Credit B2", "How to resolve this line", "ledger-line"},
		{"Payouts", "pay-3", "ledger-payouts"},
		{"pay-2", pagetest.Hostile, "ledger-payout"},
	} {
		r.Presses(step.link)
		r.Reads(step.says)
		r.Looks(step.name)
	}
}

func TestTheQueueLeadsToWhatWaitsInALedger(t *testing.T) {
	s := openBoundShop(t)
	c := s.Enters(s.Hires("dana", identity.MoneyAdmin))
	whenCompared(c, shopPath+"/bank").Reads("Covered At the bank 97.00 EUR In the books 90.00 EUR", "Unmatched 7.00 EUR", "bank 20.00 EUR 90.00 EUR", "All liabilities")
	queue := c.Get("/console/waiting").Reads("Nothing waits for you")
	line := queue.Follows("Unmatched bank lines of shop").Follows("Show them").Lacks("Credit B1").Follows("Credit B2")
	id := path.Base(line.Path)
	line.Reads("Payer Bob Example", "No reference on this line fits a payout, transaction or account", "/bank/lines/"+id+"/book", "coffer payment dismiss "+id)
	payout := queue.Follows("Requested payouts of shop").Follows("Show them").Lacks("pay-1").Follows("pay-2").Reads("coffer payment approve " + s.requested)

	s.Posts("/bank/lines/"+id+"/book", object{"postings": []any{consoletest.Posting("bank", "customers:ann", 7_00)}})
	if _, err := s.Operator.DecidePayout(t.Context(), "approve", s.requested); err != nil {
		t.Fatal(err)
	}
	c.Get("/console/waiting").Lacks("of shop")
	c.Get(line.Path).Lacks("How to resolve this line").Follows("customers:ann").Reads("+7.00 EUR")
	c.Get(payout.Path).Reads("with the next batch").Lacks("payment approve")
	whenCompared(c, shopPath+"/bank").Reads("In the books 97.00 EUR", "Unmatched 0.00 EUR")
	s.Send(http.MethodPatch, s.Key, "/ledger/v1/accounts/customers:ann", object{"status": "frozen"})
	c.Get(payout.Path).Reads("while the account that it debits is frozen", "coffer payment reject")
}

func TestALedgersPayoutsAreListedByStatusAndLeadToTheirLines(t *testing.T) {
	s := openBoundShop(t)
	c := s.Enters(s.Hires("dana", identity.Auditor))
	c.Get(shopPath + "/payouts?status=cancelled").Reads("pay-3").Lacks("pay-1")
	c.Get(shopPath + "/payouts?status=failed").Reads("No payouts match this filter")
	c.Get(shopPath+"/payouts?status=settled").Follows("pay-1").Follows("Entry").Follows("Debit B3").Follows("pay-1").Reads("Settled", "Batch 1").Lacks("What comes next")
	for i := range console.PageRows {
		s.PaysOut(fmt.Sprint("later-", i), "Ann Example", 1)
	}
	c.Get(shopPath+"/payouts").Lacks("pay-3").Follows("Older").Reads("pay-3", "pay-1").Lacks("later-")
}

func TestAPayoutShowsItsPayerAndThePayeesAddressExceptToAnAccountant(t *testing.T) {
	s := openBoundShop(t)
	id := s.Posts("/payouts", map[string]any{
		"reference": "pay-4", "debit": "customers:ann", "amount": 30_00, "payer": map[string]any{"name": "Acme Ltd"},
		"payee": map[string]any{
			"name": "Ann Example", "iban": consoletest.PayeeIBAN, "street": "1 Main St", "postcode": "12207", "town": "Albany", "state": "NY", "country": "US",
		},
	})
	s.Enters(s.Hires("dana", identity.Auditor)).Searches(id).Reads("Acme Ltd", "1 Main St, 12207 Albany, NY, US")
	s.Enters(s.Hires("wanda", identity.Accountant)).Searches(id).Lacks("Acme").Lacks("Main St")
}

func TestOnlyWhoSeesALedgerFindsItsBankAccount(t *testing.T) {
	s := openBoundShop(t)
	consoletest.CreateLedger(s.Bank, "other")
	admin := s.Enters(s.Hires("dana", identity.MoneyAdmin))
	accountant := s.Enters(s.Hires("wanda", identity.Accountant))
	qash := s.Enters(s.Hires("quinn", identity.QashOperator))
	line := admin.Searches("B2").Path
	for text, says := range map[string]string{
		"de89 3704 0044 0532 0130 00": "Bank account of shop", s.reference: "customers:ann", "B2": "Credit B2", path.Base(line): "Credit B2",
		"pay-2": "Payout pay-2", s.settled: "Payout pay-1", strings.TrimPrefix(s.settled, "po_"): "Payout pay-1",
	} {
		admin.Searches(text).Reads(says)
		accountant.Searches(text).Reads(says)
		qash.Searches(text).Reads("Nothing was found")
	}
	for _, address := range []string{shopPath + "/bank", shopPath + "/lines", shopPath + "/payouts", line, shopPath + "/payouts/" + s.settled} {
		for _, link := range accountant.Get(address).Reads("Bank lines").Lacks("Bob", "Ann Example", consoletest.PayeeIBAN).Links() {
			if page := accountant.Get(link); page.Status != http.StatusOK {
				t.Errorf("%s leads to %s, which answers %d", address, link, page.Status)
			}
		}
		qash.Get(address).Reads("There is no such page")
		admin.Get(strings.Replace(address, "shop", "other", 1)).Reads("There is no such page")
	}
	qash.Get("/console/waiting").Lacks("shop")
	admin.Get("/console/ledgers/other").Lacks("Bank lines")
}

func TestABoundLedgerIsAmongTheBankAccountsOfTheBooks(t *testing.T) {
	s := openBoundShop(t)
	c := s.Enters(s.Hires("wanda", identity.Accountant, identity.OnCall))
	whenCompared(c, "/console").Follows("shop, EUR").Reads("Reconciling items between the bank and shop, in EUR").Follows("shop").Reads("Bank account of shop")
	whenCompared(c, "/console/books/periods?ledger=shop&through=2026-03-03").Lacks("no bank account", "all other partners").
		Reads("1 statement line up to this day is still unmatched", "No difference in EUR on 2026-03-03", "None is missing").Follows("Unmatched lines").Reads("Credit B2")
	c.Get("/console/bank-files").Reads("shop, "+consoletest.ShopIBAN, "97.00 EUR")
}
