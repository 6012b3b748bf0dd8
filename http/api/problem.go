package api

import (
	"context"
	"errors"
	"fmt"
	"time"

	"coffer/fsm"
	"coffer/http/api/binding"
	"coffer/store"
)

// Problem is why a request is not answered with a result.
type Problem struct {
	Kind       fsm.Kind
	Code       string
	Fields     []Field       // public
	Detail     string        // says more than the message of the code; only an envelope with a detail sends it
	Known      []string      // the fields that would be accepted in place of an unknown one; not sent as a field
	Hint       string        // what was probably meant by an unknown field; its reason ends with this too
	List       string        // whose row has the field at fault, if that is one of a row
	RetryAfter time.Duration // when trying again makes sense, else zero
	Limit      int64         // the figure of the limit on requests that is exceeded, else zero
	Cause      error         // logged, never sent
}

// Codes of the problems this package finds by itself. An area may give them
// other wire codes and statuses in its table.
const (
	CodeValidation       = "validation_failed"
	CodeInvalidCursor    = binding.InvalidCursor
	CodeUnknownField     = binding.UnknownField
	CodeNoDryRun         = "dry_run_not_possible"
	CodeAuthRequired     = "auth_required"
	CodeForbidden        = "forbidden"
	CodeWeakSession      = "second_factor_required" // of who may, but has signed in without it
	CodeNotFound         = "not_found"
	CodeMethodNotAllowed = "method_not_allowed"
	CodePayloadTooLarge  = "payload_too_large"
	CodeMediaType        = "unsupported_media_type"
	CodeURITooLong       = "uri_too_long"
	CodeMisdirected      = "misdirected_request"
	CodeRateLimit        = "rate_limit_exceeded"
	CodeUnavailable      = "unavailable"
	CodeOutcomeUnknown   = "outcome_unknown"
	CodeInternal         = "internal_error"         // fsm.ErrInternal
	CodeKeyReused        = "idempotency_key_reused" // fsm.ErrKeyReused
	CodeWritesFrozen     = "writes_frozen"          // fsm.ErrWriteFrozen
	CodeNoSpace          = "no_space"               // fsm.ErrNoSpace
	CodeNotFinalized     = "upgrade_not_finalized"  // fsm.ErrNotFinalized
	CodeArchived         = "archive_unavailable"    // fsm.ErrArchived
)

// What a Proposer and a Reader say about requests that were not carried out.
// Whoever joins them to this package wraps their own errors with these.
var (
	// ErrNotApplied means the request certainly had no effect and never will.
	ErrNotApplied = errors.New("not applied")
	// ErrOutcomeUnknown means the request may have been applied, or may still be.
	ErrOutcomeUnknown = errors.New("outcome unknown")
	// ErrTooLarge means the encoded request exceeds what the log takes.
	ErrTooLarge = errors.New("request too large for the log")
)

// MaxCommand is the figure of ErrTooLarge, in bytes.
const MaxCommand = 1 << 20

// retryAfter is what a client is told to wait when no leader can be reached.
const retryAfter = time.Second

// RetryAfterDetail is the detail of a rejection that becomes Retry-After.
const RetryAfterDetail = "retryAfterSeconds"

// Error is the code and the cause, for logs.
func (p *Problem) Error() string {
	if p.Cause != nil {
		return fmt.Sprintf("%s: %v", p.Code, p.Cause)
	}
	return p.Code
}

// Unwrap returns the cause.
func (p *Problem) Unwrap() error { return p.Cause }

// ProblemOf turns what a handler returned into the problem to answer. Write
// tells that a timeout leaves open what happened.
func ProblemOf(err error, write bool) *Problem {
	var problem *Problem
	if errors.As(err, &problem) {
		return problem
	}
	if rejection, ok := fsm.AsRejection(fsm.Unarchived(err)); ok {
		if problem = rejected(rejection); problem.Code == CodeArchived {
			problem.Cause = err
		}
		return problem
	}
	switch {
	case errors.Is(err, store.ErrCursor):
		return &Problem{Kind: fsm.Invalid, Code: CodeInvalidCursor, Cause: err}
	case errors.Is(err, ErrTooLarge):
		problem = beyond(CodePayloadTooLarge, "body", AtMostBytes(MaxCommand)+" when encoded for storage", MaxCommand)
		problem.Cause = err
		return problem
	case errors.Is(err, ErrNotApplied):
		return &Problem{Kind: fsm.Unavailable, Code: CodeUnavailable, RetryAfter: retryAfter, Cause: err}
	case errors.Is(err, ErrOutcomeUnknown), write && isTimeout(err):
		return &Problem{Kind: fsm.Unavailable, Code: CodeOutcomeUnknown, RetryAfter: retryAfter, Cause: err}
	case isTimeout(err):
		return &Problem{Kind: fsm.Unavailable, Code: CodeUnavailable, RetryAfter: retryAfter, Cause: err}
	}
	return &Problem{Kind: fsm.Internal, Code: CodeInternal, Cause: err}
}

func isTimeout(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
}

// rejected is the answer to a business "no".
func rejected(r *fsm.Rejection) *Problem {
	p := &Problem{Kind: r.Kind, Code: r.Code}
	for _, detail := range r.Details {
		if detail.Name == RetryAfterDetail && !detail.IsText {
			p.RetryAfter = time.Duration(detail.Number) * time.Second
		}
		if detail.IsText {
			if detail.Name == "reason" {
				detail.Text = plainReason(detail.Text)
			}
			p.Fields = append(p.Fields, Field{Name: detail.Name, Value: detail.Text})
			continue
		}
		p.Fields = append(p.Fields, Field{Name: detail.Name, Value: detail.Number})
	}
	return p
}

// Invalid refuses a member that only its handler can judge.
func Invalid(field, reason string) *Problem {
	return Violated(&Violation{Field: field, Reason: reason})
}

// badRequest refuses a part of the request that has no member of its own.
func badRequest(field, reason string, cause error) *Problem {
	p := Invalid(field, reason)
	p.Cause = cause
	return p
}

// beyond refuses a part of the request that exceeds a limit. The reason names the figure.
func beyond(code, field, reason string, limit int64) *Problem {
	p := Violated(&Violation{Field: field, Reason: reason, Code: code})
	p.Limit = limit
	return p
}

// AtMostBytes is the reason for what is too large.
func AtMostBytes(limit int64) string { return fmt.Sprintf("must have at most %d bytes", limit) }

// Violated is the answer to the violation, for rules that need a view.
func Violated(v *Violation) *Problem {
	p := &Problem{Kind: fsm.Invalid, Code: v.Code, List: v.List, Known: v.Known}
	if p.Code == "" {
		p.Code = CodeValidation
	}
	p.Fields = make([]Field, 0, 3+len(v.Fields))
	p.Fields = append(p.Fields, Field{Name: "field", Value: v.Field}, Field{Name: "reason", Value: v.Reason})
	if v.Indexed {
		p.Fields = append(p.Fields, Field{Name: "index", Value: int64(v.Index)})
	}
	p.Fields = append(p.Fields, v.Fields...)
	return p
}
