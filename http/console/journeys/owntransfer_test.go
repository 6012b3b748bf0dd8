package journeys_test

import (
	"strings"
	"testing"

	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// sendsToReserve imports a statement of the bank account main, whose debit T1 names reserve as its counterparty.
func (o *treasury) sendsToReserve(amount, closing string) {
	o.shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303D"+amount+"NTRFNONREF//T1", transferText(consoletest.ReserveIBAN), ":62F:C260303EUR"+closing)
}

// arrivesAtReserve imports a statement of the bank account reserve, whose credit T2 names main as its counterparty.
func (o *treasury) arrivesAtReserve(amount string) {
	o.shop.ReserveStates(amount, ":61:260303C"+amount+"NTRFNONREF//T2", transferText(consoletest.ShopIBAN))
}

func transferText(counterparty string) string {
	return ":86:166?00TRANSFER?20SVWZ+Sweep?31" + counterparty + "?32Example Ltd"
}

func TestALoneSideOfATransferIsBookedToTheOtherAssetAccount(t *testing.T) {
	o := openTwoBanks(t)
	o.sendsToReserve("30,00", "70,00")
	list := o.tess.Get(reconciliation).Reads("Book to second-bank", "your own bank account reserve")
	list.Presses("Accept the ticked").Reads("no row was ticked")
	opensFirstLine(o.tess).Presses("Book 30.00 EUR").Reads(asked)
	o.theo.Get(waiting).Presses("Book 30.00 EUR")

	o.arrivesAtReserve("30,00")
	o.tess.Get(waiting).Reads("Nothing waits for you")
	o.has("second-bank", 30_00)
}

func TestBothSidesOfABookedTransferAreUndoneAndBookedTogether(t *testing.T) {
	o := openTwoBanks(t)
	o.sendsToReserve("30,00", "70,00")
	o.arrivesAtReserve("30,00")
	o.tess.Get(bookedLines).Follows("Debit T1").Reads("Other side of the transfer Credit T2 at reserve").
		Follows("Undo…").Reads("its other side becomes unmatched too: Credit T2 at reserve").Presses("Undo 30.00 EUR", "note", "Wrong.").Reads(asked)
	o.theo.Get(waiting).Reads("T1 at bank account main", "T2 at bank account reserve").Presses("Undo 30.00 EUR").Reads("2 decisions wait")
	o.has("second-bank", 0)
}

func TestATransferThatWasPostedLateIsSuggestedAndUndoneAtOneBank(t *testing.T) {
	o := openTwoBanks(t)
	o.sendsToReserve("30,00", "70,00")
	o.posts("fees", "bank", 30_00)
	o.posts("second-bank", "bank", 30_00)
	o.tess.Get(reconciliation).Reads("Same amount, and a transfer with the bank account that the line names").Presses("Accept the ticked").Reads("must approve 1 request")
	o.theo.Get(waiting).Presses("Match 30.00 EUR")
	o.arrivesAtReserve("30,00")

	o.tess.Get(bookedLines).Follows("Credit T2").Follows("Undo…").Reads("its other side stays matched with it: Debit T1 at main").Presses("Undo 30.00 EUR", "note", "Wrong.")
	o.theo.Get(waiting).Presses("Undo 30.00 EUR").Reads("1 decision waits", "Unmatched credit T2")
	o.has("second-bank", 30_00)
}

func TestATransferLessAChargeIsNotBookedTwice(t *testing.T) {
	o := openTwoBanks(t)
	o.sendsToReserve("30,00", "70,00")
	o.arrivesAtReserve("29,00")
	opensReservesLine(o.tess).Presses("Book 29.00 EUR").Reads(asked)
	o.tess.Get(reconciliation).Reads("Another request books the line T2 of the bank account reserve")
	o.theo.Get(reserveReconciliation).Presses(approveTicked)

	o.tess.Get(reconciliation).Reads("Different amount, but a transfer with the bank account", "Its amount is 29.00 EUR").Lacks("Book to second-bank")
	transfer := pagetest.Read[struct{ Items []struct{ ID string } }](o.Bank, o.shop.Key, "/ledger/v1/transactions?order=desc").Items[0].ID
	opensFirstLine(o.tess).Presses("Match 30.00 EUR", "ids", transfer, "account", "fees").Reads(asked)
	o.theo.Get(waiting).Presses("Book 30.00 EUR").Reads("Nothing waits for you")
	o.has("bank", 70_00)
	o.has("second-bank", 29_00)
	o.has("fees", 1_00)
}

func TestBookingOneSideOfATransferMatchesTheOtherThatWaits(t *testing.T) {
	o := openTwoBanks(t)
	o.sendsToReserve("30,00", "70,00")
	o.shop.ReserveStates("30,00", ":61:260303C30,00NTRFNONREF//T2", ":86:Sweep")
	opensReservesLine(o.tess).Presses("Book 30.00 EUR", "account", "bank").Reads(asked)
	o.theo.Get(waiting).Reads("in shop: T2 at reserve", "T1 at bank account main")
	o.theo.Get(reserveReconciliation).Follows("T2").Presses("Book 30.00 EUR")
	o.tess.Get(waiting).Reads("Nothing waits for you")
	o.has("second-bank", 30_00)
}

func TestTheUploadOfATransfersSecondSideBooksIt(t *testing.T) {
	o := openTwoBanks(t)
	o.sendsToReserve("30,00", "70,00")
	file := consoletest.ReserveStatement("30,00", ":61:260303C30,00NTRFNONREF//T2", transferText(consoletest.ShopIBAN))
	upload(o.tess, bankFiles, "tenant", "shop", "@day.sta", file).Reads("30.00 EUR from second-bank to bank").Presses("Import the file")
	o.theo.Get(waiting).Presses("Import the file").After(importing).Reads("1 line was booked")
	o.tess.Get(waiting).Reads("Nothing waits for you")
	o.has("second-bank", 30_00)
}

func TestATransferWithBothSidesInOneUploadIsBookedOnce(t *testing.T) {
	o := openTwoBanks(t)
	ofMain := ":20:SHOP\n:25:" + consoletest.ShopIBAN + "\n:28C:2\n:60F:C260302EUR100,00\n:61:260303D30,00NTRFNONREF//T1\n" +
		transferText(consoletest.ReserveIBAN) + "\n:62F:C260303EUR70,00\n-\n"
	file := ofMain + consoletest.ReserveStatement("30,00", ":61:260303C30,00NTRFNONREF//T2", transferText(consoletest.ShopIBAN))
	importFile := func() {
		upload(o.tess, bankFiles, "tenant", "shop", "@day.sta", file).Presses("Import the file")
		for range 2 {
			o.theo.Get(waiting).Presses("Import the file").After(importing)
		}
	}
	importFile()
	o.has("second-bank", 0) // Neither preview has shown a posting.
	importFile()
	o.has("second-bank", 30_00)
	o.tess.Get(waiting).Reads("Nothing waits for you")
}

func TestATransferBetweenCurrenciesIsMatchedWithOneEntry(t *testing.T) {
	o := openTwoBanks(t)
	o.shop.Opens("asset", "USD", "dollars")
	o.shop.Opens("equity", "USD", "exchange:usd")
	o.shop.Opens("asset", "EUR", "exchange:eur")
	o.shop.Operates("/payments/bind", map[string]any{"tenant": "shop", "bankAccount": "reserve", "accounts": []string{"dollars"}})
	o.sendsToReserve("30,00", "70,00")
	statement := consoletest.ReserveStatement("33,00", ":61:260303C33,00NTRFNONREF//T2", transferText(consoletest.ShopIBAN))
	consoletest.BankSays(o.Bank, consoletest.ReserveTenant, strings.ReplaceAll(statement, "EUR", "USD"))
	o.tess.Get(reserveReconciliation).Lacks("Book to")

	postings := []any{consoletest.Posting("exchange:eur", "bank", 30_00), consoletest.Posting("dollars", "exchange:usd", 33_00)}
	o.shop.Posts("/transactions", map[string]any{"date": "2026-03-03", "postings": postings})
	opensReservesLine(o.tess).Presses("Accept the suggestion").Reads(asked)
	o.theo.Get(reserveReconciliation).Follows("Example Ltd").Presses("Match 33.00 USD")
	o.tess.Get(waiting).Reads("Nothing waits for you")
}
