package stripe

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/stripe/stripe-go/v85"
	"github.com/stripe/stripe-go/v85/webhook"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// Event is what a signed event says of money in: it came, or it was taken back.
// Both are nil where it says nothing of that.
type Event struct {
	ID       string
	Received *payment.Receipt
	Taken    *payment.Taken
}

// Why an event is not believed.
var (
	ErrUnsigned  = errors.New("the event is not signed")
	ErrSignature = errors.New("the signature of the event does not hold")
)

// Read checks the signature over the bytes of an event, at most 300 seconds old, and
// translates what counts.
func (r *Rail) Read(body []byte, signature string) (Event, error) {
	if signature == "" {
		return Event{}, ErrUnsigned
	}
	why := ErrSignature
	for _, secret := range r.signing {
		// The version of an event is that of the account; what is read here is in all.
		e, err := webhook.ConstructEventWithOptions(body, signature, secret, webhook.ConstructEventOptions{IgnoreAPIVersionMismatch: true})
		if err == nil {
			return r.translate(&e)
		}
		why = fmt.Errorf("%w: %w", ErrSignature, err)
	}
	return Event{}, why
}

func (r *Rail) translate(e *stripe.Event) (Event, error) {
	event := Event{ID: e.ID}
	var err error
	switch e.Type {
	case stripe.EventTypePaymentIntentSucceeded:
		var p stripe.PaymentIntent
		err = json.Unmarshal(e.Data.Raw, &p)
		event.Received = received(p.ID, p.Metadata[r.tag], p.AmountReceived, p.Currency)
	case stripe.EventTypeCheckoutSessionCompleted:
		var s stripe.CheckoutSession
		err = json.Unmarshal(e.Data.Raw, &s)
		if s.PaymentIntent != nil && s.PaymentStatus == stripe.CheckoutSessionPaymentStatusPaid {
			event.Received = received(s.PaymentIntent.ID, s.Metadata[r.tag], s.AmountTotal, s.Currency)
		}
	case stripe.EventTypeChargeRefunded:
		var c stripe.Charge
		err = json.Unmarshal(e.Data.Raw, &c)
		if event.Taken = taken(c.PaymentIntent, c.Currency); event.Taken != nil {
			event.Taken.Refunded = ledger.Amount(c.AmountRefunded)
		}
	case stripe.EventTypeRefundFailed:
		var f stripe.Refund
		err = json.Unmarshal(e.Data.Raw, &f)
		event.Received = received(f.ID+" failed", f.Metadata[refundTag], f.Amount, f.Currency) // a person has to send it otherwise
	case stripe.EventTypeChargeDisputeFundsWithdrawn, stripe.EventTypeChargeDisputeFundsReinstated:
		var d stripe.Dispute
		err = json.Unmarshal(e.Data.Raw, &d)
		if event.Taken = taken(d.PaymentIntent, d.Currency); event.Taken != nil {
			event.Taken.Dispute = payment.Dispute{
				ID: d.ID, Amount: ledger.Amount(d.Amount), Reinstated: e.Type == stripe.EventTypeChargeDisputeFundsReinstated,
			}
		}
	}
	if err != nil {
		return Event{}, fmt.Errorf("%w: event %s cannot be read: %w", ErrSignature, e.ID, err)
	}
	return event, nil
}

// received is nil for money that no checkout of ours has asked for: the account may
// sell other things, too.
func received(id, checkout string, amount int64, c stripe.Currency) *payment.Receipt {
	if checkout == "" || strings.ContainsRune(checkout, 0) {
		return nil
	}
	return &payment.Receipt{External: id, Checkout: store.ID(checkout), Amount: ledger.Amount(amount), Currency: currency(c)}
}

func taken(p *stripe.PaymentIntent, c stripe.Currency) *payment.Taken {
	if p == nil {
		return nil
	}
	return &payment.Taken{Rail: payment.Stripe, External: p.ID, Currency: currency(c)}
}

func currency(c stripe.Currency) string { return strings.ToUpper(string(c)) }
