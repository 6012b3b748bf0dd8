package qpaynet

import (
	"errors"

	"coffer/fsm"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/service/stripe"
)

func (a *Area) cardRoutes() []api.Route {
	return []api.Route{
		api.Post("/deposit/webhook", a.cardEvent, api.Spec{
			Summary: "Signed events of Stripe", Auth: api.Public, Rate: wire.RateEvents, RawBody: true, NoDryRun: true,
			Reads: []api.Parameter{{Name: "Stripe-Signature", Doc: "Stripe's signature of the body. An event without it is refused."}},
			Description: "Stripe-Signature is checked over the bytes of the body, which may be 300 seconds old. What counts is credited or taken back once, whatever comes again. " +
				"Events of any API version count if Coffer can read their objects. A correctly signed event that it cannot read gets 400 " +
				"signature_verification_failed, and the node logs the cause as: an event of stripe is not booked. An event with a fraction of ISK or UGX books nothing. " +
				"With the event refund.updated or charge.refund.updated, a cancelled refund is noticed at once.",
			Codes: []string{codeNoSecret, codeUnsigned, codeSignature}, Unknown: api.AcceptUnknown,
		}),
	}
}

// Codes of events that are not believed.
const (
	codeNoSecret  = "stripe_or_webhook_secret_missing"
	codeUnsigned  = "missing_signature"
	codeSignature = "signature_verification_failed"
)

type eventResponse struct {
	Received      bool   `json:"received"`
	Credited      bool   `json:"credited"`
	Replay        bool   `json:"replay,omitzero"`
	Reason        string `json:"reason,omitzero" doc:"Why nothing was credited"`
	TransactionID string `json:"transactionId,omitzero"`
}

func (a *Area) cardEvent(c *api.Call, _ api.Empty) (eventResponse, error) {
	cards := a.cards()
	if cards == nil || !cards.Signed() {
		return eventResponse{}, &api.Problem{Kind: fsm.Unavailable, Code: codeNoSecret}
	}
	event, err := cards.Read([]byte(c.Body()), c.Header("Stripe-Signature"))
	switch {
	case errors.Is(err, stripe.ErrUnsigned):
		return eventResponse{}, &api.Problem{Kind: fsm.Invalid, Code: codeUnsigned, Cause: err}
	case errors.Is(err, stripe.ErrTestMode):
		return eventResponse{Received: true, Reason: reasonTestMode}, nil
	case errors.Is(err, stripe.ErrAmount):
		a.Logger.Error("an event of stripe is not booked", "event", event.ID, "err", err)
		return eventResponse{Received: true, Reason: stripe.Inexpressible}, nil
	case errors.Is(err, stripe.ErrUnreadable):
		// The contract has no other code for this, and a refusal makes Stripe send the event again.
		a.Logger.Error("an event of stripe is not booked", "err", err)
		return eventResponse{}, &api.Problem{Kind: fsm.Invalid, Code: codeSignature, Cause: err}
	case err != nil:
		return eventResponse{}, &api.Problem{Kind: fsm.Invalid, Code: codeSignature, Cause: err}
	}
	done, credited, err := stripe.Provider{Caller: c, Tenant: c.Actor().Tenant}.Record(a.Proposer, event)
	if err != nil {
		return eventResponse{}, err
	}
	if done.Reason != "" && done.Payment != "" {
		a.Logger.Warn("money at stripe waits for a person", "checkout", done.Payment, "event", event.ID, "reason", done.Reason)
	}
	return eventResponse{Received: true, Credited: credited, Replay: done.Repeated, Reason: done.Reason, TransactionID: done.Transaction}, nil
}

// reasonTestMode answers an event of Stripe's test mode outside the sandbox.
const reasonTestMode = "test_mode"
