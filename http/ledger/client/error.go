package client

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"
)

// The codes with which a call gives up. All others are the API's, such as insufficient_funds.
const (
	// CodeUnavailable means that nothing has happened.
	CodeUnavailable = "unavailable"
	// CodeOutcomeUnknown means that a write may have happened, or may still happen. Repeat it with its key.
	CodeOutcomeUnknown = "outcome_unknown"
)

// Error is why a call has no result. Unless its code is CodeOutcomeUnknown, nothing has changed.
type Error struct {
	Status    int    `json:"status"` // of HTTP; 0 without an answer
	Code      string `json:"code"`
	Detail    string `json:"detail"`
	Field     string `json:"field"` // the member at fault
	Account   string `json:"account"`
	Available *int64 `json:"available"` // on that account
	// Key is the idempotency key of a write.
	Key string `json:"-"`
	// Problem is the whole answer, which for some codes has more members.
	Problem json.RawMessage `json:"-"`

	cause      error
	passing    bool // another attempt may fare better
	settled    bool // the cluster's log has refused it, which would have known the key
	retryAfter time.Duration
}

// Error implements error.
func (e *Error) Error() string {
	if e.cause != nil {
		return fmt.Sprintf("coffer: %s: %s: %v", e.Code, e.Detail, e.cause)
	}
	return "coffer: " + e.Code + ": " + e.Detail
}

// Unwrap returns what has kept an answer from coming, such as the error of the context.
func (e *Error) Unwrap() error { return e.cause }

// Code returns the code of an Error, and is empty for any other error.
func Code(err error) string {
	var e *Error
	if errors.As(err, &e) {
		return e.Code
	}
	return ""
}

// problemOf reads a refusal. An answer without a code is a proxy's, which cannot say what the node has done.
func problemOf(status int, body []byte) *Error {
	e := &Error{}
	if json.Unmarshal(body, e) != nil || e.Code == "" {
		e = &Error{Code: "unexpected_answer", Detail: fmt.Sprintf("status %d without a code", status)}
		e.passing = status >= http.StatusInternalServerError || status == http.StatusRequestTimeout
	} else {
		e.Problem = body
		e.passing = e.Code == CodeUnavailable || e.Code == CodeOutcomeUnknown
	}
	e.Status = status
	e.passing = e.passing || status == http.StatusTooManyRequests
	return e
}

// leavesDoubt tells that the attempt which has failed in this way may have taken effect.
func (e *Error) leavesDoubt() bool {
	return e.Code == CodeOutcomeUnknown || e.Status == 0 || e.Status >= http.StatusInternalServerError && !e.settled && e.Code != CodeUnavailable && e.Code != "upgrade_not_finalized"
}

// judge makes the last failure of a request its error. After a doubtful attempt, a refusal only counts
// if it is the log's, or if every attempt must have met it.
func (r *request) judge(last *Error) *Error {
	e := *last
	e.Key = r.key
	isFinal := e.settled && !e.passing || e.Status == http.StatusBadRequest
	if r.doubt && !isFinal && r.key != "" && !r.dryRun {
		e.Code = CodeOutcomeUnknown
	}
	return &e
}
