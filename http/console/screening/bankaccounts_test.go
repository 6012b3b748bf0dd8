package screening_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// openShopWithReserve returns the ledger shop with a second bank account, and one of its treasurers.
func (b bank) openShopWithReserve() (shop consoletest.CreatedLedger, reference string, treasurer *pagetest.Client) {
	shop, reference = consoletest.OpenBoundShop(b.Bank)
	shop.AddsReserve()
	return shop, reference, b.Enters(b.Hires("tess", identity.Treasurer, identity.ScreeningOfficer))
}

func creditFrom(payer, text string) []string {
	return []string{":61:260303C7,00NTRFNONREF//R1", ":86:166?00TRANSFER?20SVWZ+" + text + "?31" + consoletest.PayeeIBAN + "?32" + payer}
}

func TestPaymentsOfAFurtherBankAccountAreBlockedAndReleased(t *testing.T) {
	b := openBank(t)
	shop, reference, tess := b.openShopWithReserve()
	shop.PaysOutOfReserve("pay-17", "Brindlewick Shipping", 3_00)
	shop.ReserveStates("7,00", creditFrom("Ilse Quandrill", reference)...)
	for _, c := range []struct{ title, amount, id, released string }{
		{"Payout pay-17 of customers:ann at reserve", "3.00 EUR", "po_", "goes to the bank with the next batch"},
		{"Credit R1 at reserve", "7.00 EUR", "lin_", "Status Booked"},
	} {
		page := awaits(t, b.olga, allCases, c.title).Follows(c.title).Reads("Ledger API: shop", c.amount)
		b.decide(c.title, "Block under sanctions")
		b.decide(c.title, "Release the block")
		awaits(t, tess, tess.Get(page.Path).Follows(c.id).Path, c.released)
	}
}

func TestANewListIsComparedWithWhatWaitsAtAFurtherBankAccount(t *testing.T) {
	b := openBank(t)
	shop, _, _ := b.openShopWithReserve()
	shop.PaysOutOfReserve("pay-17", "Corvath Trading", 30_00)
	shop.ReserveStates("7,00", creditFrom("Odile Marrowby", "Cake")...)
	consoletest.ImportList(b.Bank, "later", "stop", "7,company,Corvath Trading,,\n8,person,Odile Marrowby,,")
	awaits(t, b.olga, allCases, "Payout pay-17")
	awaits(t, b.olga, allCases, "Credit R1")
}

func TestARejectedCreditGoesBackFromItsOwnBankAccount(t *testing.T) {
	b := openBank(t)
	shop, _, tess := b.openShopWithReserve()
	shop.ReserveStates("7,00", creditFrom("Ilse Quandrill", "Cake")...)
	awaits(t, b.olga, allCases, "Credit R1")
	b.decide("Credit R1", "Reject the payment")
	tess.Get(waiting).Reads("Return of credit R1 at reserve")
}

func TestARejectedCreditAtARetiredBankAccountStaysUnmatched(t *testing.T) {
	b := openBank(t)
	shop, _, tess := b.openShopWithReserve()
	shop.RetiresReserve()
	shop.ReserveStates("7,00", creditFrom("Ilse Quandrill", "Cake")...)
	awaits(t, b.olga, allCases, "Credit R1").Follows("Credit R1").Reads("The bank account is retired, so the money is not returned yet")
	b.decide("Credit R1", "Reject the payment")
	tess.Get(waiting).Reads("Unmatched credit R1", "An operator must first put it back in use").Lacks("Return of credit", "Return…")
}
