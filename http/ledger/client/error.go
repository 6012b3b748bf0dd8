package client

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"
)

// These are the codes with which the client gives up on a call. Most other codes, such as insufficient_funds, come from the API.
const (
	// CodeUnavailable means that nothing has happened.
	CodeUnavailable = "unavailable"
	// CodeOutcomeUnknown means that a write may have happened, or may still happen. Repeat it with its key.
	CodeOutcomeUnknown = "outcome_unknown"
)

// Error says why a call failed. Unless its code is CodeOutcomeUnknown, nothing has changed.
type Error struct {
	Status    int    `json:"status"` // the HTTP status, or 0 if there was no response
	Code      string `json:"code"`
	Detail    string `json:"detail"`
	Field     string `json:"field"` // the field of the request that caused the error
	Account   string `json:"account"`
	Available *int64 `json:"available"` // the amount that is available on Account
	// Key is the idempotency key of a write.
	Key string `json:"-"`
	// Problem is the whole body of the response, which has more fields for some codes.
	Problem json.RawMessage `json:"-"`

	cause error
	// retryable means that another attempt may succeed.
	retryable bool
	// definitive means that the cluster checked the idempotency key before refusing, so no earlier attempt succeeded.
	definitive bool
	retryAfter time.Duration
}

// Error implements error.
func (e *Error) Error() string {
	if e.cause != nil {
		return fmt.Sprintf("coffer: %s: %s: %v", e.Code, e.Detail, e.cause)
	}
	return "coffer: " + e.Code + ": " + e.Detail
}

// Unwrap returns the error that prevented a response, such as the error of the context.
func (e *Error) Unwrap() error { return e.cause }

// Code returns the code of an [Error], and an empty string for any other error.
func Code(err error) string {
	var e *Error
	if errors.As(err, &e) {
		return e.Code
	}
	return ""
}

// problemOf decodes an error response. A response without a code comes from a proxy, which cannot know what the node has done.
func problemOf(status int, body []byte) *Error {
	e := &Error{}
	if json.Unmarshal(body, e) != nil || e.Code == "" {
		e = &Error{Code: "unexpected_answer", Detail: fmt.Sprintf("status %d without a code", status)}
		e.retryable = status >= http.StatusInternalServerError || status == http.StatusRequestTimeout
	} else {
		e.Problem = body
		e.retryable = e.Code == CodeUnavailable || e.Code == CodeOutcomeUnknown
	}
	e.Status = status
	e.retryable = e.retryable || status == http.StatusTooManyRequests
	return e
}

// mayHaveApplied reports whether the attempt that failed with e may have taken effect.
func (e *Error) mayHaveApplied() bool {
	isUnanswered := e.Status == 0
	isRefusal := e.definitive || e.Code == CodeUnavailable || e.Code == "upgrade_not_finalized"
	isServerFailure := e.Status >= http.StatusInternalServerError && !isRefusal
	return e.Code == CodeOutcomeUnknown || isUnanswered || isServerFailure
}

// finalError turns the failure of the last attempt into the error for the caller. If any attempt of a
// write may have taken effect, the code becomes CodeOutcomeUnknown. Two kinds of refusal keep their
// code: a definitive one that is not retryable, and status 400, which any earlier attempt would have received too.
func (r *request) finalError(last *Error) *Error {
	e := *last
	e.Key = r.key
	isRejected := e.definitive && !e.retryable
	isFinal := isRejected || e.Status == http.StatusBadRequest
	isWrite := r.key != "" && !r.dryRun
	if isWrite && r.maybeApplied && !isFinal {
		e.Code = CodeOutcomeUnknown
	}
	return &e
}
