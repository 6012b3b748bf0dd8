package api

import (
	"errors"
	"fmt"
	"io"
	"os"
	"time"
)

// bodyArrived must be called when a body has been read to its end. If the client has taken more than a tenth of
// the call's time for it, the call gets the time of a new one. A quick client thus costs no timer.
func (c *Call) bodyArrived() {
	waited := time.Since(c.start)
	if waited > c.mux.options.Deadline/10 {
		c.renew()
	}
}

// awaitedBody calls bodyArrived for a handler that reads the body itself.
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

// incomplete refuses a body that has ended early, or that has not come within the time allowed.
func incomplete(cause error, allowed time.Duration) *Problem {
	if !errors.Is(cause, os.ErrDeadlineExceeded) {
		return badRequest("body", "ended before it was complete", cause)
	}
	seconds := int64(allowed / time.Second)
	problem := beyond(CodeValidation, "body", fmt.Sprintf("must arrive within %d seconds", seconds), seconds)
	problem.Cause = cause
	return problem
}
