package stripe

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/stripe/stripe-go/v85"
	"github.com/stripe/stripe-go/v85/webhook"

	"coffer/fsm/payment"
	"coffer/store"
)

// Event is what a signed event says of money in: it came, or it was taken back.
// Both are nil where it says nothing of that. The failure of a refund that was ordered here
// has both, and Provider.Record chooses.
type Event struct {
	ID       string
	Received *payment.Receipt
	Taken    *payment.Taken
}

// Why an event is not believed.
var (
	ErrUnsigned  = errors.New("the event is not signed")
	ErrSignature = errors.New("the signature of the event is not valid")
	// ErrUnreadable is for an event whose signature holds.
	ErrUnreadable = errors.New("the event has a valid signature, but its API version or payload style cannot be read")
)

// Read checks the signature over the bytes of an event, at most 300 seconds old, and
// translates what counts. An event that is believed and must not count gives ErrTestMode or ErrAmount.
func (r *Rail) Read(body []byte, signature string) (Event, error) {
	if signature == "" {
		return Event{}, ErrUnsigned
	}
	why := ErrSignature
	for _, secret := range r.signing {
		err := webhook.ValidatePayloadWithTolerance(body, signature, secret, r.guard.tolerance())
		if err == nil {
			return r.readSigned(body)
		}
		why = fmt.Errorf("%w: %w", ErrSignature, err)
	}
	return Event{}, why
}

// readSigned reads an event of any API version. It decodes only the members that count, because others have changed
// their type: before the version 2017-05-25, request was a string.
func (r *Rail) readSigned(body []byte) (Event, error) {
	var e struct {
		Object  string            `json:"object"`
		ID      string            `json:"id"`
		Type    stripe.EventType  `json:"type"`
		Created int64             `json:"created"`
		Data    *stripe.EventData `json:"data"`
	}
	err := json.Unmarshal(body, &e)
	if err != nil {
		return Event{}, fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	if e.Object != "event" {
		return Event{}, fmt.Errorf("%w: %s is not a snapshot event", ErrUnreadable, e.ID)
	}
	return r.believe(&stripe.Event{ID: e.ID, Type: e.Type, Created: e.Created, Data: e.Data}, body)
}

func (r *Rail) believe(e *stripe.Event, body []byte) (Event, error) {
	if e.Data == nil {
		return Event{}, fmt.Errorf("%w: event %s has no data", ErrUnreadable, e.ID)
	}
	if err := r.ended(ForEvents, r.checkMode(inTestMode(body) || inTestMode(e.Data.Raw))); err != nil {
		return Event{ID: e.ID}, err
	}
	var u units
	event, err := r.translate(e, &u)
	if err == nil && u.err != nil {
		return Event{ID: e.ID}, u.err
	}
	return event, err
}

// inTestMode tells that an object has livemode false. Some objects, such as refunds, have none.
func inTestMode(object []byte) bool {
	var marked struct {
		Live *bool `json:"livemode"`
	}
	return json.Unmarshal(object, &marked) == nil && marked.Live != nil && !*marked.Live
}

func (r *Rail) translate(e *stripe.Event, u *units) (Event, error) {
	event := Event{ID: e.ID}
	var err error
	switch e.Type {
	case stripe.EventTypePaymentIntentSucceeded:
		var p stripe.PaymentIntent
		err = json.Unmarshal(e.Data.Raw, &p)
		event.Received = received(p.ID, p.Metadata[r.tag], p.AmountReceived, p.Currency, u)
	case stripe.EventTypeCheckoutSessionCompleted:
		var s stripe.CheckoutSession
		err = json.Unmarshal(e.Data.Raw, &s)
		event.Received = r.paidBy(&s, u)
	case stripe.EventTypeChargeRefunded:
		var c stripe.Charge
		err = json.Unmarshal(e.Data.Raw, &c)
		if event.Taken = taken(c.PaymentIntent, c.Currency); event.Taken != nil {
			event.Taken.Refunded, event.Taken.At = u.of(c.AmountRefunded, c.Currency), timeOf(e.Created)
		}
	case stripe.EventTypeRefundFailed, stripe.EventTypeRefundUpdated, stripe.EventTypeChargeRefundUpdated:
		var f stripe.Refund
		if err = json.Unmarshal(e.Data.Raw, &f); e.Type != stripe.EventTypeRefundFailed && !hasFailed(&f) {
			break
		}
		failed := failure(&f, e.Created, u)
		event.Received = received(failed.External(), string(failed.Own), f.Amount, f.Currency, u)
		if event.Taken = taken(f.PaymentIntent, f.Currency); event.Taken != nil {
			event.Taken.Failed = []payment.FailedRefund{failed}
		}
	case stripe.EventTypeChargeDisputeFundsWithdrawn, stripe.EventTypeChargeDisputeFundsReinstated:
		var d stripe.Dispute
		err = json.Unmarshal(e.Data.Raw, &d)
		if event.Taken = taken(d.PaymentIntent, d.Currency); event.Taken != nil {
			event.Taken.Dispute = withdrawal(&d, u)
			if e.Type == stripe.EventTypeChargeDisputeFundsReinstated {
				event.Taken.Dispute = reinstatement(&d, u)
			}
		}
	}
	if err != nil {
		return Event{}, fmt.Errorf("%w: event %s: %w", ErrUnreadable, e.ID, err)
	}
	return event, nil
}

// paidBy is nil unless a session of ours is paid.
func (r *Rail) paidBy(s *stripe.CheckoutSession, u *units) *payment.Receipt {
	if s.PaymentIntent == nil || s.PaymentStatus != stripe.CheckoutSessionPaymentStatusPaid {
		return nil
	}
	return received(s.PaymentIntent.ID, s.Metadata[r.tag], s.AmountTotal, s.Currency, u)
}

// received is nil for money that no checkout of ours has asked for: the account may
// sell other things, too.
func received(id, checkout string, amount int64, c stripe.Currency, u *units) *payment.Receipt {
	if idOf(checkout) == "" {
		return nil
	}
	return &payment.Receipt{External: id, Checkout: store.ID(checkout), Amount: u.of(amount, c), Currency: currency(c)}
}

// idOf is empty for metadata that cannot be an id of ours.
func idOf(text string) store.ID {
	if strings.ContainsRune(text, 0) {
		return ""
	}
	return store.ID(text)
}

func timeOf(seconds int64) store.Time { return store.Time(seconds * store.Second) }

func taken(p *stripe.PaymentIntent, c stripe.Currency) *payment.Taken {
	if p == nil {
		return nil
	}
	return &payment.Taken{Rail: payment.Stripe, External: p.ID, Currency: currency(c)}
}

func currency(c stripe.Currency) string { return strings.ToUpper(string(c)) }
