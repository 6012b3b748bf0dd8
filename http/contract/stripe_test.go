package contract

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"coffer/fsm/payment"
	"coffer/http/api/clock/clocktest"
	"coffer/http/service/stripe/double"
)

// believing is the environment of nodes that believe the events of scripts. Their Stripe is a
// closed port of this machine.
var believing = map[string]string{
	payment.StripeKey: "sk_test_of_scripts", "QPAYNET_STRIPE_WEBHOOK_SECRET": "whsec_new,whsec_old", "STRIPE_API_BASE": "http://127.0.0.1:1",
}

// withStripe gives a script that has a key of Stripe a double to talk to.
func withStripe(t *testing.T, environment map[string]string) {
	if key := environment[payment.StripeKey]; key != "" && environment["STRIPE_API_BASE"] == "" {
		server := httptest.NewServer(&double.Account{Key: "sk_test_of_scripts"})
		t.Cleanup(server.Close)
		environment["STRIPE_API_BASE"] = server.URL
	}
}

// signer signs events as Stripe does where a script has the secret for a signature, and
// behind an @ how many seconds ago.
type signer struct{ next http.RoundTripper }

func (s signer) RoundTrip(r *http.Request) (*http.Response, error) {
	secret, age, _ := strings.Cut(r.Header.Get("Stripe-Signature"), "@")
	if !strings.HasPrefix(secret, "whsec_") {
		return s.next.RoundTrip(r)
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	seconds, _ := strconv.Atoi(age) // none is now
	signed := r.Clone(r.Context())
	signed.Header.Set("Stripe-Signature", double.Sign(body, secret, clocktest.Now().Add(-time.Duration(seconds)*time.Second)))
	signed.Body = io.NopCloser(strings.NewReader(string(body)))
	return s.next.RoundTrip(signed)
}
