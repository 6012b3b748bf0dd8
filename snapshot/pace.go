package snapshot

import (
	"context"
	"io"

	"golang.org/x/time/rate"
)

// paceStep is how many bytes a paced copy moves at once.
const paceStep = 256 << 10

// Pace limits the speed of a copy. The zero value is no limit.
type Pace struct {
	BytesPerSecond int64
	// IsIdle reports that the node has no other work, which lifts the limit for the moment. If it is nil, the limit always
	// applies. It is called while the state is being read, so it must not open a view.
	IsIdle func() bool
}

// unpaced is the pace without a limit.
var unpaced Pace

// paced writes at most so many bytes a second, so that a load beside a copy
// keeps its processors and its disk.
func paced(ctx context.Context, to io.Writer, pace Pace) io.Writer {
	if pace.BytesPerSecond == 0 {
		return to
	}
	return &pacedWriter{ctx: ctx, to: to, limit: rate.NewLimiter(rate.Limit(pace.BytesPerSecond), paceStep), isIdle: pace.IsIdle}
}

type pacedWriter struct {
	ctx    context.Context
	to     io.Writer
	limit  *rate.Limiter
	isIdle func() bool
}

func (w *pacedWriter) wait(bytes int) error {
	if w.isIdle != nil && w.isIdle() {
		return w.ctx.Err()
	}
	return w.limit.WaitN(w.ctx, bytes)
}

func (w *pacedWriter) Write(b []byte) (written int, err error) {
	for len(b) > 0 {
		part := b[:min(len(b), paceStep)]
		if err := w.wait(len(part)); err != nil {
			return written, err
		}
		n, err := w.to.Write(part)
		written += n
		if err != nil {
			return written, err
		}
		b = b[len(part):]
	}
	return written, nil
}
