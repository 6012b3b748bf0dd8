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
	lanes = 2
	// A batch stays far below the limits of a request.
	mostRows  = 500
	mostBytes = 256 << 10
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

// result is the answer to a row. Without answer and failure, its caller sends it alone.
type result struct {
	answer  []byte
	failure *Error
	doubt   bool
}

// Post books a transaction. It leaves at once if the client is idle. Otherwise it leaves in one batch
// with those of other callers, and fares as it would have alone.
func (c *Client) Post(ctx context.Context, t NewTransaction, options ...Option) (Transaction, error) {
	var booked Transaction
	r, err := newRequest(http.MethodPost, "/transactions", t, options)
	if err != nil {
		return booked, err
	}
	var answer []byte
	var failure *Error
	if r.dryRun || len(r.body) > mostBytes/2 {
		answer, failure = c.send(ctx, r)
	} else {
		answer, failure = c.sendInTurn(ctx, r)
	}
	if failure != nil {
		return booked, r.judge(failure)
	}
	err = r.decode(answer, &booked)
	return booked, err
}

func (c *Client) sendInTurn(ctx context.Context, r *request) ([]byte, *Error) {
	waits := c.queue.join(r)
	if waits == nil {
		defer c.passLane()
		return c.send(ctx, r)
	}
	ctx, cancel := context.WithTimeout(ctx, c.patience)
	defer cancel()
	select {
	case done := <-waits.done:
		r.doubt = done.doubt
		if done.answer == nil && done.failure == nil {
			return c.send(ctx, r)
		}
		return done.answer, done.failure
	case <-ctx.Done():
		r.doubt = !c.queue.leave(waits)
		return nil, &Error{Code: CodeUnavailable, Detail: "no node has answered", cause: ctx.Err()}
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
	for size := 0; count < min(len(q.waiting), mostRows) && size < mostBytes; count++ {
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
	var answered struct {
		Results []json.RawMessage `json:"results"`
	}
	if failure == nil && (json.Unmarshal(answer, &answered) != nil || len(answered.Results) != len(rows)) {
		batch.doubt = true
		answered.Results = nil
	}
	for i, r := range rows {
		switch {
		case failure != nil && failure.passing:
			r.done <- result{failure: failure, doubt: batch.doubt}
		case answered.Results == nil:
			r.done <- result{doubt: batch.doubt}
		default:
			r.done <- resultOf(answered.Results[i])
		}
	}
}

func resultOf(answer json.RawMessage) result {
	var head struct {
		Status int `json:"status"`
	}
	if json.Unmarshal(answer, &head) != nil {
		return result{doubt: true}
	}
	if head.Status >= http.StatusMultipleChoices {
		return result{failure: problemOf(head.Status, answer)}
	}
	return result{answer: answer}
}
