package client

import (
	"net/http"
	"sync"
)

// maxDoubts is how many keys of unknown outcomes a client remembers at least.
const maxDoubts = 10_000

// doubts are the idempotency keys of the calls that have ended with CodeOutcomeUnknown. The older
// half is dropped when the newer one is full.
type doubts struct {
	mu           sync.Mutex
	newer, older map[string]bool
}

func (d *doubts) has(key string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.newer[key] || d.older[key]
}

func (d *doubts) add(key string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.newer == nil || len(d.newer) == maxDoubts {
		d.older = d.newer
		d.newer = map[string]bool{}
	}
	d.newer[key] = true
}

func (d *doubts) remove(key string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.newer, key)
	delete(d.older, key)
}

// conclude turns the failure of a call's last attempt, which is nil after a success, into the error for the caller. If
// this call or an earlier one with its key may have taken effect, only a final refusal keeps its code.
func (c *Client) conclude(r *request, last *Error) error {
	isAnswered := last == nil || last.Final
	if isAnswered && r.wasInDoubt {
		c.doubts.remove(r.key)
	}
	if last == nil {
		return nil
	}
	e := *last
	e.Key = r.key
	if r.isWrite() && r.isInDoubt() && !isAnswered {
		e.Code = CodeOutcomeUnknown
		c.doubts.add(r.key)
	}
	return &e
}

// isFinal reports whether a refusal by the ledger shows that no attempt with its key has succeeded. A malformed call is
// refused every time. Any other refusal must come from the log, which looks at the key first. The checks of the API
// key and of its rate come before that.
func isFinal(status int, isFromLog bool) bool {
	switch status {
	case http.StatusBadRequest:
		return true
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusTooManyRequests:
		return false
	}
	return isFromLog && status < http.StatusInternalServerError
}
