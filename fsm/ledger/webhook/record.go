package webhook

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/store"
)

// Report is the input of Record. It says what came of one round of deliveries to a webhook.
type Report struct {
	Endpoint store.ID `cbor:"1,keyasint"`
	Passes   []Pass   `cbor:"2,keyasint"`
	Taken    int64    `cbor:"3,keyasint,omitempty"` // how many events the receiver took
	Failure  Failure  `cbor:"4,keyasint,omitempty"` // the last one of the round
	// JitterPermille lengthens the pause before the retries, as in outbox.Attempt.
	JitterPermille int64 `cbor:"5,keyasint,omitempty"`
	// WokenAt is that of the webhook when the round began. If it has changed since, the failures may be those of an old address, and are retried at once.
	WokenAt store.Time `cbor:"6,keyasint,omitempty"`
}

// Pass says that the events of a span have been tried. The span begins at the webhook's position, or where a retry begins.
type Pass struct {
	Span   Span   `cbor:"1,keyasint"`
	Failed []Span `cbor:"2,keyasint,omitempty"` // the parts that must be sent again, in order
}

// Record moves a webhook past the events that were tried, and keeps the failed ones for a retry. It ignores a pass
// that no longer fits, so a late or repeated report can repeat an event, but never lose one. Only nodes may call it.
var Record = fsm.Command[Report, fsm.Nothing]{Name: "webhook.record/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func record(ctx *fsm.Context, c Report) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	p, exists := progress.Get(ctx, c.Endpoint)
	if !exists || c.WokenAt < p.ResentAt {
		return fsm.Nothing{}, nil
	}
	var failed []Retry
	for _, pass := range c.Passes {
		tried, fits := p.advance(ctx, &pass)
		if !fits {
			continue
		}
		if c.Taken == 0 && c.Failure.Reason == "" {
			p.skipUnwanted(ctx, pass.Span)
		}
		for _, span := range pass.Failed {
			failed = append(failed, tried.failedAgain(ctx, span, c.JitterPermille))
		}
	}
	for _, retry := range failed {
		if c.WokenAt != p.WokenAt {
			retry.makeDue(ctx.Now)
		}
		p.addRetry(ctx, retry)
	}
	p.noteOutcome(ctx, &c)
	progress.Put(ctx, p)
	return fsm.Nothing{}, nil
}

// advance takes a span off the new events, or off the retry with which it begins. It returns that retry, or one without attempts.
func (p *Progress) advance(ctx *fsm.Context, pass *Pass) (tried Retry, fits bool) {
	span := pass.Span
	if span.After.At == p.Position.At {
		p.Position = span.Until
		return Retry{Endpoint: p.Endpoint}, true
	}
	tried, found := retries.Get(ctx, store.PairOf(p.Endpoint, span.After.At))
	if !found || span.Until.At > tried.Span.Until.At {
		return tried, false
	}
	p.removeRetry(ctx, tried)
	if len(pass.Failed) == 0 || pass.Failed[0] != span {
		tried.Recoveries = 0
	}
	if span.Until.At < tried.Span.Until.At {
		rest := tried
		rest.Span.After = span.Until
		retries.Put(ctx, rest)
		p.Retries++
	}
	return tried, true
}

// skipUnwanted lets a retry grow over a span in which nothing was to be sent. So a filter does not cut an outage into many rows.
func (p *Progress) skipUnwanted(ctx *fsm.Context, span Span) {
	before, found := p.retryBefore(ctx, span.After)
	if found && before.Span.Until.At == span.After.At {
		before.Span.Until = span.Until
		retries.Put(ctx, before)
	}
}

// failedAgain returns the retry for a part of r that has just failed. The last pause of the setting repeats without end,
// but at most once a second.
func (r *Retry) failedAgain(ctx *fsm.Context, span Span, jitterPermille int64) Retry {
	pause := int64(store.Day)
	if pauses := settings.WebhookPauses.Of(ctx); len(pauses) > 0 {
		pause = pauses[min(r.Attempts, int64(len(pauses)-1))]
		if r.Attempts >= int64(len(pauses)) {
			pause = max(pause, store.Second)
		}
	}
	return Retry{
		Endpoint: r.Endpoint, Span: span, Attempts: r.Attempts + 1, NextAt: ctx.Now.Add(outbox.Jittered(pause, jitterPermille)),
		FirstFailedAt: cmp.Or(r.FirstFailedAt, ctx.Now), LastFailedAt: ctx.Now, Recoveries: r.Recoveries,
	}
}

// noteOutcome keeps the last success and the last failure. The first success after an outage wakes the events that failed in it.
func (p *Progress) noteOutcome(ctx *fsm.Context, c *Report) {
	if c.Taken > 0 && p.FailedAt > p.TakenAt {
		missed := collect(byFailure.Scan(ctx, p.Endpoint, store.CursorBefore(p.TakenAt)))
		for i := range missed {
			missed[i].Recoveries++
		}
		if len(missed) > 0 {
			p.wake(ctx, missed)
		}
	}
	if c.Taken > 0 {
		p.TakenAt = ctx.Now
	}
	if c.Failure.Reason != "" {
		p.Failure = c.Failure
		p.FailedAt = ctx.Now
	}
}
