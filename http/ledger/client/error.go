package client

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"
)

// These are the codes with which the client gives up on a call. Most other codes, such as insufficient_funds, come from the API.
const (
	// CodeUnavailable means that nothing has happened.
	CodeUnavailable = "unavailable"
	// CodeOutcomeUnknown means that a write may have happened, or may still happen. Repeat it with its key.
	CodeOutcomeUnknown = "outcome_unknown"
)

// Error says why a call failed. Unless its code is CodeOutcomeUnknown, the call has changed nothing.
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
	// Final means that the ledger itself has refused the call, so no earlier call with the same key and
	// body has taken effect either. Repeat an unknown outcome until it succeeds or its error is final.
	Final bool `json:"-"`
	// LastEventID comes with the code history_diverged. It is the last event that the ledger has before the one that it lacks.
	LastEventID string `json:"lastEventId"`

	cause error
	// retryable means that another attempt may succeed.
	retryable bool
	// isOfNode means that this node will fail again, but that another may answer.
	isOfNode bool
	// maybeApplied means that the attempt may have taken effect.
	maybeApplied bool
	retryAfter   time.Duration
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
