package stripe_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/stripe"
	"coffer/http/service/stripe/double"
)

const tag = "checkout"

// rail is one against a double, which signs with the second of its secrets.
func rail(t *testing.T, key string) *stripe.Rail {
	server := httptest.NewServer(&double.Account{Key: "sk_test_right"})
	t.Cleanup(server.Close)
	return stripe.New(stripe.Options{Key: key, Signing: "whsec_new, whsec_old", Base: server.URL, Tag: tag, Client: server.Client()})
}

func TestACheckoutHasOnePage(t *testing.T) {
	r, p := rail(t, "sk_test_right"), payment.Payment{ID: "chk_1", Amount: 500, Currency: "KZT"}
	first, err := r.Page(t.Context(), &p, "Top-up", "https://example.org/paid", "https://example.org/back")
	again, errAgain := r.Page(t.Context(), &p, "Top-up", "https://example.org/paid", "https://example.org/back")
	if err != nil || errAgain != nil || first != again || !strings.Contains(first, "/pay/cs_test_") {
		t.Fatalf("the pages are %q, %v and %q, %v", first, err, again, errAgain)
	}
}

func TestARefusalIsToldFromAnOutage(t *testing.T) {
	p := payment.Payment{ID: "chk_1", Amount: 500, Currency: "XTS"}
	for key, want := range map[string]error{"sk_test_right": stripe.ErrRefused, "sk_test_wrong": stripe.ErrKey} { // the currency, the key
		if _, err := rail(t, key).Page(t.Context(), &p, "", "", ""); !errors.Is(err, want) {
			t.Errorf("with %s: %v", key, err)
		}
	}
	busy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) }))
	t.Cleanup(busy.Close)
	r := stripe.New(stripe.Options{Key: "sk_test_right", Base: busy.URL, Client: busy.Client()})
	if _, err := r.Page(t.Context(), &p, "", "", ""); err == nil || errors.Is(err, stripe.ErrRefused) {
		t.Errorf("an outage is %v", err)
	}
}

func TestARefundIsGivenOnceWhateverIsLost(t *testing.T) {
	server := httptest.NewServer(&double.Account{Key: "sk_test_right"})
	t.Cleanup(server.Close)
	do := func(path string, status int) {
		t.Helper()
		response, err := server.Client().Get(server.URL + path)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		if response.StatusCode != status {
			t.Errorf("%s is answered %d", path, response.StatusCode)
		}
	}
	r := stripe.New(stripe.Options{Key: "sk_test_right", Base: server.URL, Tag: tag, Client: server.Client()})
	of := payment.Payment{ID: "chk_1", Amount: 500, Currency: "KZT", External: "pi_2"}
	url, err := r.Page(t.Context(), &of, "Top-up", "https://example.org/paid", "https://example.org/back")
	if err != nil {
		t.Fatal(err)
	}
	do(strings.TrimPrefix(url, server.URL), http.StatusOK)
	do("/outage?calls=3", http.StatusOK) // as often as one call is tried
	first := payment.Payment{ID: "tx_1", Amount: 300}
	if _, err := r.Refund(t.Context(), &first, &of); err == nil {
		t.Error("an answer that was lost is known")
	}
	for range 2 {
		if got, err := r.Refund(t.Context(), &first, &of); err != nil || got.External == "" || got.Refused != "" {
			t.Errorf("the refund is %+v, %v", got, err)
		}
	}
	do("/refunded/pi_2/300", http.StatusOK)
	second := payment.Payment{ID: "tx_2", Amount: 201}
	if got, err := r.Refund(t.Context(), &second, &of); err != nil || got != (payment.Answer{Refund: "tx_2", Refused: "charge_already_refunded"}) {
		t.Errorf("more than was paid is %+v, %v", got, err)
	}
	locked := stripe.New(stripe.Options{Key: "sk_test_wrong", Base: server.URL, Client: server.Client()})
	if got, err := locked.Refund(t.Context(), &second, &of); err == nil {
		t.Errorf("without a key that holds it is %+v", got)
	}
}

func TestWhatAnEventSays(t *testing.T) {
	r := rail(t, "")
	read := func(kind string, about map[string]any) stripe.Event {
		t.Helper()
		body := double.Event("evt_1", kind, about)
		e, err := r.Read(body, double.Sign(body, "whsec_old", time.Now()))
		if err != nil {
			t.Fatal(err)
		}
		return e
	}
	session := map[string]any{"id": "cs_1", "payment_intent": "pi_1", "payment_status": "unpaid", "amount_total": 500, "currency": "kzt",
		"metadata": map[string]any{tag: "chk_1"}}
	if e := read("checkout.session.completed", session); e.Received != nil {
		t.Errorf("a session that is not paid is %+v", e.Received)
	}
	session["payment_status"] = "paid"
	if e := read("checkout.session.completed", session); !reflect.DeepEqual(*e.Received, payment.Receipt{External: "pi_1", Checkout: "chk_1", Amount: 500, Currency: "KZT"}) {
		t.Errorf("a session is %+v", e.Received)
	}
	session["metadata"] = map[string]any{tag: "chk\x00"}
	if e := read("checkout.session.completed", session); e.Received != nil {
		t.Errorf("a name that cannot be one is %+v", e.Received)
	}
	dispute := read("charge.dispute.funds_reinstated", map[string]any{"id": "dp_1", "payment_intent": "pi_1", "amount": 70, "currency": "usd"})
	if got := dispute.Taken.Dispute; got != (payment.Dispute{ID: "dp_1", Amount: ledger.Amount(70), Reinstated: true}) || dispute.Taken.Currency != "USD" {
		t.Errorf("a dispute is %+v", dispute.Taken)
	}
	if e := read("charge.refunded", map[string]any{"id": "ch_1", "amount_refunded": 70}); e.Taken != nil {
		t.Errorf("a refund of an older kind of charge is %+v", e.Taken)
	}
	failed := map[string]any{"id": "re_1", "amount": 70, "currency": "kzt"}
	if e := read("refund.failed", failed); e.Received != nil {
		t.Errorf("a refund of somebody else is %+v", e.Received)
	}
	failed["metadata"] = map[string]any{"coffer_refund_id": "tx_1"}
	if e := read("refund.failed", failed); !reflect.DeepEqual(*e.Received, payment.Receipt{External: "re_1 failed", Checkout: "tx_1", Amount: 70, Currency: "KZT"}) {
		t.Errorf("money that no card has taken is %+v", e.Received)
	}
	body := double.Event("evt_1", "charge.refunded", nil)
	for name, signature := range map[string]string{"unsigned": "", "forged": double.Sign(body, "whsec_thief", time.Now()),
		"old": double.Sign(body, "whsec_new", time.Now().Add(-301*time.Second)), "changed": double.Sign(body[1:], "whsec_new", time.Now())} {
		if _, err := r.Read(body, signature); err == nil {
			t.Errorf("an event that is %s is believed", name)
		}
	}
}

func TestAWellSignedEventIsNotCalledForged(t *testing.T) {
	const old = `{"object":"event","id":"evt_1","api_version":"2016-07-06","request":"req_1","type":"payment_intent.succeeded",
		"data":{"object":{"id":"pi_1","amount_received":500,"currency":"kzt","metadata":{"checkout":"chk_1"}}}}`
	r := rail(t, "")
	read := func(body string) (stripe.Event, error) {
		return r.Read([]byte(body), double.Sign([]byte(body), "whsec_new", time.Now()))
	}
	e, err := read(old)
	if err != nil || e.Received == nil || e.Received.Amount != 500 {
		t.Errorf("an event of an old version is %+v, %v", e, err)
	}
	for _, body := range []string{"{", `{"object":"v2.core.event"}`, `{"object":"event"}`, strings.Replace(old, "500", "[]", 1)} {
		_, err = read(body)
		if !errors.Is(err, stripe.ErrUnreadable) {
			t.Errorf("%s gives %v", body, err)
		}
	}
}
