package dev

import (
	"bytes"
	"io"
	"net/http"
)

// InProcess is a transport that hands each request to a handler of this process.
type InProcess struct{ Handler http.Handler }

// RoundTrip returns the response once the handler has written all of it.
func (p InProcess) RoundTrip(sent *http.Request) (*http.Response, error) {
	if err := sent.Context().Err(); err != nil {
		return nil, err
	}
	received := sent.Clone(sent.Context())
	received.RemoteAddr = "127.0.0.1:0"
	if received.Body == nil {
		received.Body = http.NoBody
	}
	answer := &recorder{header: http.Header{}, status: http.StatusOK}
	p.Handler.ServeHTTP(answer, received)
	return &http.Response{StatusCode: answer.status, Header: answer.header, Body: io.NopCloser(answer), Request: sent}, nil
}

// recorder keeps the response of a handler.
type recorder struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *recorder) Header() http.Header { return r.header }

func (r *recorder) WriteHeader(status int) { r.status = status }
