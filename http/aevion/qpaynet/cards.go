package qpaynet

import (
	"errors"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/rail/stripe"
)

func (a *Area) cardRoutes() []api.Route {
	return []api.Route{
		api.Post("/deposit/webhook", a.cardEvent, api.Spec{
			Summary: "Signed events of Stripe", Auth: api.Public, Rate: wire.RateEvents, RawBody: true, NoDryRun: true,
			Description: "Stripe-Signature is checked over the bytes of the body, which may be 300 seconds old. What counts is credited or taken back once, whatever comes again.",
			Codes:       []string{codeNoSecret, codeUnsigned, codeSignature},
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
	case err != nil:
		return eventResponse{}, &api.Problem{Kind: fsm.Invalid, Code: codeSignature, Cause: err}
	}
	out, done, err := a.record(provider{c, c.Actor().Tenant}, &event)
	if err != nil {
		return eventResponse{}, err
	}
	if done.Reason != "" && done.Payment != "" {
		a.Logger.Warn("money at stripe waits for a person", "checkout", done.Payment, "event", event.ID, "reason", done.Reason)
	}
	out.Received, out.Replay, out.Reason, out.TransactionID = true, done.Repeated, done.Reason, done.Transaction
	return out, nil
}

// record takes what an event says to the log.
func (a *Area) record(from provider, event *stripe.Event) (out eventResponse, done payment.Credit, err error) {
	switch {
	case event.Received != nil:
		var credits payment.Credits
		credits, err = payment.CreditReceipts.Submit(from, a.Proposer, payment.Receipts{
			Tenant: from.tenant, Rail: payment.Stripe, Rows: []payment.Receipt{*event.Received},
		})
		if err == nil {
			done = credits.Rows[0]
		}
		out.Credited = done.Transaction != "" && !done.Repeated
	case event.Taken != nil:
		event.Taken.Tenant = from.tenant
		done, err = payment.TakeBack.Submit(from, a.Proposer, *event.Taken)
		out.Credited = done.Transaction != "" && event.Taken.Dispute.Reinstated
	default:
		done.Reason = payment.NoCheckout
	}
	return out, done, err
}

// provider submits what a rail has stated, which the door has checked.
type provider struct {
	fsm.Caller
	tenant string
}

// Origin says that Stripe is who acts.
func (p provider) Origin() fsm.Origin {
	o := p.Caller.Origin()
	o.Actor = fsm.Actor{Kind: fsm.Service, ID: payment.Stripe, Tenant: p.tenant}
	return o
}
