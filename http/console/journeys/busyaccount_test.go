package journeys_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// postsMany posts transactions of one amount on the bank account, under the references PREFIX-0 and so on.
func (o *treasury) postsMany(prefix string, count, amount int) {
	var rows []any
	for i := range count {
		rows = append(rows, map[string]any{
			"date": "2026-03-02", "reference": fmt.Sprint(prefix, "-", i), "postings": []any{consoletest.Posting("bank", "customers:ann", amount)},
		})
	}
	o.shop.Posts("/transactions/batch", map[string]any{"atomic": true, "transactions": rows})
}

func TestOnABusyAccountTheMatchIsOfferedAndTheApproverIsWarned(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.postsMany("other", 301, 1_00)
	o.shop.Posts("/transactions", map[string]any{"date": "2026-03-03", "reference": "inv-9", "postings": []any{consoletest.Posting("bank", "customers:ann", 30_00)}})
	o.states("130,00", "C30,00NTRFNONREF//B2")

	o.tess.Get(opensFirstLine(o.tess).Path + "&q=other-300").Reads("shop: other-300").Lacks("Not all possible matches are listed")
	opensFirstLine(o.tess).Reads("shop: inv-9", "Suggested: Same amount", "Not all possible matches are listed").
		Presses("Book 30.00 EUR", "account", "customers:ann").Reads(asked)
	o.theo.Get(waiting).Reads("This money may be booked already", "shop: inv-9")
}

func TestTheWarningNamesTheTransactionOfTheBookedAccountAmongManyOfOneAmount(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	o.postsMany("other", 21, 30_00)
	o.shop.Posts("/transactions", map[string]any{"date": "2026-03-03", "reference": "inv-9", "postings": []any{consoletest.Posting("bank", "customers:bob", 30_00)}})
	o.states("130,00", "C30,00NTRFNONREF//B2")

	opensFirstLine(o.tess).Reads("Not all possible matches are listed").Presses("Book 30.00 EUR", "account", "customers:bob").Reads(asked)
	o.theo.Get(waiting).Reads("This money may be booked already", "shop: inv-9").Lacks("shop: other-0")
}

func TestAnotherCustomersEqualDepositIsNamedWithoutAWarning(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	o.postsMany("inv", 2, 30_00)
	o.states("130,00", "C30,00NTRFNONREF//B2")

	opensFirstLine(o.tess).Presses("Book 30.00 EUR", "account", "customers:bob").Reads(asked)
	o.theo.Get(waiting).Reads("Unmatched transaction of the same amount, for another customer", "shop: inv-0", "and 1 other transaction").Lacks("This money may be booked already")
}

func TestALineWithoutTheReferenceIsNotTakenForACustomersPostedDeposit(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	posted := o.posts("bank", "customers:ann", 30_00)
	o.states("130,00", "C30,00NTRFNONREF//B2")

	opensFirstLine(o.tess).Reads("Suggested: Same amount", "Not matched 30.00 EUR").Presses("Match 30.00 EUR", "ids", posted).Reads(asked)
	o.theo.Get(waiting).Reads("The statement line mentions neither this transaction nor the account customers:ann")
}

func TestAnEqualAmountIsTickedOnlyIfNoOtherLineHasIt(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("revenue", "EUR", "sales")
	o.posts("bank", "sales", 100_00) // The first statement has this amount too.
	o.states("200,00", "C100,00NTRFNONREF//B2")
	opensFirstLine(o.tess).Reads("Suggested: Same amount", "Not matched 100.00 EUR")
}

func TestADepositThatTheProgramHasPostedIsMatchedInsteadOfCreditedAgain(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.posts("bank", "customers:ann", 30_00)
	o.shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303C30,00NTRFNONREF//B2", ":86:"+o.reference, ":62F:C260303EUR130,00")

	opensFirstLine(o.tess).Reads("If an unmatched transaction records this money, match the two", "Same amount, and the line’s deposit reference belongs to this account").
		Presses("Accept the suggestion").Reads(asked)
	o.theo.Get(waiting).Presses("Match 30.00 EUR")
	o.has("customers:ann", 130_00)
	o.isReconciledAt("130.00 EUR")
}

func TestADepositWithinALargerTransactionIsPointedOut(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	both := []any{consoletest.Posting("bank", "customers:ann", 30_00), consoletest.Posting("bank", "customers:bob", 5_00)}
	o.shop.Posts("/transactions", map[string]any{"date": "2026-03-03", "reference": "both", "postings": both})
	o.shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303C30,00NTRFNONREF//B2", ":86:"+o.reference, ":62F:C260303EUR130,00")

	o.tess.Get(opensFirstLine(o.tess).Path+"&q=customers:bob").Reads("shop: both", "Different amount, but the line’s deposit reference belongs to this account").Lacks("Accept the suggestion").
		Presses("Book 30.00 EUR", "account", "customers:ann").Reads(asked)
	o.theo.Get(waiting).Reads("This money may be booked already", "shop: both")
}

func TestADepositWhoseFeeWasPostedSeparatelyIsNotCreditedAgain(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("revenue", "EUR", "commission")
	o.posts("bank", "customers:ann", 29_00)
	o.posts("bank", "commission", 1_00)
	o.posts("bank", "commission", 30_00) // Its equal amount must not hide the deposit.
	o.shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303C30,00NTRFNONREF//B2", ":86:"+o.reference, ":62F:C260303EUR130,00")
	o.has("customers:ann", 129_00)

	opensFirstLine(o.tess).Reads("Different amount, but the line’s deposit reference belongs to this account").Lacks("Accept the suggestion").
		Presses("Book 30.00 EUR", "account", "customers:ann").Reads(asked)
	o.theo.Get(waiting).Reads("This money may be booked already", "which uses the same account", "29.00 EUR")
}

func TestOnePaymentForTwoPostedInvoicesIsMatchedWithBoth(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.postsMany("inv", 2, 15_00)
	o.shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303C30,00NTRFNONREF//B2", ":86:"+o.reference, ":62F:C260303EUR130,00")

	opensFirstLine(o.tess).Reads("shop: inv-0", "shop: inv-1").Presses("Match 30.00 EUR", "ids", "inv-0 inv-1").Reads(asked)
	o.theo.Get(waiting).Presses("Match 30.00 EUR")
	o.has("customers:ann", 130_00)
	o.isReconciledAt("130.00 EUR")
}

func TestABatchOfMoreThan300PayoutsIsOfferedForItsDebit(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	for i := range 301 {
		o.shop.PaysOut(fmt.Sprint("pay-", i), "Eva Example", 1)
	}
	_, err := o.Operator.ExportPayouts(t.Context(), "shop", "csv", 0, new(strings.Builder))
	if err != nil {
		t.Fatal(err)
	}
	o.states("96,99", "D3,01NTRFNONREF//B2")
	opensFirstLine(o.tess).Reads("The 301 payouts of batch 1 Suggested: Same amount")
}

func TestTheApproverOfAPayoutReadsThatItOverdrawsTheFees(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("revenue", "EUR", "commission")
	o.posts("customers:ann", "commission", 7_00)
	order := map[string]any{"reference": "march", "debit": "commission", "amount": 10_00, "payee": map[string]any{"name": "Example Ltd", "iban": consoletest.PayeeIBAN}}
	if got := pagetest.Call[struct{ Status string }](o.Bank, o.shop.Key, "/ledger/v1/payouts", order).Status; got != "requested" {
		t.Fatalf("the payout is %s", got)
	}
	const warning = "This payout overdraws the account commission by 3.00 EUR"
	o.tess.Get(waiting).Reads(warning)
	o.tess.Get("/console/ledgers/shop/several-payouts").Reads(warning)
}
