package books_test

import (
	"net/http"
	"slices"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestLargeBooksAreComparedOnceAndShownByRole(t *testing.T) {
	const path = "/console/books/safeguarding"
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+qashToken, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	shop := consoletest.CreateLedger(b, "flowershop")
	shop.Opens("asset", "EUR", "bank", "till")
	transaction := map[string]any{"postings": []any{consoletest.Posting("bank", "till", 1)}}
	b.Send(http.MethodPost, shop.Key, "/ledger/v1/transactions/batch", map[string]any{"atomic": true, "transactions": slices.Repeat([]any{transaction}, 2001)})
	olga, timur := b.Enters(b.Hires("olga", identity.Accountant)), b.Enters(b.Hires("timur", identity.QashOperator))
	dana := b.Enters(b.Hires("dana", identity.MoneyAdmin))
	compared := func(c *pagetest.Client) *pagetest.Page {
		return whenCompared(c, path).Reads("Compared")
	}
	yesterday := clocktest.Now().UTC().AddDate(0, 0, -1)

	consoletest.BankSays(b, identity.Qash, closingAt(yesterday, 25))
	compared(dana).Lacks("USD")
	compared(timur).Reads("525.00 USD").Lacks("flowershop")
	compared(olga).Reads("differs from the books", "525.00 USD", "flowershop")

	consoletest.BankSays(b, identity.Qash, closingAt(yesterday, 0))
	compared(olga).Lacks("525.00 USD")
}
