// Package stripe is the rail for cards. People pay on a page of Stripe, and signed
// events say what became of it: no card number ever comes near this program.
package stripe

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/stripe/stripe-go/v85"

	"coffer/fsm/payment"
)

// Open makes the rail of the secrets of a node, or nil if they name no account.
func Open(secret func(name string) string, client *http.Client, guard Guard) *Rail {
	key := secret(payment.StripeKey)
	if key == "" {
		return nil
	}
	return New(Options{
		Key: key, Signing: secret("QPAYNET_STRIPE_WEBHOOK_SECRET"), Base: secret("STRIPE_API_BASE"),
		Tag: "qpaynet_checkout_id", Client: client, Guard: guard,
	})
}

// Options are what a Rail needs.
type Options struct {
	Key     string       // secret key of the account
	Signing string       // secret of its events, or two separated by a comma
	Base    string       // of the API, for tests; empty for Stripe's own
	Tag     string       // of metadata that names the checkout
	Client  *http.Client // for all calls
	Guard   Guard
}

// Rail talks to one account at Stripe.
type Rail struct {
	api     stripe.Backend // stripe.Client would link all other parts of the API, too
	key     string
	signing []string
	tag     string
	guard   Guard
}

// New makes a rail. It calls nobody yet.
func New(o Options) *Rail {
	config := &stripe.BackendConfig{
		HTTPClient: o.Client, EnableTelemetry: stripe.Bool(false),
		LeveledLogger: &stripe.LeveledLogger{Level: stripe.LevelNull}, // callers log what went wrong
	}
	if o.Base != "" {
		config.URL = stripe.String(o.Base)
	}
	r := &Rail{api: stripe.GetBackendWithConfig(stripe.APIBackend, config), key: o.Key, tag: o.Tag, guard: o.Guard}
	for secret := range strings.SplitSeq(o.Signing, ",") {
		if secret = strings.TrimSpace(secret); secret != "" {
			r.signing = append(r.signing, secret)
		}
	}
	return r
}

// Signed tells that there is a secret to check events with.
func (r *Rail) Signed() bool { return len(r.signing) > 0 }

// ErrRefused is a checkout that Stripe will not take, however often it is asked.
var ErrRefused = errors.New("stripe refuses the checkout")

// AmountError is an ErrRefused that another amount can mend. Its text is a code for the customer.
type AmountError string

func (e AmountError) Error() string { return string(e) }

// Unwrap returns ErrRefused.
func (AmountError) Unwrap() error { return ErrRefused }

// Price is the amount of a checkout in Stripe's unit, or an AmountError. It calls nobody.
func Price(p *payment.Payment) (int64, error) {
	amount, err := toStripe(p.Amount, p.Currency)
	if err != nil {
		return 0, fmt.Errorf("%w: %w", AmountError(Inexpressible), err)
	}
	return amount, nil
}

// Page opens the page on which a checkout is paid. Asked again for the same checkout,
// Stripe answers the same page. One of test mode is not handed out where it would credit nothing.
func (r *Rail) Page(ctx context.Context, p *payment.Payment, title, paid, cancelled string) (url string, err error) {
	amount, err := Price(p)
	if err != nil {
		return "", err
	}
	names := map[string]string{r.tag: string(p.ID)}
	params := &stripe.CheckoutSessionCreateParams{
		Mode:              stripe.String(stripe.CheckoutSessionModePayment),
		ClientReferenceID: stripe.String(string(p.ID)),
		Metadata:          names,
		PaymentIntentData: &stripe.CheckoutSessionCreatePaymentIntentDataParams{Metadata: names},
		SuccessURL:        stripe.String(paid),
		CancelURL:         stripe.String(cancelled),
		LineItems: []*stripe.CheckoutSessionCreateLineItemParams{{
			Quantity: stripe.Int64(1),
			PriceData: &stripe.CheckoutSessionCreateLineItemPriceDataParams{
				Currency: stripe.String(strings.ToLower(p.Currency)), UnitAmount: stripe.Int64(amount),
				ProductData: &stripe.CheckoutSessionCreateLineItemPriceDataProductDataParams{Name: stripe.String(title)},
			},
		}},
	}
	params.Context = ctx
	params.SetIdempotencyKey(string(p.ID))
	var session stripe.CheckoutSession
	err = r.api.Call(http.MethodPost, "/v1/checkout/sessions", r.key, params, &session)
	if err == nil {
		err = r.checkMode(inTestMode(session.LastResponse.RawJSON))
	}
	err = r.ended(ForCheckouts, err)
	var refusal *stripe.Error
	switch {
	case errors.As(err, &refusal) && (refusal.Code == stripe.ErrorCodeAmountTooSmall || refusal.Code == stripe.ErrorCodeAmountTooLarge):
		return "", AmountError(refusal.Code)
	case errors.As(err, &refusal) && final(refusal.HTTPStatusCode):
		return "", fmt.Errorf("%w: %s, %s", ErrRefused, refusal.Type, refusal.Code)
	case err != nil:
		return "", fmt.Errorf("open a page at stripe: %w", err)
	}
	return session.URL, nil
}

// final tells that a refusal with this status stands when the call is repeated.
func final(status int) bool {
	return status >= 400 && status < 500 && status != http.StatusConflict && status != http.StatusTooManyRequests
}
