package journeys_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm/payment"
	"coffer/http/admin"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// wantsWaiting fails unless coffer payment waiting lists a number of payouts for a reason, and has a text.
func wantsWaiting(b *pagetest.Bank, reason string, count int, text string) {
	b.T.Helper()
	var out strings.Builder
	err := b.Operator.ShowWaiting(b.T.Context(), "shop", &out)
	if err != nil {
		b.T.Fatal(err)
	}
	listed := strings.Count(out.String(), " "+reason+"  ")
	if listed != count || !strings.Contains(out.String(), text) {
		b.T.Errorf("%d payouts are listed as %s, want %d and %q. The list ends with:\n%s", listed, reason, count, text, out.String()[max(out.Len()-500, 0):])
	}
}

// ordersMany funds and orders payouts, from several goroutines so that they share entries of the log.
func ordersMany(shop consoletest.CreatedLedger, count, amount int) {
	const clients = 32
	shop.Posts("/transactions", map[string]any{"postings": []any{consoletest.Posting("bank", "customers:ann", count*amount)}})
	var orders sync.WaitGroup
	for client := range clients {
		orders.Go(func() {
			for i := client; i < count; i += clients {
				shop.PaysOut(fmt.Sprint("wage-", i), "Eva Example", amount)
			}
		})
	}
	orders.Wait()
}

func TestAnOperatorSeesMoreThan500PayoutsAboveTheLimit(t *testing.T) {
	t.Parallel()
	shop, _ := consoletest.OpenBoundShop(pagetest.Open(t))
	ordersMany(shop, 501, 21_00)
	wantsWaiting(shop.Bank, "requested", 501, "wage-500")
}

func TestAnOperatorLearnsThatMorePayoutsAreRevivedOrOverdueThanABatchTakes(t *testing.T) {
	t.Parallel()
	shop, _ := consoletest.OpenBoundShop(pagetest.Open(t, pagetest.Secrets()...))
	terms := map[string]any{"tenant": "shop", "bank": "Example Ltd;" + consoletest.ShopIBAN + ";COBADEFF", "accounts": []string{"bank"}, "dailyLimits": []string{"EUR:10000"}}
	err := shop.Operator.Call(t.Context(), http.MethodPost, "/admin/v1/payments/bind", terms, new(map[string]any))
	if err != nil {
		t.Fatal(err)
	}
	ordersMany(shop, payment.MaxBatch+1, 1)
	b := shop.Restored(shop.BacksUp())
	_, err = b.Operator.ResumeExports(t.Context(), "shop", nil, false, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	wantsWaiting(b, "restored", payment.MaxBatch, "More payouts from the restored backup")

	for _, want := range []admin.Confirmed{{Count: payment.MaxBatch, Remaining: 1}, {Count: 1}} {
		got, err := b.Operator.ApproveRestored(t.Context(), "shop")
		if err != nil || got != want {
			t.Fatalf("got %+v and %v, want %+v", got, err, want)
		}
		_, err = b.Operator.ExportPayouts(t.Context(), "shop", "csv", 0, io.Discard)
		if err != nil {
			t.Fatal(err)
		}
	}
	shop.Clock.Advance(60 * 24 * time.Hour) // Both nodes have this clock.
	wantsWaiting(b, payment.Overdue, payment.MaxBatch, "More payouts are overdue")
}
