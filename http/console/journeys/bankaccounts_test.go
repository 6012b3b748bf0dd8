package journeys_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/page/pagetest"
)

const (
	reserveReconciliation = "/console/reconcile?of=shop%40reserve"
	bankPage              = "/console/ledgers/shop/bank"
)

// openTwoBanks gives the shop the bank accounts main and reserve.
func openTwoBanks(t *testing.T) *treasury {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.AddsReserve()
	return o
}

func opensReservesLine(c *pagetest.Client) *pagetest.Page {
	return c.Get(reserveReconciliation).FollowsPath("line=")
}

func (o *treasury) exportsReserve() string {
	o.T.Helper()
	var file strings.Builder
	if _, err := o.Operator.ExportPayouts(o.T.Context(), consoletest.ReserveTenant, "csv", 0, &file); err != nil {
		o.T.Fatal(err)
	}
	return file.String()
}

// linksWork fails the test if a link of the page leads nowhere.
func (o *treasury) linksWork(page *pagetest.Page) {
	o.T.Helper()
	for _, link := range page.Links() {
		if status := o.tess.Get(link).Status; status != http.StatusOK {
			o.T.Errorf("%s links to %s, which answers %d", page.Path, link, status)
		}
	}
}

func TestTheBankPageListsEachBankAccount(t *testing.T) {
	o := openTwoBanks(t)
	o.linksWork(o.tess.Get(bankPage).Reads("Bank accounts of shop", "Bank account main", consoletest.ShopIBAN, "Default for EUR", "bank 20.00 EUR",
		"Bank account reserve", consoletest.ReserveIBAN, "second-bank 5.00 EUR").Lacks("retired", "own money, which", "@", "could not be compared"))
	o.tess.Get("/console/ledgers/shop/accounts/second-bank").Reads("Mirrors Bank account reserve")

	o.shop.Operates("/payments/bind", map[string]any{"tenant": "shop", "bankAccount": "reserve", "own": true})
	o.shop.RetiresReserve()
	o.tess.Get(bankPage).Reads("Bank account reserve (retired)", "Your company’s own money")
	o.tess.Get(bankFiles).Reads("shop, bank account main, "+consoletest.ShopIBAN, "shop, bank account reserve, "+consoletest.ReserveIBAN+" (retired)")
	o.auditLog().Reads("under the name reserve", "designated the bank account reserve of the ledger shop for the firm’s own money", "retired the bank account reserve")
}

func TestALedgerWithOneBankAccountDoesNotNameIt(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.states("107,00", "C7,00NTRFNONREF//B2")
	o.shop.PaysOut("rent", "Example Estates", 30_00)
	for _, path := range []string{bankPage, bankFiles, waiting, reconciliation, "/console/ledgers/shop/lines", "/console/ledgers/shop/payouts"} {
		o.tess.Get(path).Lacks("account main", "at main", "Bank accounts")
	}
}

func TestALineOfAFurtherBankAccountIsBookedUndoneDismissedAndReopened(t *testing.T) {
	o := openTwoBanks(t)
	o.shop.ReserveStates("30,00", ":61:260303C30,00NTRFNONREF//R1", ":86:For customers:ann")
	o.linksWork(o.tess.Get(waiting).Reads("Unmatched credit R1 of shop, bank account reserve", consoletest.ReserveIBAN))
	o.Enters(o.Hires("dana", identity.MoneyAdmin)).Get(waiting).Reads("Unmatched bank lines of shop")
	o.tess.Get(reconciliation).Reads("This bank account has no unmatched", consoletest.ReserveIBAN+" has unmatched lines")
	o.linksWork(o.tess.Get("/console/reconcile").Reads("Reconciliation of shop, bank account reserve", "Book to customers:ann"))

	opensReservesLine(o.tess).Presses("Book 30.00 EUR").Reads(asked)
	o.theo.Get(waiting).Reads("R1 at reserve", "Bank line R1 at bank account reserve")
	o.theo.Get(reserveReconciliation).Reads("Debit second-bank, credit customers:ann").Presses(approveTicked)
	o.has("customers:ann", 130_00)
	o.has("second-bank", 30_00)

	o.tess.Get(bookedLines).Reads("Credit R1 reserve", "Credit B1 main")
	line := o.tess.Get(reserveReconciliation).Follows("Booked lines").Lacks("Credit B1").Follows("Credit R1").Reads("Bank account reserve", "Booked as")
	o.linksWork(line)
	line.Follows("Undo…").Presses("Undo 30.00 EUR", "note", "Wrong.")
	o.theo.Get(waiting).Presses("Undo 30.00 EUR")
	o.has("second-bank", 0)

	opensReservesLine(o.tess).Presses("Dismiss", "note", "A repeat.").Reads(asked)
	o.theo.Get(waiting).Presses("Dismiss")
	o.tess.Get(line.Path).Presses("Reopen", "note", "No repeat.").Reads(asked)
	o.theo.Get(waiting).Presses("Reopen").Reads("Unmatched credit R1")
	o.auditLog().Reads("book the bank line R1 of 30.00 EUR at the bank account reserve in the ledger shop", "for bank account reserve of ledger shop").Lacks("shop@")
}

func TestALineOfAFurtherBankAccountIsMatchedByIDOrReference(t *testing.T) {
	o := openTwoBanks(t)
	byID := o.posts("second-bank", "customers:ann", 10_00)
	o.shop.Posts("/transactions", map[string]any{"date": "2026-03-03", "reference": "inv-17", "postings": []any{consoletest.Posting("second-bank", "customers:ann", 20_00)}})
	o.shop.PaysOut("of-main", "Eva Example", 3_00)
	o.shop.ReserveStates("30,00", ":61:260303C30,00NTRFNONREF//R1")

	opensReservesLine(o.tess).Presses("Match 30.00 EUR", "ids", "of-main").Reads("leaves from the bank account main").
		Presses("Match 30.00 EUR", "ids", byID+"\ninv-17").Reads(asked)
	o.theo.Get(waiting).Presses("Match 30.00 EUR")
	o.tess.Get(reserveReconciliation).Reads("has no unmatched statement lines", "In the books now 30.00 EUR")
}

func TestPayoutsOfEveryBankAccountAreListedAndDecided(t *testing.T) {
	o := openTwoBanks(t)
	o.shop.PaysOut("of-main", "Eva Example", 30_00)
	first, second := o.shop.PaysOutOfReserve("first", "Eva Example", 6_00), o.shop.PaysOutOfReserve("second", "Eva Example", 7_00)
	queue := o.tess.Get(waiting).Reads("3 decisions wait", "Payout first of shop, bank account reserve", "Payout of-main of shop, bank account main")
	o.linksWork(queue)
	o.tess.Get("/console/ledgers/shop/payouts?bankAccount=reserve").Lacks("of-main").Follows("first").Reads("Bank account reserve").Presses("Reject", "note", "No.")
	o.payoutIs(first, "cancelled")

	o.tess.Get("/console/ledgers/shop/several-payouts").Reads("2 payouts need", "second reserve", "of-main main").Presses("Approve 2 payouts").Reads("2 of 2 done")
	o.payoutIs(second, "approved")
	o.exportsReserve()
	o.tess.Get("/console/ledgers/shop/payouts/"+second).Presses("Requeue", "reference", "NO-1", "note", "By letter.").Reads(asked)
	o.theo.Get(waiting).Reads("batch 1 of bank account reserve of ledger shop", "Payout second from bank account reserve")
	o.auditLog().Reads("of 7.00 EUR from the bank account reserve in the ledger shop").Lacks("shop@")
}

func TestACreditGoesBackFromItsBankAccountUnlessThatIsRetired(t *testing.T) {
	o := openTwoBanks(t)
	o.shop.ReserveStates("7,00", ":61:260303C7,00NTRFNONREF//R1")
	form := opensReservesLine(o.tess).Reads("Return…")
	o.shop.RetiresReserve()
	form.Presses("Return 7.00 EUR", "name", "Eva Example", "account", consoletest.PayeeIBAN).Reads("The bank account is retired")
	opensReservesLine(o.tess).Reads("The bank account reserve is retired", "pay that money out from another bank account").Lacks("Return…")

	o.shop.Operates("/payments/bind", map[string]any{"tenant": "shop", "bankAccount": "reserve", "accounts": []string{"second-bank"}})
	opensReservesLine(o.tess).Presses("Return 7.00 EUR", "name", "Eva Example", "account", consoletest.PayeeIBAN).Reads(asked)
	o.theo.Get(waiting).Presses("Return 7.00 EUR").Reads("Return of credit R1 at reserve").Follows("Return of credit R1").
		Reads("coffer payment export --ledger shop --bank-account reserve")
	if file := o.exportsReserve(); !strings.Contains(file, "700,EUR,bank_account,"+consoletest.PayeeIBAN) {
		t.Errorf("the file lacks the return:\n%s", file)
	}
}

func TestTheSearchCoversEveryBankAccount(t *testing.T) {
	o := openTwoBanks(t)
	o.shop.ReserveStates("7,77", ":61:260303C7,77NTRFNONREF//R1")
	o.shop.PaysOutOfReserve("rent-5", "Eva Example", 1_00)
	o.Send(http.MethodPut, o.shop.Key, "/ledger/v1/accounts/customers:ann/virtual-account", map[string]any{"number": "GB33BUKB20201555555555", "bankAccount": "reserve"})
	for text, want := range map[string]string{
		consoletest.ReserveIBAN:       "Bank account reserve",
		"R1":                          "Credit R1",
		"7.77":                        "Credit R1",
		"rent-5":                      "Payout rent-5",
		"gb33 bukb 2020 1555 5555 55": "customers:ann",
	} {
		o.linksWork(o.tess.Searches(text).Reads(want))
	}
	o.tess.Get(annsPage).Reads("Virtual account number at reserve GB33BUKB20201555555555")
}

func TestAnUploadFindsItsBankAccountFromTheFile(t *testing.T) {
	o := openTwoBanks(t)
	file := consoletest.ReserveStatement("20,00", ":61:260303C20,00NTRFNONREF//R1", ":86:"+o.reference)
	upload(o.tess, bankFiles, "tenant", "shop@main", "@day.sta", file).Reads("This file would be refused")
	upload(o.tess, bankFiles, "tenant", "shop", "@day.sta", file).Reads("1 line would be booked for shop, bank account reserve").Presses("Import the file").Reads(asked)
	o.theo.Get(waiting).Reads("for shop, bank account reserve", "20.00 EUR from second-bank to customers:ann").Lacks("shop@").
		Presses("Import the file").After(importing).Reads("1 line was booked")
	o.has("second-bank", 20_00)
}

func TestAnUploadedCSVNeedsAChosenBankAccount(t *testing.T) {
	o := openTwoBanks(t)
	file := "reference,amount_minor,currency,details\nR1,2000,EUR," + o.reference + "\n"
	upload(o.tess, bankFiles, "tenant", "shop", "@day.csv", file).Reads("This file would be refused", "the field Bank account").Lacks("--bank-account")
	upload(o.tess, bankFiles, "tenant", "shop@main", "@day.csv", file).Reads("20.00 EUR from bank to customers:ann")
	upload(o.tess, bankFiles, "tenant", "shop@reserve", "@day.csv", file).Reads("20.00 EUR from second-bank to customers:ann")
}

func TestAnUploadForTwoBankAccountsMakesARequestForEach(t *testing.T) {
	o := openTwoBanks(t)
	file := o.morning() + consoletest.ReserveStatement("5,00", ":61:260303C5,00NTRFNONREF//R1", ":86:"+o.reference)
	upload(o.tess, bankFiles, "tenant", "shop@main", "@day.sta", file).Reads("This file is for 2 bank accounts")
	upload(o.tess, bankFiles, "tenant", "shop", "@day.sta", file).Reads("booked for shop, bank account main", "booked for shop, bank account reserve").
		Presses("Import the file").Reads("2 of 2 done", asked)
	for range 2 {
		o.theo.Get(waiting).Presses("Import the file").After(importing).Reads("1 line was booked")
	}
	o.has("bank", 120_00)
	o.has("second-bank", 5_00)
}

func TestAHeldFileOfAFurtherBankAccountIsInTheQueue(t *testing.T) {
	o := openTwoBanks(t)
	g := o.linksAt(consoletest.ReserveTenant, consoletest.ReserveIBAN, "")
	file := consoletest.ReserveStatement("20,00", ":61:260303C20,00NTRFNONREF//R1", ":86:"+o.reference)
	if err := os.WriteFile(filepath.Join(g.Out, "day.sta"), []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	o.runsLinkOf(consoletest.ReserveTenant)
	o.tess.Get(waiting).Reads("Held file day.sta of shop, bank account reserve").Follows("Held file").Presses("Accept the file").Reads(asked)
	o.theo.Get(bankFiles).Reads("The bank connection is running", "20.00 EUR from second-bank to customers:ann").Presses("Accept the file")
	o.runsLinkOf(consoletest.ReserveTenant)
	o.has("second-bank", 20_00)
	o.tess.Get(bankFiles).Presses("Stop", "note", "The bank has called.")
	o.auditLog().Reads("stopped the bank link of bank account reserve of ledger shop")
}

func TestADoubtAtAFurtherBankAccountIsNotEndedUnderTheReferenceOfItsUnmatchedLine(t *testing.T) {
	o := openTwoBanks(t)
	payout := o.shop.PaysOutOfReserve("rent", "Eva Example", 4_00)
	o.shop.ReserveStates("7,00", ":61:260303C7,00NTRFNONREF//R1")
	g := o.linksAt(consoletest.ReserveTenant, consoletest.ReserveIBAN, "channel")
	o.runsLinkOf(consoletest.ReserveTenant)
	receipts, err := g.Collect(double.Handling{})
	if err != nil || len(receipts) != 1 {
		t.Fatalf("the bank has received %v: %v", receipts, err)
	}
	g.Outbox = nil // The acceptance is lost.
	g.Report(receipts[0].ID, double.DuplicateFile)
	if err := g.Deliver(); err != nil {
		t.Fatal(err)
	}
	o.runsLinkOf(consoletest.ReserveTenant)

	o.tess.Get(waiting).Reads("Stuck payout rent of shop, bank account reserve").
		Presses("Settle 4.00 EUR", "reference", "R1", "note", "By letter.").Reads("An unmatched statement line has this bank reference").
		Presses("Settle 4.00 EUR", "reference", "DEBIT-1").Reads(asked)
	o.theo.Get(waiting).Presses("Settle 4.00 EUR")
	o.payoutIs(payout, "settled")
	o.has("second-bank", -4_00)
}

func TestThePagesOfSeveralBankAccountsFitEveryScreen(t *testing.T) {
	o := openTwoBanks(t)
	o.sendsToReserve("30,00", "70,00")
	o.shop.ReserveStates("7,00", ":61:260303C7,00NTRFNONREF//R1")
	o.shop.PaysOutOfReserve("rent", "Example Estates", 6_00)
	r := pagetest.NewReader(t)
	r.Enters(o.Bank, o.Hires("tina", identity.Treasurer))
	for name, path := range map[string]string{
		"banks": bankPage, "banks-lines": "/console/ledgers/shop/lines", "banks-payouts": "/console/ledgers/shop/payouts", "banks-reconcile": reconciliation, "banks-files": bankFiles,
	} {
		r.Open(o.URL + path)
		r.Reads("reserve")
		r.Fits(name)
	}
}
