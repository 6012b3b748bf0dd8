package api

import (
	"net/http"
	"time"
)

// A long response has a deadline for each write, and none between its writes. Under HTTP/2 a
// deadline that passes resets the stream even while nothing is being written, so a deadline that
// stayed set would end a response that merely pauses.

// setWriteTimeout gives the client that long to take what is written next. A writer without
// deadlines has none to set, so the error is of no use.
func setWriteTimeout(w http.ResponseWriter, timeout time.Duration) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(timeout))
}

// clearWriteTimeout removes the deadline, including that of the server. The caller must set one
// again before it returns, because the server then writes the end of the response.
func clearWriteTimeout(w http.ResponseWriter) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{})
}
