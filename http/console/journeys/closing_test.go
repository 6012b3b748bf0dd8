package journeys_test

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
)

func TestTheClosingPageListsTheRequestsThatWouldBookIntoThePeriod(t *testing.T) {
	t.Parallel()
	const closing = "/console/books/periods?ledger=shop&through=2026-03-31"
	o := openTreasury(t, identity.Accountant)
	question := o.tess.Get(closing).Reads("This cannot be undone").Lacks("Decide these requests first")
	o.tess.Get("/console/ledgers/shop/correction?debit=customers:ann&credit=bank&amount=1&date=2026-03-30").Presses("Book 1.00 EUR", "note", "Fee").Reads(asked)

	question.Presses("Close shop through").Reads("The period was not closed", "wait for approval")
	err := o.Operator.Call(t.Context(), http.MethodPost, "/admin/v1/ledgers/shop/periods?dryRun=true", map[string]string{"through": "2026-03-31"}, new(any))
	if err == nil || !strings.Contains(err.Error(), "apr_") {
		t.Errorf("the dry run does not name the request: %v", err)
	}
	page := o.theo.Get(closing).Reads("Decide these requests first", "apr_").Lacks("This cannot be undone")
	page.Follows("Journal entry").Presses("Book 1.00 EUR")
	o.theo.Get(closing).Presses("Close shop through").Reads("Closed through 2026-03-31.")
}
