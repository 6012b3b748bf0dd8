package client

import (
	"context"
	"encoding/json"
	"net/http"
	"runtime"
	"slices"
	"strconv"
	"sync"
)

const (
	// maxInFlight is how many requests with transactions may be in flight at once. Each of them takes a
	// slot. While all slots are taken, new transactions gather for the next batch.
	maxInFlight = 3
	// maxRows and maxBytes keep a batch far below the API's limits for one request.
	maxRows  = 500
	maxBytes = 256 << 10
)

// queue holds the transactions that wait while all slots are taken.
type queue struct {
	mu       sync.Mutex
	inFlight int
	waiting  []*row
}

// row is a transaction that waits for its result.
type row struct {
	*request
	done   chan result // buffered, so that the sender never blocks
	flight *flight     // nil while it waits in the queue
}

// flight is a batch on its way. It ends when none of its callers waits any more, so a node that hangs keeps no slot for long.
type flight struct {
	rows    []*row
	waiting int // callers; the queue's mutex guards it
	ctx     context.Context
	cancel  context.CancelFunc
}

// result is the outcome of a row. If it has neither a transaction nor a failure, the caller of Post
// sends the row again in a request of its own.
type result struct {
	booked       *Transaction
	failure      *Error
	maybeApplied bool
}

// Post books a transaction. If the client is idle, it sends the transaction at once. Otherwise it
// sends the transaction in one batch with those of other callers. The result is the same either way.
func (c *Client) Post(ctx context.Context, t NewTransaction, options ...Option) (Transaction, error) {
	if t.IdempotencyKey != "" {
		options = append(slices.Clip(options), WithKey(t.IdempotencyKey))
		t.IdempotencyKey = ""
	}
	var booked Transaction
	r, err := c.newRequest(http.MethodPost, "/transactions", t, &booked, options)
	if err != nil {
		return Transaction{}, err
	}
	err = c.conclude(r, c.post(ctx, r, &booked))
	return booked, err
}

func (c *Client) post(ctx context.Context, r *request, booked *Transaction) *Error {
	if r.dryRun || r.wasInDoubt || len(r.body) > maxBytes/2 || ctx.Err() != nil {
		return c.send(ctx, r)
	}
	queued := c.queue.join(r)
	if queued == nil {
		defer c.passSlot()
		return c.send(ctx, r)
	}
	ctx, cancel := context.WithTimeout(ctx, c.retryTimeout)
	defer cancel()
	select {
	case done := <-queued.done:
		r.maybeApplied = done.maybeApplied
		if done.booked != nil {
			*booked = *done.booked
			return nil
		}
		if done.failure != nil {
			return done.failure
		}
		return c.send(ctx, r)
	case <-ctx.Done():
		r.maybeApplied = !c.queue.leave(queued)
		return &Error{Code: CodeUnavailable, Detail: "no node has answered", cause: ctx.Err()}
	}
}

// join takes a free slot and returns nil. If no slot is free, it adds r to the queue and returns its row.
func (q *queue) join(r *request) *row {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.inFlight < maxInFlight {
		q.inFlight++
		return nil
	}
	queued := &row{request: r, done: make(chan result, 1)}
	q.waiting = append(q.waiting, queued)
	return queued
}

// leave removes a row from the queue. It reports whether the row was still waiting, in which case it will never be sent.
func (q *queue) leave(queued *row) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if queued.flight == nil {
		q.waiting = slices.DeleteFunc(q.waiting, func(other *row) bool { return other == queued })
		return true
	}
	queued.flight.waiting--
	if queued.flight.waiting == 0 {
		queued.flight.cancel()
	}
	return false
}

// next removes the rows of the next batch from the queue. If no row waits, it frees the caller's slot and returns nil.
func (q *queue) next() *flight {
	q.mu.Lock()
	defer q.mu.Unlock()
	count := 0
	for size := 0; count < min(len(q.waiting), maxRows) && size < maxBytes; count++ {
		size += len(q.waiting[count].body)
	}
	if count == 0 {
		q.inFlight--
		return nil
	}
	f := &flight{rows: slices.Clone(q.waiting[:count]), waiting: count}
	f.ctx, f.cancel = context.WithCancel(context.Background())
	for _, r := range f.rows {
		r.flight = f
	}
	q.waiting = slices.Delete(q.waiting, 0, count)
	return f
}

// passSlot hands the caller's slot to a goroutine that sends the waiting rows in batches, until the
// queue is empty. If no row waits, it frees the slot.
func (c *Client) passSlot() {
	f := c.queue.next()
	if f == nil {
		return
	}
	go func() {
		for ; f != nil; f = c.queue.next() {
			c.sendBatch(f.ctx, f.rows)
			f.cancel()
			runtime.Gosched() // The callers that just got their results may have another transaction ready.
		}
	}()
}

// sendBatch sends the rows in one request, and gives each row its result. Each row keeps its own
// idempotency key, which Coffer also recognizes in a single request. So if the whole batch is refused,
// for example because one row is malformed, each caller can safely send its row alone.
func (c *Client) sendBatch(ctx context.Context, rows []*row) {
	var results batchResults
	batch, _ := c.newRequest(http.MethodPost, "/transactions/batch", nil, &results, nil) // Without a body it cannot fail.
	batch.body = append(batch.body, `{"results":"full","transactions":[`...)
	for _, r := range rows {
		batch.body = strconv.AppendQuote(append(batch.body, `{"idempotencyKey":`...), r.key) // Go quotes visible ASCII as JSON does.
		batch.body = append(append(append(batch.body, ','), r.body[1:]...), ',')
	}
	batch.body = append(batch.body[:len(batch.body)-1], "]}"...)
	failure := c.send(ctx, batch)
	for i, r := range rows {
		switch {
		case failure != nil && failure.retryable && !failure.isOfNode:
			r.done <- result{failure: failure, maybeApplied: batch.maybeApplied}
		case len(results) != len(rows):
			r.done <- result{maybeApplied: batch.maybeApplied || failure == nil}
		case batch.maybeApplied && results[i].failure != nil: // Coffer remembers only the refusal of a single request.
			r.done <- result{maybeApplied: true}
		default:
			r.done <- results[i]
		}
	}
}

// batchResults are the results of the rows of a batch.
type batchResults []result

// decode reads the response to a batch. Decoding is most of the client's work, so it decodes
// a response a second time only if that has refusals.
func (b *batchResults) decode(answer []byte) error {
	var all struct {
		Results []struct {
			Transaction
			Status int `json:"status"`
		} `json:"results"`
	}
	var raw struct {
		Results []json.RawMessage `json:"results"`
	}
	if err := json.Unmarshal(answer, &all); err != nil {
		return err
	}
	results := make([]result, len(all.Results))
	for i := range all.Results {
		one := &all.Results[i]
		if one.Status < http.StatusMultipleChoices {
			results[i].booked = &one.Transaction
			continue
		}
		if raw.Results == nil {
			if err := json.Unmarshal(answer, &raw); err != nil {
				return err
			}
		}
		results[i].failure = refusalOf(one.Status, raw.Results[i], true)
	}
	*b = results
	return nil
}
