package api

import (
	"net/http"

	"coffer/fsm"
)

// Answer is what a problem looks like on the wire of one area.
type Answer struct {
	Status  int
	Code    string
	Message string // for people
}

// Codes is an area's table from codes of problems to answers. It covers every
// rejection its routes declare, which is checked at start.
type Codes map[string]Answer

// standard holds the answers to the problems this package finds by itself.
var standard = Codes{
	CodeValidation:       {http.StatusBadRequest, CodeValidation, "The request is not valid."},
	CodeInvalidCursor:    {http.StatusBadRequest, CodeInvalidCursor, "The cursor is not valid. Send it exactly as the previous page returned it."},
	CodeUnknownField:     {http.StatusBadRequest, CodeUnknownField, "The request has a field that this route does not accept."},
	CodeNoDryRun:         {http.StatusBadRequest, CodeNoDryRun, "This route does not support dry runs. Send the request without dryRun."},
	CodeAuthRequired:     {http.StatusUnauthorized, CodeAuthRequired, "Authentication is required. Send a valid token or API key."},
	CodeForbidden:        {http.StatusForbidden, CodeForbidden, "You do not have permission to do this."},
	CodeWeakSession:      {http.StatusForbidden, CodeWeakSession, "This needs two-factor authentication. Sign in again with a second factor."},
	CodeNotFound:         {http.StatusNotFound, CodeNotFound, "There is no such object."},
	CodeMethodNotAllowed: {http.StatusMethodNotAllowed, CodeMethodNotAllowed, "This path does not support this HTTP method. The Allow header lists the methods that it supports."},
	CodePayloadTooLarge:  {http.StatusRequestEntityTooLarge, CodePayloadTooLarge, "The request is too large for this route."},
	CodeMediaType:        {http.StatusUnsupportedMediaType, CodeMediaType, "The body must be uncompressed JSON. Send Content-Type: application/json, and no Content-Encoding."},
	CodeURITooLong:       {http.StatusRequestURITooLong, CodeURITooLong, "The URL is longer than 8192 bytes."},
	CodeMisdirected:      {http.StatusMisdirectedRequest, CodeMisdirected, "This server does not serve the requested host name. Check the URL and the Host header."},
	CodeRateLimit:        {http.StatusTooManyRequests, CodeRateLimit, "Too many requests; try again later."},
	CodeUnavailable:      {http.StatusServiceUnavailable, CodeUnavailable, "The service is temporarily unavailable, and nothing was changed. Try again later."},
	CodeOutcomeUnknown:   {http.StatusServiceUnavailable, CodeOutcomeUnknown, "The outcome is unknown: the request may have been carried out. Repeat it with the same Idempotency-Key."},
	CodeInternal:         {http.StatusInternalServerError, CodeInternal, "An internal error occurred. An operator can find the cause in the server's log."},
	CodeKeyReused:        {http.StatusConflict, CodeKeyReused, "This Idempotency-Key was already used for a different request. Use a new key for each new request."},
	CodeWritesFrozen:     {http.StatusServiceUnavailable, CodeWritesFrozen, "Writes are stopped because of an alarm. Try again after an operator has resolved it."},
	CodeNoSpace:          {http.StatusInsufficientStorage, CodeNoSpace, "Writes are stopped because a disk of the server is nearly full. Try again after an operator has freed space."},
	CodeNotFinalized:     {http.StatusConflict, CodeNotFinalized, NotFinalized},
	CodeArchived:         {http.StatusServiceUnavailable, CodeArchived, "This request needs an archive file that the server cannot read at the moment. Ask an operator to check the archive."},
}

// statuses are the default statuses of the kinds.
var statuses = [...]int{
	fsm.Invalid:         http.StatusBadRequest,
	fsm.Unauthenticated: http.StatusUnauthorized,
	fsm.Forbidden:       http.StatusForbidden,
	fsm.NotFound:        http.StatusNotFound,
	fsm.Conflict:        http.StatusConflict,
	fsm.Limited:         http.StatusTooManyRequests,
	fsm.Unavailable:     http.StatusServiceUnavailable,
	fsm.Internal:        http.StatusInternalServerError,
}

// StatusOf is the default status of a kind of problem.
func StatusOf(kind fsm.Kind) int {
	if int(kind) < len(statuses) && statuses[kind] != 0 {
		return statuses[kind]
	}
	return http.StatusInternalServerError
}

// Answer looks a problem up: the area's own table, then that of this package,
// then the kind. An empty part of an entry takes the default.
func (c Codes) Answer(p *Problem) Answer {
	answer, own := c[p.Code]
	fallback, known := standard[p.Code]
	if !own {
		answer = fallback
	}
	if answer.Status == 0 {
		answer.Status = StatusOf(p.Kind)
		if known {
			answer.Status = fallback.Status
		}
	}
	if answer.Code == "" {
		answer.Code = p.Code
	}
	if answer.Message == "" {
		answer.Message = fallback.Message
	}
	return answer
}

// covers tells whether a code has an answer of its own or a standard one.
func (c Codes) covers(code string) bool {
	if _, own := c[code]; own {
		return true
	}
	_, known := standard[code]
	return known
}
