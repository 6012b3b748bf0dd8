package webhook

import (
	"fmt"
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// MaxRetries is how many rows one webhook gets. After that a failure joins the retry before it,
// so the events between the two are sent again although they have arrived.
const MaxRetries = 10_000

// Span is the events between two positions.
type Span struct {
	After book.Position `cbor:"1,keyasint"`
	Until book.Position `cbor:"2,keyasint"`
}

// Retry is a span whose events have to be sent again.
type Retry struct {
	Endpoint store.ID   `cbor:"1,keyasint"`
	Span     Span       `cbor:"2,keyasint"`
	Attempts int64      `cbor:"3,keyasint,omitempty"` // which selects the next pause
	NextAt   store.Time `cbor:"4,keyasint"`
	// These are the times of its first and its last failure. They are zero if the span only waits because of Resend.
	FirstFailedAt store.Time `cbor:"5,keyasint,omitempty"`
	LastFailedAt  store.Time `cbor:"6,keyasint,omitempty"`
	// Recoveries counts how often the end of an outage has woken the span since a part of it last arrived.
	Recoveries int64 `cbor:"7,keyasint,omitempty"`
}

// maxRecoveries keeps an event that the receiver refuses from being retried after every other event that it takes.
const maxRecoveries = 3

type retryKey = store.Pair[store.ID, store.Time]

func (r *Retry) key() retryKey { return store.PairOf(r.Endpoint, r.Span.After.At) }

var (
	retries = store.NewTable("webhook.retries", (*Retry).key).Since(Since)
	byDue   = store.AddIndex(retries, "due", func(r *Retry) (retryKey, bool) { return store.PairOf(r.Endpoint, r.NextAt), true })

	byFailure = store.AddIndex(retries, "failed", func(r *Retry) (retryKey, bool) {
		return store.PairOf(r.Endpoint, r.LastFailedAt), r.LastFailedAt != 0 && r.Recoveries < maxRecoveries
	})
)

// Due iterates over the retries of a webhook, the next due first.
func (p *Progress) Due(r store.Reader) iter.Seq2[store.Cursor, Retry] {
	return byDue.Scan(r, p.Endpoint, nil)
}

// NextRetryAt returns when the next retry is due, or zero without one.
func (p *Progress) NextRetryAt(r store.Reader) store.Time {
	for key := range byDue.Keys(r, p.Endpoint, nil) {
		return key.Second
	}
	return 0
}

func (p *Progress) allRetries(r store.Reader) []Retry {
	return collect(retries.Scan(r, p.Endpoint, nil))
}

func collect(rows iter.Seq2[store.Cursor, Retry]) (all []Retry) {
	for _, retry := range rows {
		all = append(all, retry)
	}
	return all
}

// retryBefore returns the last retry that begins before a position.
func (p *Progress) retryBefore(r store.Reader, at book.Position) (Retry, bool) {
	for _, retry := range retries.ScanIn(store.Descending, r, p.Endpoint, store.CursorBefore(at.At)) {
		return retry, true
	}
	return Retry{}, false
}

// addRetry stores a span that overlaps no other. It joins the retry before it if no event lies between them.
func (p *Progress) addRetry(ctx *fsm.Context, retry Retry) {
	before, found := p.retryBefore(ctx, retry.Span.After)
	touches := before.Span.Until.At == retry.Span.After.At
	if found && (touches || p.Retries >= MaxRetries) {
		retries.Put(ctx, joined(before, retry))
		return
	}
	retries.Put(ctx, retry)
	p.Retries++
}

func (p *Progress) removeRetry(ctx *fsm.Context, retry Retry) {
	retries.Delete(ctx, retry.key())
	p.Retries--
}

// joined returns a retry that covers two others, and sends none of their events later than they would.
func joined(a, b Retry) Retry {
	if b.Span.After.At < a.Span.After.At {
		a.Span.After = b.Span.After
	}
	if b.Span.Until.At > a.Span.Until.At {
		a.Span.Until = b.Span.Until
	}
	if a.FirstFailedAt == 0 || b.FirstFailedAt != 0 && b.FirstFailedAt < a.FirstFailedAt {
		a.FirstFailedAt = b.FirstFailedAt
	}
	a.LastFailedAt = max(a.LastFailedAt, b.LastFailedAt)
	a.Recoveries = min(a.Recoveries, b.Recoveries)
	a.Attempts = min(a.Attempts, b.Attempts)
	a.NextAt = min(a.NextAt, b.NextAt)
	return a
}

// makeDue grants an extra attempt, which does not lengthen the next pause.
func (r *Retry) makeDue(now store.Time) {
	r.NextAt = now
	r.Attempts = max(0, r.Attempts-1)
}

// wake makes retries due now.
func (p *Progress) wake(ctx *fsm.Context, waiting []Retry) {
	p.WokenAt = ctx.Now
	for _, retry := range waiting {
		if retry.NextAt > ctx.Now {
			retry.makeDue(ctx.Now)
		}
		retries.Put(ctx, retry)
	}
}

func checkRetries(v *store.View) error {
	for _, retry := range retries.Scan(v, store.All{}, nil) {
		if !progress.Has(v, retry.Endpoint) {
			return fmt.Errorf("%s has a retry, but is no webhook", retry.Endpoint)
		}
	}
	for _, p := range All(v) {
		all := p.allRetries(v)
		if int64(len(all)) != p.Retries {
			return fmt.Errorf("%s has %d retries, and %d are counted", p.Endpoint, len(all), p.Retries)
		}
		var end store.Time
		for _, retry := range all {
			span := retry.Span
			if span.After.At < end || span.Until.At <= span.After.At || span.Until.At > p.Position.At {
				return fmt.Errorf("the retry %+v of %s is empty, overlaps another or passes the position", span, p.Endpoint)
			}
			end = span.Until.At
		}
	}
	return nil
}
