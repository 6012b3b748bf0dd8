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
	// lanes is how many requests with transactions are under way at once. While one is being answered, the next is gathered.
	lanes = 3
	// A batch stays far below the limits of a request.
	maxRows  = 500
	maxBytes = 256 << 10
)

// queue holds the transactions that wait while all lanes are busy.
type queue struct {
	mu      sync.Mutex
	busy    int
	waiting []*row
}

// row is a transaction that waits for its result.
type row struct {
	*request
	done chan result // with room for one
}

// result is the answer to a row. With neither transaction nor failure, its caller sends it alone.
type result struct {
	booked  *Transaction
	failure *Error
	doubt   bool
}

// Post books a transaction. It leaves at once if the client is idle. Otherwise it leaves in one batch
// with those of other callers, and fares as it would have alone.
func (c *Client) Post(ctx context.Context, t NewTransaction, options ...Option) (Transaction, error) {
	r, err := newRequest(http.MethodPost, "/transactions", t, options)
	if err != nil {
		return Transaction{}, err
	}
	if r.dryRun || len(r.body) > maxBytes/2 {
		return c.postAlone(ctx, r)
	}
	waits := c.queue.join(r)
	if waits == nil {
		defer c.passLane()
		return c.postAlone(ctx, r)
	}
	return c.await(ctx, waits)
}

func (c *Client) postAlone(ctx context.Context, r *request) (booked Transaction, err error) {
	answer, failure := c.send(ctx, r)
	if failure != nil {
		return booked, r.judge(failure)
	}
	err = r.decode(answer, &booked)
	return booked, err
}

func (c *Client) await(ctx context.Context, r *row) (Transaction, error) {
	ctx, cancel := context.WithTimeout(ctx, c.patience)
	defer cancel()
	select {
	case done := <-r.done:
		r.doubt = done.doubt
		if done.booked != nil {
			return *done.booked, nil
		}
		if done.failure != nil {
			return Transaction{}, r.judge(done.failure)
		}
		return c.postAlone(ctx, r.request)
	case <-ctx.Done():
		r.doubt = !c.queue.leave(r)
		return Transaction{}, r.judge(&Error{Code: CodeUnavailable, Detail: "no node has answered", cause: ctx.Err()})
	}
}

// join takes a free lane and returns nil, or else returns the caller's place in the queue.
func (q *queue) join(r *request) *row {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.busy < lanes {
		q.busy++
		return nil
	}
	waits := &row{request: r, done: make(chan result, 1)}
	q.waiting = append(q.waiting, waits)
	return waits
}

// leave tells that a row was still waiting, and will never be sent.
func (q *queue) leave(waits *row) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	before := len(q.waiting)
	q.waiting = slices.DeleteFunc(q.waiting, func(other *row) bool { return other == waits })
	return len(q.waiting) < before
}

// next returns the rows of the next batch, or frees the caller's lane.
func (q *queue) next() []*row {
	q.mu.Lock()
	defer q.mu.Unlock()
	count := 0
	for size := 0; count < min(len(q.waiting), maxRows) && size < maxBytes; count++ {
		size += len(q.waiting[count].body)
	}
	if count == 0 {
		q.busy--
	}
	rows := slices.Clone(q.waiting[:count])
	q.waiting = slices.Delete(q.waiting, 0, count)
	return rows
}

// passLane hands a caller's lane to those who have come meanwhile. The goroutine ends when nobody waits.
func (c *Client) passLane() {
	rows := c.queue.next()
	if len(rows) == 0 {
		return
	}
	go func() {
		for ; len(rows) > 0; rows = c.queue.next() {
			c.sendBatch(rows)
			runtime.Gosched() // Those who were just answered may have the next transaction ready.
		}
	}()
}

// sendBatch gives each row its result. A row keeps its key, which Coffer knows again in a single request.
// So when the whole batch is refused, as for one malformed row, each caller can safely ask alone.
func (c *Client) sendBatch(rows []*row) {
	batch, _ := newRequest(http.MethodPost, "/transactions/batch", nil, nil) // Without a body it cannot fail.
	batch.body = append(batch.body, `{"results":"full","transactions":[`...)
	for _, r := range rows {
		batch.body = strconv.AppendQuote(append(batch.body, `{"idempotencyKey":`...), r.key) // For visible ASCII this is JSON.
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
		case failure != nil && failure.passing:
			r.done <- result{failure: failure, doubt: batch.doubt}
		case len(results) != len(rows):
			r.done <- result{doubt: batch.doubt || failure == nil}
		default:
			r.done <- results[i]
		}
	}
}

// resultsOf returns nothing for an answer that cannot be read. Decoding is most of a caller's cost, so
// an answer is read a second time only if it has refusals.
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
