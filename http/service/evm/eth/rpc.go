package eth

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"sync/atomic"
	"time"
)

// Endpoint is the URL of a node. Several goroutines may call it at once.
type Endpoint struct {
	url     string
	through *http.Client
	lastID  atomic.Uint32
}

// CallError is the error with which a node has answered. Its text is the node's own, and never empty.
type CallError struct {
	Code    int
	Message string
}

func (e *CallError) Error() string {
	if e.Message == "" {
		return fmt.Sprintf("json-rpc error %d", e.Code)
	}
	return e.Message
}

// StatusError is a response whose status is not 2xx. Its body is dropped.
type StatusError struct {
	StatusCode int
	RetryAfter time.Duration // zero unless the header of that name has a number of seconds
}

func (e StatusError) Error() string { return fmt.Sprintf("HTTP status %d", e.StatusCode) }

// NewEndpoint calls nobody yet. Every call goes through the given client, which must limit the size
// of an answer.
func NewEndpoint(address string, through *http.Client) (*Endpoint, error) {
	_, err := url.Parse(address)
	if err != nil {
		return nil, err
	}
	return &Endpoint{url: address, through: through}, nil
}

// Call sends one request, and reads its result into the pointer. An error of the HTTP client is
// returned as it is, so it may quote the URL.
func (e *Endpoint) Call(ctx context.Context, result any, method string, params ...any) error {
	request, err := e.request(ctx, method, params)
	if err != nil {
		return err
	}
	response, err := e.through.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode/100 != 2 {
		_, _ = io.Copy(io.Discard, response.Body)                                   // so that the connection can be used again
		seconds, _ := strconv.ParseUint(response.Header.Get("Retry-After"), 10, 16) // A larger number gives the largest.
		return StatusError{response.StatusCode, time.Duration(seconds) * time.Second}
	}
	var answer struct {
		JSONRPC, Method string // only their type is checked
		Error           *CallError
		Result          json.RawMessage
	}
	err = json.NewDecoder(response.Body).Decode(&answer)
	switch {
	case err != nil:
		return err
	case answer.Error != nil:
		return answer.Error
	case answer.Result == nil:
		return errors.New("the blockchain node's response has neither a result nor an error")
	}
	return json.Unmarshal(answer.Result, result)
}

func (e *Endpoint) request(ctx context.Context, method string, params []any) (*http.Request, error) {
	body, err := json.Marshal(struct {
		Version string `json:"jsonrpc"`
		ID      uint32 `json:"id"`
		Method  string `json:"method"`
		Params  []any  `json:"params"`
	}{"2.0", e.lastID.Add(1), method, append([]any{}, params...)})
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, e.url, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept", "application/json")
	request.Header.Set("Content-Type", "application/json")
	return request, nil
}
