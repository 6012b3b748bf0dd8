package stripe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/stripe/stripe-go/v85"

	"coffer/fsm/payment"
)

// refundTag is the metadata that names a refund ordered here.
const refundTag = "coffer_refund_id"

// Refund gives money of a card payment back, once, however often it is asked. What
// Stripe will never do is an answer; an error means that nobody knows yet.
func (r *Rail) Refund(ctx context.Context, refund, of *payment.Payment) (payment.Answer, error) {
	done, err := r.findRefund(ctx, refund, of)
	if err == nil && done == nil {
		done, err = r.newRefund(ctx, refund, of)
	}
	err = r.ended(ForRefunds, err)
	answer := payment.Answer{Refund: refund.ID}
	var refusal *stripe.Error
	switch {
	case errors.Is(err, ErrAmount):
		answer.Refused = Inexpressible
	case errors.As(err, &refusal) && final(refusal.HTTPStatusCode):
		answer.Refused = cmp.Or(string(refusal.Code), string(refusal.Type))
	case err != nil:
		return payment.Answer{}, fmt.Errorf("refund at stripe: %w", err)
	case hasFailed(done):
		answer.Refused = string(done.Status)
	default:
		answer.External = done.ID
	}
	return answer, nil
}

// findRefund looks for one that an earlier call has made. Stripe forgets keys of calls
// after a day, and an outage may last longer.
func (r *Rail) findRefund(ctx context.Context, refund, of *payment.Payment) (*stripe.Refund, error) {
	refunds, err := r.refundsOf(ctx, of.External, "")
	if err != nil {
		return nil, err
	}
	for _, known := range refunds {
		if known.Metadata[refundTag] == string(refund.ID) {
			return known, nil
		}
	}
	return nil, nil
}

// refundsOf reads all pages of a payment's refunds, the newest first. Expand may name a member that Stripe is to show in full.
func (r *Rail) refundsOf(ctx context.Context, intent, expand string) (all []*stripe.Refund, err error) {
	after := ""
	for {
		query := pageAfter(after)
		query.Set("payment_intent", intent)
		if expand != "" {
			query.Set("expand[]", expand)
		}
		var list stripe.RefundList
		if err := r.get(ctx, "/v1/refunds", query, &list); err != nil {
			return nil, err
		}
		if err := checkPage(list.Data); err != nil {
			return nil, err
		}
		all = append(all, list.Data...)
		if !list.HasMore {
			return all, nil
		}
		if len(list.Data) == 0 || list.Data[len(list.Data)-1].ID == after {
			return nil, errors.New("the list of refunds has more, but its next page brings none")
		}
		after = list.Data[len(list.Data)-1].ID
	}
}

func (r *Rail) newRefund(ctx context.Context, refund, of *payment.Payment) (*stripe.Refund, error) {
	amount, err := toStripe(refund.Amount, of.Currency)
	if err != nil {
		return nil, err
	}
	params := &stripe.RefundCreateParams{
		PaymentIntent: stripe.String(of.External), Amount: stripe.Int64(amount),
		Metadata: map[string]string{refundTag: string(refund.ID)},
	}
	params.Context = ctx
	params.SetIdempotencyKey(string(refund.ID))
	var made stripe.Refund
	return &made, r.api.Call(http.MethodPost, "/v1/refunds", r.key, params, &made)
}

func hasFailed(f *stripe.Refund) bool {
	return f.Status == stripe.RefundStatusFailed || f.Status == stripe.RefundStatusCanceled
}

// failure translates a refund that has failed at a time in Stripe's seconds, or zero.
func failure(f *stripe.Refund, at int64, u *units) payment.FailedRefund {
	return payment.FailedRefund{
		ID: f.ID, Own: idOf(f.Metadata[refundTag]), Amount: u.of(f.Amount, f.Currency), Reason: cmp.Or(string(f.FailureReason), string(f.Status)),
		MadeAt: timeOf(f.Created), FailedAt: timeOf(at),
	}
}

// locked tells that the key of the account does not hold: the operator will mend it.
func locked(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}
