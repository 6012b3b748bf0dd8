package api

import (
	"errors"
	"fmt"
	"io"
	"os"
	"time"
)

// bodyArrived must be called when the request body has been read to its end. If the upload has used more than a tenth of
// the call's deadline, the deadline starts again, so that a slow client does not use up the handler's time. The threshold
// saves the cost of a new timer for a fast client.
func (c *Call) bodyArrived() {
	waited := time.Since(c.start)
	if waited > c.mux.options.Deadline/10 {
		c.renew()
	}
}

// awaitedBody wraps the request body for a handler that reads the body itself. It calls bodyArrived at the end of the body.
type awaitedBody struct {
	io.ReadCloser
	call *Call
}

func (b awaitedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if errors.Is(err, io.EOF) {
		b.call.bodyArrived()
	}
	return n, err
}

// incomplete returns the error for a request body that ended early, or that did not arrive within the allowed time.
func incomplete(cause error, allowed time.Duration) *Problem {
	if !errors.Is(cause, os.ErrDeadlineExceeded) {
		return badRequest("body", "ended before it was complete", cause)
	}
	seconds := int64(allowed / time.Second)
	problem := beyond(CodeValidation, "body", fmt.Sprintf("must arrive within %d seconds", seconds), seconds)
	problem.Cause = cause
	return problem
}
