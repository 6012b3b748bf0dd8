package books_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestATrialBalanceAddsUpMoreAccountsThanARequestReads(t *testing.T) {
	t.Parallel()
	const accounts, clerks = 3_040, 32
	b := pagetest.Open(t)
	shop := consoletest.CreateLedger(b, "flowershop")
	shop.Opens("asset", "EUR", "bank")
	var opening sync.WaitGroup
	var transactions []any
	for clerk := range clerks {
		var names []string
		for i := clerk; i < accounts; i += clerks {
			name := fmt.Sprint("customers:", i)
			names = append(names, name)
			transactions = append(transactions, map[string]any{"postings": []any{consoletest.Posting("bank", name, 1_00)}})
		}
		opening.Go(func() { shop.Opens("liability", "EUR", names...) })
	}
	opening.Wait()
	b.Send(http.MethodPost, shop.Key, "/ledger/v1/transactions/batch", map[string]any{"atomic": true, "transactions": transactions})

	olga := b.Enters(b.Hires("olga", identity.Accountant))
	for path, sum := range map[string]string{"/console/books?ledger=flowershop": "−3,040.00", "/console/books/balance-sheet?ledger=flowershop": "Total liabilities 3,040.00"} {
		page := olga.Get(path)
		for limit := time.Now().Add(time.Minute); strings.Contains(page.Body, "being added up") && time.Now().Before(limit); {
			time.Sleep(10 * time.Millisecond)
			page = olga.Get(path)
		}
		page.Reads("Calculated", "customers:", sum).Lacks("one by one", "customers:0")
	}
}
