package stripe_test

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/stripe"
)

// paidBench has the payment pi_2.
func paidBench(t *testing.T) *bench {
	b := newBench(t, "sk_live_1")
	if err := b.pay(100_000, "USD"); err != nil {
		t.Fatal(err)
	}
	return b
}

func (b *bench) refundInDashboard(count int) {
	b.do(slices.Repeat([]string{"/refund/pi_2?amount=1"}, count)...)
}

func TestARefundIsFoundBehindAHundredNewerOnes(t *testing.T) {
	b := paidBench(t)
	var orders atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			orders.Add(1)
		}
		b.account.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	r := stripe.New(stripe.Options{Key: "sk_live_1", Base: server.URL, Tag: tag, Client: server.Client()})
	refund, of := payment.Payment{ID: "tx_1", Amount: 300}, payment.Payment{Currency: "USD", External: "pi_2"}

	first, err := r.Refund(t.Context(), &refund, &of)
	b.refundInDashboard(100)
	again, errAgain := r.Refund(t.Context(), &refund, &of)
	b.equal([]any{err, errAgain, again, orders.Load()}, []any{nil, nil, first, int64(1)})
}

func TestTheSumOfRefundsHasAllTheirPages(t *testing.T) {
	b := paidBench(t)
	b.refundInDashboard(101)
	page, err := b.Balance(t.Context(), payment.ProviderCursor{}, func(id string) bool { return id != "txn_102" })
	if err != nil {
		t.Fatal(err)
	}
	b.equal(page.Taken[0].Refunded, ledger.Amount(101))
}
