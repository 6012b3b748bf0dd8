package client

import (
	"bytes"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// indexHeader names the entry of the cluster's log that a response reflects.
const indexHeader = "Coffer-Index"

// read decodes the response to an attempt into r.out, or returns why the attempt has failed.
func (r *request) read(response *http.Response, body []byte) *Error {
	hasIndex := response.Header.Get(indexHeader) != ""
	if response.StatusCode >= http.StatusMultipleChoices {
		failure := refusalOf(response.StatusCode, body, hasIndex)
		seconds, err := strconv.Atoi(response.Header.Get("Retry-After"))
		if err == nil && failure.Status == http.StatusTooManyRequests {
			failure.retryAfter = time.Duration(seconds) * time.Second
		}
		return failure
	}
	if !hasIndex && !looksLikeTheLedger(body) {
		return foreign(response.StatusCode)
	}
	isJSON := strings.HasPrefix(response.Header.Get("Content-Type"), "application/json")
	err := r.decode(body, isJSON)
	if err == nil {
		return nil
	}
	var cut *json.SyntaxError
	return &Error{Code: CodeUnavailable, Detail: "the answer cannot be read", cause: err, maybeApplied: true, retryable: errors.As(err, &cut)}
}

// looksLikeTheLedger recognizes the most common answers behind a proxy that drops indexHeader.
func looksLikeTheLedger(body []byte) bool {
	var members struct{ CreatedAt, Items, Results, OpenAPI json.RawMessage }
	if json.Unmarshal(body, &members) != nil {
		return false
	}
	return members.CreatedAt != nil || members.Items != nil || members.Results != nil || members.OpenAPI != nil
}

func (r *request) decode(body []byte, isJSON bool) error {
	if results, isBatch := r.out.(*batchResults); isBatch {
		return results.decode(body)
	}
	raw, isRaw := r.out.(*[]byte)
	isDecoded := r.out != nil && !isRaw
	switch {
	case len(body) == 0 && !isJSON:
	case isDecoded:
		return unmarshalExactly(body, r.out)
	case isJSON && !json.Valid(body):
		return json.Unmarshal(body, new(any))
	}
	if isRaw {
		*raw = bytes.Clone(body)
	}
	return nil
}

// refusalOf decodes an error response. One of the ledger has a code, and repeats its status.
func refusalOf(status int, body []byte, isFromLog bool) *Error {
	e := &Error{}
	if json.Unmarshal(body, e) != nil || e.Code == "" || e.Status != status {
		return foreign(status)
	}
	e.Problem = body
	e.Final = isFinal(status, isFromLog)
	e.retryable = e.Code == CodeUnavailable || e.Code == CodeOutcomeUnknown || status == http.StatusTooManyRequests
	// The node may have failed after the write. Its other failures say themselves that nothing has happened.
	e.maybeApplied = e.Code == CodeOutcomeUnknown || status == http.StatusInternalServerError
	return e
}

// foreign returns the error for a response that is not the ledger's. It comes from a proxy, which cannot know what the node has done.
func foreign(status int) *Error {
	isRefusal := status >= http.StatusMultipleChoices && status < http.StatusInternalServerError && status != http.StatusRequestTimeout
	return &Error{
		Status: status, Code: "unexpected_answer", Detail: fmt.Sprintf("an answer with status %d is not the ledger's: check the URL, its https, and any proxy", status),
		retryable: true, isOfNode: isRefusal && status != http.StatusTooManyRequests, maybeApplied: !isRefusal,
	}
}

// unanswered returns the error of an attempt that got no whole response. Nothing is sent to a node whose certificate is not trusted.
func unanswered(cause error, wasConnected bool) *Error {
	var untrusted *tls.CertificateVerificationError
	isUntrusted := errors.As(cause, &untrusted)
	return &Error{Code: CodeUnavailable, Detail: "no node has answered", cause: cause, retryable: true, isOfNode: isUntrusted, maybeApplied: !isUntrusted || wasConnected}
}
