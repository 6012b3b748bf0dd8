package stripe_test

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/stripe"
	"coffer/http/service/stripe/double"
	"coffer/store"
)

// bench is a rail outside the sandbox, with its double.
type bench struct {
	*testing.T
	*stripe.Rail
	account  *double.Account
	observed map[stripe.Use]error
	made     int
}

func newBench(t *testing.T, key string) *bench {
	b := &bench{T: t, account: &double.Account{Key: key}, observed: map[stripe.Use]error{}}
	server := httptest.NewServer(b.account)
	t.Cleanup(server.Close)
	b.Rail = stripe.New(stripe.Options{Key: key, Signing: "whsec", Base: server.URL, Tag: tag, Client: server.Client(), Guard: stripe.Guard{
		LiveOnly: func() bool { return true }, Observe: func(use stripe.Use, err error) { b.observed[use] = err },
	}})
	return b
}

func (b *bench) do(paths ...string) {
	b.Helper()
	for _, path := range paths {
		answer := httptest.NewRecorder()
		if b.account.ServeHTTP(answer, httptest.NewRequestWithContext(b.Context(), http.MethodPost, path, nil)); answer.Code != http.StatusOK {
			b.Fatalf("%s is answered %d", path, answer.Code)
		}
	}
}

// pay opens a page, and pays it if there is one.
func (b *bench) pay(amount ledger.Amount, currency string) error {
	b.made++
	url, err := b.Page(b.Context(), &payment.Payment{ID: store.ID(fmt.Sprint("chk_", b.made)), Amount: amount, Currency: currency}, "Top-up", "", "")
	if err == nil {
		b.do(url)
	}
	return err
}

func (b *bench) page(after string) stripe.Balance {
	b.Helper()
	page, err := b.Balance(b.Context(), payment.ProviderCursor{After: after}, func(string) bool { return false })
	if err != nil {
		b.Fatal(err)
	}
	return page
}

func (b *bench) read(kind string, about map[string]any) (stripe.Event, error) {
	body := double.Event("evt_1", kind, about)
	return b.Read(body, double.Sign(body, "whsec", time.Now()))
}

func (b *bench) equal(got, want any) {
	b.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		b.Errorf("-want +got:\n%s", diff)
	}
}

func TestAmountsAreConvertedBothWays(t *testing.T) {
	for currency, atStripe := range map[string]int{
		"USD": 10_000, "JPY": 10_000, "HUF": 10_000, "TWD": 10_000, "KWD": 10_000, "ISK": 1_000_000, "UGX": 1_000_000, "MGA": 100,
	} {
		b := newBench(t, "sk_live_1")
		if err := b.pay(10_000, currency); err != nil {
			t.Fatal(currency, err)
		}
		paid, err := b.Paid(t.Context(), 0, store.TimeOf(time.Now()))
		b.equal([]any{paid, err}, []any{[]payment.Receipt{{External: "pi_2", Checkout: "chk_1", Amount: 10_000, Currency: currency}}, nil})
		code := strings.ToLower(currency)
		before := b.account.Balance(code)
		answer, err := b.Refund(t.Context(), &payment.Payment{ID: "tx_1", Amount: 10_000}, &payment.Payment{External: "pi_2", Currency: currency})
		b.equal([]any{answer.Refused, err, before - b.account.Balance(code)}, []any{"", nil, atStripe})
		refunded, err := b.read("charge.refunded", map[string]any{"payment_intent": "pi_2", "amount_refunded": atStripe, "currency": code})
		b.equal([]any{refunded.Taken.Refunded, err}, []any{ledger.Amount(10_000), nil})
		disputed, err := b.read("charge.dispute.funds_withdrawn", map[string]any{"payment_intent": "pi_2", "amount": atStripe, "currency": code})
		b.equal([]any{disputed.Taken.Dispute.Amount, err}, []any{ledger.Amount(10_000), nil})
	}
}

func TestAnAmountIsRefusedWithItsCause(t *testing.T) {
	b := newBench(t, "sk_live_1")
	b.do("/settle?currency=usd&amount=500")
	for _, c := range []struct {
		amount         ledger.Amount
		currency, code string
	}{{10_050, "MGA", stripe.Inexpressible}, {5124, "KWD", stripe.Inexpressible}, {100, "KZT", "amount_too_small"}, {1_000_000, "ISK", "amount_too_large"}} {
		if err := b.pay(c.amount, c.currency); !errors.Is(err, stripe.AmountError(c.code)) || !errors.Is(err, stripe.ErrRefused) {
			t.Errorf("%+v: %v", c, err)
		}
	}
	answer, err := b.Refund(t.Context(), &payment.Payment{ID: "tx_1", Amount: 150}, &payment.Payment{External: "pi_2", Currency: "MGA"})
	b.equal([]any{answer.Refused, err}, []any{stripe.Inexpressible, nil})
	if e, err := b.read("charge.refunded", map[string]any{"payment_intent": "pi_2", "amount_refunded": 150, "currency": "isk"}); !errors.Is(err, stripe.ErrAmount) {
		t.Errorf("half a krona is %+v, %v", e, err)
	}
	b.do("/settle", "/fee?amount=150&currency=isk", "/fee?amount=200&currency=isk")
	entries := b.page("").Entries
	b.equal([]any{entries[0].Amount, entries[1].Kind}, []any{ledger.Amount(-2), payment.EntryUnreadable})
}

// useAll returns how each use but events ends.
func (b *bench) useAll() []error {
	_, refund := b.Refund(b.Context(), &payment.Payment{ID: "tx_1", Amount: 100}, &payment.Payment{External: "pi_2", Currency: "USD"})
	_, balance := b.Balance(b.Context(), payment.ProviderCursor{}, nil)
	return []error{b.pay(100, "USD"), refund, balance,
		b.observed[stripe.ForCheckouts], b.observed[stripe.ForRefunds], b.observed[stripe.ForReconciliation]}
}

func TestARefusedKeyIsNoRefusalOfThePayment(t *testing.T) {
	for _, status := range []string{"401", "403"} {
		b := newBench(t, "rk_live_1")
		b.do("/lock/" + status)
		for i, err := range b.useAll() {
			if !errors.Is(err, stripe.ErrKey) || errors.Is(err, stripe.ErrRefused) {
				t.Errorf("%s, use %d: %v", status, i, err)
			}
		}
	}
}

func TestTestModeDoesNotCountOutsideTheSandbox(t *testing.T) {
	for _, key := range []string{"sk_test_1", "rk_test_1"} {
		b := newBench(t, key)
		_, event := b.read("payment_intent.succeeded", map[string]any{"livemode": true})
		for i, err := range append(b.useAll(), event) {
			if !errors.Is(err, stripe.ErrTestMode) {
				t.Errorf("%s, use %d: %v", key, i, err)
			}
		}
	}
	b := newBench(t, "sk_live_1")
	for _, body := range []string{`{"object":"event","livemode":false,"data":{"object":{}}}`, `{"object":"event","data":{"object":{"livemode":false}}}`} {
		if _, err := b.Read([]byte(body), double.Sign([]byte(body), "whsec", time.Now())); !errors.Is(err, stripe.ErrTestMode) {
			t.Errorf("%s: %v", body, err)
		}
	}
}

func TestBalanceTransactionsSayWhatEventsShouldHave(t *testing.T) {
	b := newBench(t, "sk_live_1")
	b.do("/settle?currency=usd&amount=500")
	if err := b.pay(5_000_000, "KZT"); err != nil {
		t.Fatal(err)
	}
	b.do("/refund/pi_2?amount=500000", "/fail/pi_2?reason=declined", "/dispute/pi_2?amount=1000000", "/won/dp_8",
		"/sale?amount=1000&currency=usd", "/fee?amount=5&currency=usd", "/payout?amount=700&currency=usd", "/bounce/po_12")
	page := b.page("")
	var entries []string
	for _, e := range page.Entries {
		entries = append(entries, fmt.Sprintf("%s %d %d %s %d%s", e.Kind, e.Amount, e.Fee, e.Currency, e.Original, e.OriginalCurrency))
	}
	b.equal(entries, []string{
		"payout 700 0 USD 0", "payout -700 0 USD 0", "fee -5 0 USD 0", "other 1000 29 USD 0", "dispute 2000 0 USD 1000000KZT", "dispute -2000 1500 USD -1000000KZT",
		"payment 1000 0 USD 500000KZT", "payment -1000 0 USD -500000KZT", "payment 10000 290 USD 5000000KZT",
	})
	b.equal(page.Received[len(page.Received)-1], payment.Receipt{External: "pi_2", Checkout: "chk_1", Amount: 5_000_000, Currency: "KZT"})
	b.equal([]payment.Dispute{page.Taken[0].Dispute, page.Taken[1].Dispute}, []payment.Dispute{{ID: "dp_8", Amount: 1_000_000, Reinstated: true}, {ID: "dp_8", Amount: 1_000_000}})
	refunds := page.Taken[2]
	failed := refunds.Failed[0]
	b.equal([]any{refunds.Gross, refunds.Refunded, failed.Amount, failed.Reason, failed.FailedAt > failed.MadeAt},
		[]any{true, ledger.Amount(500_000), ledger.Amount(500_000), "declined", true})
}

func TestBalanceTransactionsComeInPages(t *testing.T) {
	b := newBench(t, "sk_live_1")
	for range 130 {
		b.do("/fee?amount=1&currency=usd")
	}
	first := b.page("")
	b.do("/fee?amount=1&currency=usd") // is for the next round
	second := b.page(first.After)
	b.equal([]any{len(first.Entries), first.After, len(second.Entries), second.After}, []any{100, "txn_31", 30, ""})
	b.equal(b.page("txn_of_another_account").After, "txn_32")
	booked, err := b.Balance(t.Context(), payment.ProviderCursor{}, func(id string) bool { return id != "txn_131" })
	b.equal([]any{len(booked.Entries), booked.After, err}, []any{1, "txn_32", nil})
}

func TestOnlyALastingRefusalMakesATransactionUnreadable(t *testing.T) {
	b := newBench(t, "sk_live_1")
	b.equal(b.pay(5000, "USD"), nil)
	b.do("/refund/pi_2?amount=500")
	for _, path := range []string{"/v1/payment_intents/pi_2", "/v1/refunds"} {
		for status, lasting := range map[int]bool{400: true, 404: true, 401: false, 403: false, 429: false, 500: false} {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path != path {
					b.account.ServeHTTP(w, r)
					return
				}
				w.Header().Set("Stripe-Should-Retry", "false")
				http.Error(w, `{"error":{"type":"invalid_request_error"}}`, status)
			}))
			rail := stripe.New(stripe.Options{Key: b.account.Key, Base: server.URL, Tag: tag, Client: server.Client()})
			page, err := rail.Balance(t.Context(), payment.ProviderCursor{}, func(string) bool { return false })
			server.Close()
			if (err == nil) != lasting {
				t.Fatalf("%d from %s: %v", status, path, err)
			}
			if lasting {
				b.equal([]any{page.Entries[0].Kind, page.Entries[1].Kind, len(page.Received), len(page.Taken)}, []any{payment.EntryUnreadable, payment.EntryPayment, 1, 0})
			}
		}
	}
}
