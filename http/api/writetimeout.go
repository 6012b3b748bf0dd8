package api

import (
	"net/http"
	"time"
)

// A long response has a deadline for each write, and none between its writes. Under HTTP/2 a
// deadline that passes resets the stream even while nothing is being written, so a deadline that
// stayed set would end a response that merely pauses.

// setWriteTimeout sets how long the client has to receive what is written next. It ignores the error, which a writer
// returns if it does not support deadlines.
func setWriteTimeout(w http.ResponseWriter, timeout time.Duration) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(timeout))
}

// clearWriteTimeout removes the write deadline, including the one that the server has set. The caller must set a new
// deadline before it returns, because the server then writes the end of the response, and a stalled client could block that
// write forever.
func clearWriteTimeout(w http.ResponseWriter) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{})
}
