package screening_test

import (
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
)

func TestTheBlockedMoneyOfABoundLedgerStaysWhereItIs(t *testing.T) {
	b := openBank(t)
	shop, _ := consoletest.OpenBoundShop(b.Bank)
	shop.PaysOut("pay-17", "Brindlewick Shipping", 30_00)
	shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303C7,00NTRFNONREF//B2", ":86:166?00TRANSFER?20SVWZ+Cake?32Ilse Quandrill", ":62F:C260303EUR107,00")
	b.Grants(b.Timur, identity.ScreeningOfficer)
	timur := b.Enters(b.Timur)
	for _, c := range []struct{ title, amount, effect, id, held string }{
		{"Payout pay-17 of customers:ann", "30.00 EUR", "stays held on its account", "po_", "Sanctions screening is holding this payout"},
		{"Credit B2", "7.00 EUR", "The statement line stays unmatched", "lin_", "has not cleared this statement line yet"},
	} {
		page := awaits(t, b.olga, allCases, c.title).Follows(c.title).Reads("Ledger API: shop", c.amount, c.effect).Lacks("account for blocked funds")
		for _, link := range page.Links() {
			wantsStatus(t, b.olga.Get(link), http.StatusOK)
		}
		b.decide(c.title, "Block under sanctions")
		timur.Get(page.Path).Follows(c.id).Reads(c.amount, c.held).Lacks("coffer payment", "cas_")
	}
}
