package webhook

import (
	"coffer/fsm"
	"coffer/fsm/outbox"
)

// Resending is the input of Resend.
type Resending struct {
	Number uint64 `cbor:"1,keyasint"`           // of the endpoint
	Span   *Span  `cbor:"2,keyasint,omitempty"` // it may begin before the webhook was added, and end at book.End
}

// Resend sends the events of a span to a webhook of the acting key's ledger again. New events do not wait for them.
// Without a span it makes all retries due.
var Resend = fsm.Command[Resending, fsm.Nothing]{Name: "webhook.resend/1", Since: Since, Rejects: fsm.Rejections{outbox.ErrNoSubscription}}

func resend(ctx *fsm.Context, c Resending) (fsm.Nothing, error) {
	s, found := outbox.FindEndpoint(ctx, ctx.Actor.Tenant, c.Number)
	if !found || ctx.Actor.Kind != fsm.Key {
		return fsm.Nothing{}, outbox.ErrNoSubscription
	}
	p, found := progress.Get(ctx, s.ID)
	if !found {
		return fsm.Nothing{}, outbox.ErrNoSubscription
	}
	if c.Span == nil {
		p.wake(ctx, p.allRetries(ctx))
	} else {
		p.resendSpan(ctx, *c.Span)
	}
	progress.Put(ctx, p)
	return fsm.Nothing{}, nil
}

// resendSpan leaves out what lies after the position, because that is still to be sent.
func (p *Progress) resendSpan(ctx *fsm.Context, span Span) {
	p.WokenAt = ctx.Now
	if span.Until.At > p.Position.At {
		span.Until = p.Position
		p.ResentAt = ctx.Now
	}
	if span.After.At >= span.Until.At {
		return
	}
	wanted := Retry{Endpoint: p.Endpoint, Span: span, NextAt: ctx.Now}
	for _, retry := range p.allRetries(ctx) {
		overlaps := retry.Span.After.At < span.Until.At && span.After.At < retry.Span.Until.At
		if overlaps {
			p.ResentAt = ctx.Now
			wanted = joined(wanted, retry)
			p.removeRetry(ctx, retry)
		}
	}
	p.addRetry(ctx, wanted)
}
