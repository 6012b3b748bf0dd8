package journeys_test

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const bookedLines = "/console/ledgers/shop/lines?status=booked"

func TestTwoTreasurersUndoAWrongMatch(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	wrong, right := o.posts("bank", "customers:bob", 30_00), o.posts("bank", "customers:ann", 30_00)
	o.states("160,00", "C30,00NTRFNONREF//B2", "C30,00NTRFNONREF//B3")
	opensFirstLine(o.tess).Presses("Match 30.00 EUR", "matches", wrong)
	o.theo.Get(reconciliation).Presses(approveTicked, "only", "0")

	o.tess.Get(bookedLines).Follows("Credit B2").Reads("mt940 2, closing on 2026-03-03", "by tess, approved by theo").
		Follows("Undo…").Reads("Matched: yes → no").Lacks("Balance of").Presses("Undo 30.00 EUR", "note", "It is Ann's money.").Reads(asked).Lacks("Undo…")
	o.theo.Get(waiting).Reads("It is Ann's money.").Lacks("Look at this first").Presses("Undo 30.00 EUR")
	o.has("customers:bob", 30_00)

	o.theo.Get(reconciliation).Reads("Staff have undone").Follows("B2").Presses("Match 30.00 EUR", "matches", right).Presses("Match 30.00 EUR", "matches", wrong)
	o.tess.Get(reconciliation).Presses(approveTicked, "only", "0").Presses(approveTicked, "only", "0")
	o.isReconciledAt("160.00 EUR")
	o.tess.Get("/console/ledgers/shop/bank").Reads("In transit 0.00 EUR", "Difference 0.00 EUR")
	o.tess.Get(bookedLines).Follows("Credit B2").Reads("Undone by tess, approved by theo", "by theo, approved by tess", "customers:ann").Lacks("customers:bob")
	o.auditLog().Reads("the booking or match of the bank line B2")
}

func TestThePreviewOfAnUndoingSaysThatTheMoneyIsSpentAndTheMonthClosed(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	o.tess.Get(bookedLines).Follows("Credit B1").Follows("Undo…").Lacks("Look at this first")
	if _, err := o.Operator.ClosePeriod(t.Context(), "shop", "2026-03-31", os.Stderr); err != nil {
		t.Fatal(err)
	}
	o.tess.Get(bookedLines).Follows("Credit B1").Follows("Undo…").Presses("Undo 100.00 EUR", "note", "It is Bob's money.")
	card := o.theo.Get(waiting)

	o.shop.Posts("/transactions", map[string]any{"postings": []any{consoletest.Posting("customers:ann", "fees", 60_00)}})
	card.Presses("Undo 100.00 EUR").Reads("The data behind this request has changed")
	o.theo.Get(waiting).Presses("Request again")
	o.tess.Get(waiting).Reads("The reversal is dated 2026-04-01", "customers:ann no longer has this money", "−60.00 EUR available").Presses("Undo 100.00 EUR")
	o.has("customers:ann", -60_00)
	o.tess.Get("/console/ledgers/shop/bank").Reads("Unmatched 100.00 EUR")

	line := pagetest.Read[struct{ Items []struct{ ID string } }](o.Bank, o.shop.Key, "/ledger/v1/bank/lines?status=waiting").Items[0].ID
	body := strings.NewReader(`{"postings":[{"debit":"bank","credit":"customers:ann","amount":10000}]}`)
	request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, o.URL+"/ledger/v1/bank/lines/"+line+"/book", body)
	request.Header.Set("Authorization", "Bearer "+o.shop.Key.Token)
	request.Header.Set("Content-Type", "application/json")
	refusal, err := http.DefaultClient.Do(request)
	if err != nil || refusal.Body.Close() != nil || refusal.StatusCode != http.StatusConflict {
		t.Errorf("the application books an undone line: %v, %v", refusal, err)
	}

	opensFirstLine(o.tess).Presses("Book 100.00 EUR", "account", "customers:bob")
	o.theo.Get(reconciliation).Presses(approveTicked)
	o.has("customers:bob", 100_00)
	o.tess.Get(bookedLines).Follows("Credit B1").Reads("Booked as Entry", "reverses the booking")
	o.tess.Get(annsPage).Reads("Reversal of the booking of the bank line B1")
}

func TestTheLineOfAPayoutIsFinal(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	id := o.shop.PaysOut("rent", "Example Estates", 10_00)
	if _, err := o.Operator.ExportPayouts(t.Context(), "shop", "csv", 0, new(strings.Builder)); err != nil {
		t.Fatal(err)
	}
	o.shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303D10,00NTRFNONREF//B2", ":86:"+strings.TrimPrefix(id, "po_"), ":62F:C260303EUR90,00")
	o.tess.Get(bookedLines).Follows("Debit B2").Reads("is final", "it has settled or returned a payout").Lacks("Undo…").
		Follows("Entry").Reads("Bank line Debit B2", "Payout rent", "Made by A bank’s file").Reads("Captures the hold")
}

func TestLinesThatWereMatchedTogetherAreUndoneForTheirSum(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	posted := o.posts("bank", "customers:ann", 30_00)
	o.states("130,00", "C10,00NTRFNONREF//B2", "C20,00NTRFNONREF//B3")
	opensFirstLine(o.tess).Follows("Add").Presses("Match 30.00 EUR", "matches", posted)
	o.theo.Get(reconciliation).Reads("Together with 1 other line").Presses(approveTicked, "only", "0")
	o.tess.Get(bookedLines).Follows("Credit B3").Follows("Undo…").Reads("Bank line B2", "Bank line B3").Presses("Undo 30.00 EUR", "note", "Wrong.")
	o.theo.Get(waiting).Presses("Undo 30.00 EUR")
	o.tess.Get(reconciliation).Reads("Unmatched lines 2 lines")
}
