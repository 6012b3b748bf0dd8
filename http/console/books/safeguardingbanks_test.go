package books_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// shopWithTwoBanks owes Ann the 100.00 EUR that the bank account main has stated on 2026-03-02.
func shopWithTwoBanks(t *testing.T) consoletest.CreatedLedger {
	t.Helper()
	shop, _ := consoletest.OpenBoundShop(pagetest.Open(t))
	shop.AddsReserve()
	return shop
}

func TestSafeguardingShowsEachBankAccountAndATransferOnItsWay(t *testing.T) {
	shop := shopWithTwoBanks(t)
	shop.Posts("/transactions", object{"date": "2026-03-03", "reference": "move-1", "postings": []any{consoletest.Posting("second-bank", "bank", 40_00)}})
	shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303D40,00NTRFNONREF//B2", ":86:EREF+move-1", ":62F:C260303EUR60,00")
	shop.ReserveStates("0,00")
	c := shop.Enters(shop.Hires("wanda", identity.Accountant, identity.OnCall))

	c.Get("/console/books/safeguarding?date=2026-03-03").Reads("2 bank accounts", "Bank accounts of shop in EUR", consoletest.ReserveIBAN,
		"In transit: a transfer between the ledger’s bank accounts", "Bank account reserve", "Transfers between the bank accounts that only one bank has booked")
	whenCompared(c, shopPath+"/bank").Reads("Bank accounts of shop in EUR", consoletest.ReserveIBAN)
}

func TestDifferencesThatCancelOutAreShownWithTheirBankAccounts(t *testing.T) {
	shop := shopWithTwoBanks(t)
	shop.States(":28C:3", ":60F:C260303EUR95,00", ":62F:C260303EUR95,00")
	consoletest.BankSays(shop.Bank, consoletest.ReserveTenant,
		":20:RESERVE\n:25:"+consoletest.ReserveIBAN+"\n:28C:1\n:60F:C260302EUR5,00\n:62F:C260303EUR5,00\n-\n")
	c := shop.Enters(shop.Hires("wanda", identity.Accountant, identity.OnCall))

	whenCompared(c, "/console").Reads("Differs by", "5.00 EUR at the bank account main").Follows("shop, EUR").Reads("A bank's balance differs from the books")
	whenCompared(c, "/console/books/periods?ledger=shop&through=2026-03-03").Reads("5.00 EUR at the bank account main on 2026-03-03",
		"5.00 EUR at the bank account reserve on 2026-03-03", "A statement in EUR at the bank account main is missing between")
}

func TestTheChecksBeforeAClosingLookAtEveryBankAccount(t *testing.T) {
	shop := shopWithTwoBanks(t)
	shop.States(":28C:2", ":60F:C260302EUR100,00", ":62F:C260304EUR100,00")
	shop.ReserveStates("7,00", ":61:260303C7,00NTRFNONREF//R1", ":86:Cake")
	c := shop.Enters(shop.Hires("wanda", identity.Accountant, identity.OnCall))

	whenCompared(c, "/console/books/periods?ledger=shop&through=2026-03-04").Reads("1 statement line up to this day is still unmatched",
		"No difference in EUR at the bank account main on 2026-03-04", "The last statement in EUR at the bank account reserve closes on 2026-03-03")
	c.Get("/console/books/safeguarding?date=2026-03-04").Reads("Not every bank account has a balance for 2026-03-04")
}
