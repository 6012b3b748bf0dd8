package journeys_test

import (
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestTheCardOfARecallWarnsOfAnAccountThatHasNotGotTheCredit(t *testing.T) {
	t.Parallel()
	const warning = "The recalled credit appears to have gone to somebody else"
	o := openTreasury(t, identity.Treasurer)
	consoletest.BankSays(o.Bank, "shop", strings.Join([]string{
		":20:SHOP", ":25:" + consoletest.ShopIBAN, ":28C:2", ":60F:C260302EUR100,00",
		":61:260303RC7,00NTRFNONREF//B2", ":86:" + o.reference, ":62F:C260303EUR93,00", "-", "",
	}, "\n"))
	line := o.tess.Get("/console/ledgers/shop/lines").Follows("Debit B2").Reads("This debit is a recall", "The credit may have gone to customers:ann")
	line.Presses("Book 7.00 EUR", "account", "customers:ann").Reads(asked)
	o.tess.Get(line.Path).Lacks(warning).Presses("Withdraw the request").Presses("Book 7.00 EUR", "account", "fees").Reads(asked)
	o.theo.Get(waiting).Reads(warning)
}

// statesCredit imports a credit of 30.00 EUR that names nobody, and statesRecall its recall.
func (o *treasury) statesCredit() { o.states("130,00", "C30,00NTRFNONREF//B-77001") }

func (o *treasury) statesRecall() {
	o.shop.States(":28C:3", ":60F:C260303EUR130,00", ":61:260304RC30,00NTRFNONREF//B-77001", ":86:Recall", ":62F:C260304EUR100,00")
}

func (o *treasury) line(title string) *pagetest.Page {
	return o.tess.Get("/console/ledgers/shop/lines").Follows(title)
}

func TestARecallMakesTheReturnOfItsCreditStaleAndCannotBeDismissedAfterIt(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.statesCredit()
	opensFirstLine(o.tess).Presses("Return 30.00 EUR", "name", "Eva Example", "account", consoletest.PayeeIBAN).Reads(asked)
	o.statesRecall()
	o.theo.Get(waiting).Reads("The effect of this request has changed").Presses("Request again")
	o.tess.Get(waiting).Reads("The bank has recalled this incoming payment").Presses("Return 30.00 EUR")
	o.line("Debit B-77001").Presses("Dismiss the line", "note", "is returned").Reads("recall_must_be_booked")
}

func TestTheRecallOfAPartlyBookedCreditTakesOnlyThatPart(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.statesCredit()
	bookPart := func(line *pagetest.Page) *pagetest.Page {
		return line.Presses("Book 30.00 EUR", "account", "customers:ann", "amounts.0", "20")
	}
	dismiss := func(line *pagetest.Page) {
		line.Presses("Dismiss the line", "note", "recalled").Reads(asked)
		o.theo.Get(line.Path).Presses("Dismiss the line")
	}
	bookPart(opensFirstLine(o.tess)).Reads(asked)
	o.theo.Get(waiting).Presses("Book 20.00 EUR")
	o.statesRecall()

	o.line("Debit B-77001").Presses("Book 30.00 EUR").Reads(asked)
	o.theo.Get(waiting).Reads("customers:ann received only 20.00 EUR").Presses("Reject request")
	bookPart(o.line("Debit B-77001")).Reads("line_mismatch")
	dismiss(o.line("Credit B-77001+2"))
	bookPart(o.line("Debit B-77001")).Reads(asked)
	o.theo.Get(waiting).Presses("Book 20.00 EUR")
	dismiss(opensFirstLine(o.tess))
	o.has("customers:ann", 100_00)
	o.isReconciledAt("100.00 EUR")
}

func TestTheReturnOfACreditDoesNotLeaveOnceItsRecallIsBooked(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.statesCredit()
	opensFirstLine(o.tess).Presses("Return 30.00 EUR", "name", "Eva Example", "account", consoletest.PayeeIBAN)
	o.theo.Get(waiting).Presses("Return 30.00 EUR").Reads("Approved the return of 30.00 EUR to Eva Example")
	o.statesRecall()
	o.line("Debit B-77001").Presses("Book 30.00 EUR", "account", "fees")
	o.theo.Get(waiting).Presses("Book 30.00 EUR").Reads("Booked 30.00 EUR")

	o.shop.PaysOut("rent", "Ida Example", 5_00)
	var file strings.Builder
	_, err := o.Operator.ExportPayouts(t.Context(), "shop", "csv", 0, &file)
	if !strings.Contains(file.String(), "Ida Example") || strings.Contains(file.String(), "Eva Example") {
		t.Errorf("the file must have the rent alone: %v\n%s", err, file.String())
	}
	card := o.tess.Get(waiting).Reads("Return of credit B-77001", "This payout was left out of the payout file")
	row := regexp.MustCompile(`po_\w+,returned,stopped-po_\w+,`).FindString(card.Body)
	consoletest.BankSays(o.Bank, "shop", "payout_id,outcome,reference,reason\n"+row+"\n")

	opensFirstLine(o.tess).Lacks("Return…").Presses("Book 30.00 EUR", "account", "fees", "amounts.0", "1")
	o.theo.Get(waiting).Presses("Book 1.00 EUR")
	opensFirstLine(o.tess).Reads("has recalled 29.00 EUR of this credit").Lacks("Return…")
}

func TestACreditWhoseRecallIsBookedCannotBeReturned(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.statesCredit()
	form := opensFirstLine(o.tess)
	o.statesRecall()
	recall := o.line("Debit B-77001")
	recall.Presses("Book 30.00 EUR", "account", "fees")
	o.theo.Get(recall.Path).Presses("Book 30.00 EUR").Reads("Booked 30.00 EUR")

	form.Presses("Return 30.00 EUR", "name", "Eva Example", "account", consoletest.PayeeIBAN).Reads("Not cleared")
	opensFirstLine(o.tess).Reads("and the recall is booked").Lacks("Return…").Presses("Book 30.00 EUR", "account", "fees")
	o.theo.Get(waiting).Presses("Book 30.00 EUR")
	o.has("fees", 0)
	o.isReconciledAt("100.00 EUR")
}
