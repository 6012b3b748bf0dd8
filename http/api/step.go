package api

import (
	"context"
	"net/http"
	"strings"
)

// Step is one call of a surface's tour, which shows its main job. Its path and body may
// hold $NAME for what a step before has kept.
type Step struct {
	Say    string // what happens, one sentence
	Method string
	Path   string
	As     string // name of the token that is sent, empty for none
	Key    string // Idempotency-Key
	Body   string // JSON without apostrophes
	Keep   string // name for a member of the answer
	Member string // that member
}

// LedgerKeyName is the name by which steps send the key of a ledger. No step can make one, so whoever
// walks them has it beforehand.
const LedgerKeyName = "KEY"

// Curl is the step as a shell command that begins with a server's address. What
// separates its options is a blank, or a line that goes on.
func (s Step) Curl(address, blank string) string {
	line := "curl -s " + address + s.Path
	if implied := map[bool]string{true: "GET", false: "POST"}[s.Body == ""]; s.Method != implied {
		line += " -X " + s.Method
	}
	if s.As != "" {
		line += blank + `-H "Authorization: Bearer $` + s.As + `"`
	}
	if s.Key != "" {
		line += blank + "-H 'Idempotency-Key: " + s.Key + "'"
	}
	if s.Body != "" {
		line += blank + "-H 'Content-Type: application/json'" + blank + "-d '" + s.Body + "'"
	}
	return line
}

// Request is the step as a call to a server, with a token if it is not empty.
func (s Step) Request(ctx context.Context, address, token string) (*http.Request, error) {
	request, err := http.NewRequestWithContext(ctx, s.Method, address+s.Path, strings.NewReader(s.Body))
	if err != nil {
		return nil, err
	}
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	if s.Key != "" {
		request.Header.Set(headerKey, s.Key)
	}
	if s.Body != "" {
		request.Header.Set("Content-Type", "application/json")
	}
	return request, nil
}
