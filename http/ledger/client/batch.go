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
	done chan result // buffered, so that the sender never blocks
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
	r, err := newRequest(http.MethodPost, "/transactions", t, options)
	if err != nil {
		return Transaction{}, err
	}
	if r.dryRun || len(r.body) > maxBytes/2 {
		return c.postAlone(ctx, r)
	}
	queued := c.queue.join(r)
	if queued == nil {
		defer c.passSlot()
		return c.postAlone(ctx, r)
	}
	return c.await(ctx, queued)
}

func (c *Client) postAlone(ctx context.Context, r *request) (booked Transaction, err error) {
	answer, failure := c.send(ctx, r)
	if failure != nil {
		return booked, r.finalError(failure)
	}
	err = r.decode(answer, &booked)
	return booked, err
}

func (c *Client) await(ctx context.Context, r *row) (Transaction, error) {
	ctx, cancel := context.WithTimeout(ctx, c.retryTimeout)
	defer cancel()
	select {
	case done := <-r.done:
		r.maybeApplied = done.maybeApplied
		if done.booked != nil {
			return *done.booked, nil
		}
		if done.failure != nil {
			return Transaction{}, r.finalError(done.failure)
		}
		return c.postAlone(ctx, r.request)
	case <-ctx.Done():
		r.maybeApplied = !c.queue.leave(r)
		return Transaction{}, r.finalError(&Error{Code: CodeUnavailable, Detail: "no node has answered", cause: ctx.Err()})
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
	before := len(q.waiting)
	q.waiting = slices.DeleteFunc(q.waiting, func(other *row) bool { return other == queued })
	return len(q.waiting) < before
}

// next removes the rows of the next batch from the queue and returns them. If no row waits, it frees the caller's slot.
func (q *queue) next() []*row {
	q.mu.Lock()
	defer q.mu.Unlock()
	count := 0
	for size := 0; count < min(len(q.waiting), maxRows) && size < maxBytes; count++ {
		size += len(q.waiting[count].body)
	}
	if count == 0 {
		q.inFlight--
	}
	rows := slices.Clone(q.waiting[:count])
	q.waiting = slices.Delete(q.waiting, 0, count)
	return rows
}

// passSlot hands the caller's slot to a goroutine that sends the waiting rows in batches, until the
// queue is empty. If no row waits, it frees the slot.
func (c *Client) passSlot() {
	rows := c.queue.next()
	if len(rows) == 0 {
		return
	}
	go func() {
		for ; len(rows) > 0; rows = c.queue.next() {
			c.sendBatch(rows)
			runtime.Gosched() // The callers that just got their results may have another transaction ready.
		}
	}()
}

// sendBatch sends the rows in one request, and gives each row its result. Each row keeps its own
// idempotency key, which Coffer also recognizes in a single request. So if the whole batch is refused,
// for example because one row is malformed, each caller can safely send its row alone.
func (c *Client) sendBatch(rows []*row) {
	batch, _ := newRequest(http.MethodPost, "/transactions/batch", nil, nil) // Without a body it cannot fail.
	batch.body = append(batch.body, `{"results":"full","transactions":[`...)
	for _, r := range rows {
		batch.body = strconv.AppendQuote(append(batch.body, `{"idempotencyKey":`...), r.key) // Go quotes visible ASCII as JSON does.
		batch.body = append(append(append(batch.body, ','), r.body[1:]...), ',')
	}
	batch.body = append(batch.body[:len(batch.body)-1], "]}"...)
	answer, failure := c.send(context.Background(), batch)
	var results []result
	if failure == nil {
		results = resultsOf(answer)
	}
	for i, r := range rows {
		switch {
		case failure != nil && failure.retryable:
			r.done <- result{failure: failure, maybeApplied: batch.maybeApplied}
		case len(results) != len(rows):
			r.done <- result{maybeApplied: batch.maybeApplied || failure == nil}
		default:
			r.done <- results[i]
		}
	}
}

// resultsOf decodes the response to a batch, and returns nil if it cannot. Decoding is most of the
// client's work, so resultsOf decodes a response a second time only if it has refusals.
func resultsOf(answer []byte) []result {
	var all struct {
		Results []struct {
			Transaction
			Status int `json:"status"`
		} `json:"results"`
	}
	var raw struct {
		Results []json.RawMessage `json:"results"`
	}
	if json.Unmarshal(answer, &all) != nil {
		return nil
	}
	results := make([]result, len(all.Results))
	for i := range all.Results {
		one := &all.Results[i]
		if one.Status < http.StatusMultipleChoices {
			results[i].booked = &one.Transaction
			continue
		}
		if raw.Results == nil && json.Unmarshal(answer, &raw) != nil {
			return nil
		}
		results[i].failure = problemOf(one.Status, raw.Results[i])
	}
	return results
}
