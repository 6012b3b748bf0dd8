package journeys_test

import (
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const reconciliation = "/console/reconcile?of=shop"

// states imports the second statement of the shop. A line is written as "C20,00NTRFNONREF//B2".
func (o *treasury) states(closing string, lines ...string) {
	fields := []string{":28C:2", ":60F:C260302EUR100,00"}
	for _, line := range lines {
		fields = append(fields, ":61:260303"+line, ":86:Invoice")
	}
	o.shop.States(append(fields, ":62F:C260303EUR"+closing)...)
}

func (o *treasury) posts(debit, credit string, amount int) (transaction string) {
	return o.shop.Posts("/transactions", map[string]any{"date": "2026-03-03", "postings": []any{consoletest.Posting(debit, credit, amount)}})
}

func (o *treasury) isReconciledAt(balance string) {
	o.T.Helper()
	o.tess.Get(reconciliation).Reads("has no unmatched statement lines")
	o.tess.Get("/console/ledgers/shop/bank").Reads("At the bank "+balance, "In the books "+balance)
}

func TestALineIsSharedAmongAccountsAndItsRestWaits(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	o.states("130,00", "C30,00NTRFNONREF//B2")

	opensFirstLine(o.tess).
		Presses("Book 30.00 EUR", "account", "customers:ann", "amounts.0", "25", "parts.1", "customers:bob", "amounts.1", "8").Reads("add up to 3.00 EUR more than the statement line’s amount").
		Presses("Book 30.00 EUR", "amounts.0", "30", "amounts.1", "").Reads("nothing is left for the row whose amount is empty").
		Presses("Book 30.00 EUR", "amounts.0", "12,50", "amounts.1", "8").Reads(asked)
	o.theo.Get(waiting).Reads("bank customers:ann 12.50 EUR", "bank customers:bob 8.00 EUR").Presses("Book 20.50 EUR")
	o.has("customers:ann", 112_50)
	o.has("customers:bob", 8_00)

	o.states("130,00", "C30,00NTRFNONREF//B2")
	opensFirstLine(o.tess).Reads("B2+2").Presses("Book 9.50 EUR", "account", "customers:bob").Reads(asked)
	o.theo.Get(waiting).Presses("Book 9.50 EUR")
	o.isReconciledAt("130.00 EUR")
}

func TestALineIsMatchedWithSeveralTransactionsLessACharge(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	ids := o.posts("bank", "customers:ann", 10_00) + "\n" + o.posts("bank", "customers:ann", 20_00)
	o.states("129,00", "C29,00NTRFNONREF//B2")

	opensFirstLine(o.tess).Presses("Match 29.00 EUR", "ids", ids).Reads("the difference is", "1.00 EUR").
		Presses("Match 29.00 EUR", "account", "fees").Reads(asked)
	o.theo.Get(waiting).Reads("fees bank 1.00 EUR", "customers:ann with 10.00 EUR", "customers:ann with 20.00 EUR").Presses("Book 29.00 EUR")
	o.has("customers:ann", 130_00)
	o.isReconciledAt("129.00 EUR")
}

func TestSeveralLinesAreMatchedWithOneTransaction(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	posted := o.posts("bank", "customers:ann", 30_00)
	o.states("130,00", "C10,00NTRFNONREF//B2", "C20,00NTRFNONREF//B3")

	var both string
	for _, link := range opensFirstLine(o.tess).Lacks("Suggested").Links() {
		if strings.Count(link, "line=") == 2 {
			both = link
		}
	}
	o.tess.Get(both).Reads("2 lines +30.00 EUR", "Suggested: Same amount").Presses("Match 30.00 EUR", "matches", posted).Reads(asked)
	o.theo.Get(waiting).Lacks("Unmatched credit").Reads("Bank line B2", "Bank line B3").Presses("Match 30.00 EUR")
	o.has("customers:ann", 130_00)
	o.isReconciledAt("130.00 EUR")
}

func TestOneClickAsksForTheSuggestedMatch(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	for _, reference := range []string{"inv-16", "inv-17"} {
		o.shop.Posts("/transactions", map[string]any{"date": "2026-03-03", "reference": reference, "postings": []any{consoletest.Posting("bank", "customers:ann", 30_00)}})
	}
	o.shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303C30,00NTRFNONREF//Z-FIRST", ":86:For inv-17, thanks",
		":61:260303C30,00NTRFNONREF//A-SECOND", ":86:For inv-99", ":61:260303C7,00NTRFNONREF//THIRD", ":62F:C260303EUR167,00")

	o.tess.Get(reconciliation).Reads("At the bank on 2026-03-03 167.00 EUR", "In the books now 160.00 EUR", "Match with Transaction shop: inv-17").Follows("Z-FIRST").
		Presses("Accept the suggestion").Reads(asked, "Credit A-SECOND").Lacks("Accept the suggestion")
	o.theo.Get(reconciliation).Follows("Z-FIRST").Reads("Matched with Transaction shop: inv-17").Presses("Match 30.00 EUR").Reads("Matched 30.00 EUR")
	o.has("customers:ann", 160_00)
	o.Enters(o.Hires("audrey", identity.Auditor)).Get("/console").Reads("Match of a statement line requested", "Match of a statement line approved").Lacks("clerk")
}

func TestTheSearchFindsATransactionByItsReferenceOrAmount(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Posts("/transactions", map[string]any{"date": "2026-03-03", "reference": "inv-17", "postings": []any{consoletest.Posting("bank", "customers:ann", 12_50)}})
	o.posts("bank", "customers:ann", 44_00)
	o.states("130,00", "C30,00NTRFNONREF//B2")
	for _, typed := range []string{"inv-17", "12,50", "12.5"} {
		o.tess.Get(opensFirstLine(o.tess).Path + "&q=" + typed).Reads("+12.50 EUR").Lacks("+44.00 EUR")
	}
}

func TestAMatchRefusesAHugeDifferenceAndWarnsOfAReversal(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	large, reversed := o.posts("bank", "customers:ann", 900_00), o.posts("bank", "customers:ann", 30_00)
	o.shop.Posts("/transactions/"+reversed+"/reverse", map[string]any{})
	o.states("130,00", "C30,00NTRFNONREF//B2")

	opensFirstLine(o.tess).Presses("Match 30.00 EUR", "ids", large, "account", "fees").Reads("more than half of the statement line’s amount")
	opensFirstLine(o.tess).Presses("Match 30.00 EUR", "ids", reversed).Reads(asked)
	o.theo.Get(waiting).Reads("A transaction that this request matches with the statement line has been reversed")
}

func TestALedgersCreditGoesBackToItsPayer(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.states("107,00", "C7,00NTRFNONREF//B2")
	opensFirstLine(o.tess).Presses("Return 7.00 EUR", "name", "Eva Example", "account", consoletest.PayeeIBAN).Reads(asked)
	o.theo.Get(waiting).Reads("Payee: Eva Example, " + consoletest.PayeeIBAN).Presses("Return 7.00 EUR")

	var file strings.Builder
	_, err := o.Operator.ExportPayouts(t.Context(), "shop", "csv", 0, &file)
	if err != nil || !strings.Contains(file.String(), "700,EUR,bank_account,"+consoletest.PayeeIBAN) {
		t.Errorf("the file lacks the return: %v\n%s", err, file.String())
	}
	o.tess.Get("/console/ledgers/shop/bank").Reads("Unmatched 0.00 EUR", "In transit 7.00 EUR", "Difference 0.00 EUR")
}

func TestAStaleRequestSaysWhatHasChangedAndIsAskedAnew(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.states("130,00", "C30,00NTRFNONREF//B2")
	opensFirstLine(o.tess).Presses("Book 30.00 EUR", "account", "customers:ann")
	o.posts("bank", "customers:ann", 1_00)
	card := o.theo.Get(waiting).Lacks("The effect of this request has changed")

	twin := o.posts("bank", "customers:ann", 30_00)
	card.Presses("Book 30.00 EUR").Reads("Nothing was changed", "The data behind this request has changed")
	o.theo.Get(waiting).Reads("The effect of this request has changed", twin).Lacks("Approve…").Presses("Request again").Reads(asked).Lacks("Approve…")
	o.has("customers:ann", 131_00)
	o.tess.Get(waiting).Reads("theo asked", "First requested by tess", twin, "This money may be booked already").Presses("Book 30.00 EUR")
	o.has("customers:ann", 161_00)
}

func TestALineOfAnApprovedFileBooksWhatItsCardSaysOrWaits(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	file := "reference,amount_minor,currency,details\nSEEN,2000,EUR," + o.reference + "\nOTHER,700,EUR,"
	o.shop.Opens("liability", "EUR", "customers:bob")
	const bob = "/ledger/v1/accounts/customers:bob"
	file += pagetest.Call[struct{ Reference string }](o.Bank, o.shop.Key, bob+"/bank-reference", map[string]any{}).Reference + "\n"
	o.Send("PATCH", o.shop.Key, bob, map[string]any{"status": "closed"})
	upload(o.tess, bankFiles, "tenant", "shop", "@day.csv", file).Presses("Import the file").Reads(asked)
	card := o.theo.Get(waiting).Reads("20.00 EUR from bank to customers:ann", "stays unmatched").Lacks("to customers:bob")

	o.Send("PATCH", o.shop.Key, bob, map[string]any{"status": "open"})
	card.Presses("Import the file").After(importing).Reads("1 line was booked")
	o.has("customers:ann", 120_00)
	o.has("customers:bob", 0)

	upload(o.tess, bankFiles, "tenant", "shop", "@day.csv", file).Presses("Import the file").Reads(asked)
	o.theo.Get(waiting).Reads("7.00 EUR from bank to customers:bob").Presses("Import the file").After(importing).Reads("1 line was booked")
	o.has("customers:ann", 120_00)
	o.has("customers:bob", 7_00)
}

func TestACreditIsSharedAmongTheCustomersOfAPaymentAPI(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	bob := o.Joins("bob")
	bobsWallet := o.Wallet(bob, 0)
	consoletest.BankStates(o.Bank, identity.AEVION, "BOTH,2900,KZT,for two")

	dana.Get("/console/reconcile").Follows("BOTH").
		Presses("Credit 29.00 KZT", "payee", o.WalletID, "amounts.0", "10", "parts.1", o.Wallet(o.Dana, 0), "amounts.1", "20", "chargeRest", "true").Reads("it concerns your own wallet").
		Presses("Credit 29.00 KZT", "parts.1", bobsWallet).Reads(asked)
	timur.Get(waiting).Reads(o.WalletID+") 10.00 KZT", bobsWallet+") 20.00 KZT", "bank-charges:aevion:KZT bank:aevion:KZT 1.00 KZT").Presses("Credit 29.00 KZT")
	consoletest.BankStates(o.Bank, identity.AEVION, "BOTH,2900,KZT,for two")
	dana.Get(waiting).Reads("Nothing waits for you")
	dana.Get("/console/customers/" + o.Ann.ID).Reads("10,010.00")
	dana.Get("/console/customers/" + bob.ID).Reads("20.00")
	dana.Get("/console/supply").Reads("The books balance with what is owed")
}
