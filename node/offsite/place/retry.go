package place

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"
)

// The pause between two attempts doubles from the first of these to the second.
const (
	firstRetryPause = 100 * time.Millisecond
	maxRetryPause   = 4 * time.Second
)

// errRetried marks a failure that has used up its attempts, so that an enclosing Retry does not begin anew.
var errRetried = errors.New("all retries have failed")

// Retry says how long work is repeated that fails because the place is unusable. The zero value makes one attempt.
type Retry struct {
	// Timeout returns for how long, in all, work may wait before an error of this kind ends it.
	Timeout func(err error) time.Duration
	// Waiting is told of each failure that another attempt follows. It may be nil, and any goroutine may call it.
	Waiting func(err error, waited time.Duration)
}

// RetryFor returns a Retry with one timeout for ErrDenied, and another for all other failures.
func RetryFor(timeout, deniedTimeout time.Duration) Retry {
	return Retry{Timeout: func(err error) time.Duration {
		if errors.Is(err, ErrDenied) {
			return min(timeout, deniedTimeout)
		}
		return timeout
	}}
}

// Do runs an attempt until it ends with anything but ErrUnusable, or until the time is over. It returns the last error.
func (r Retry) Do(ctx context.Context, attempt func() error) error {
	var waited time.Duration
	for pause := firstRetryPause; ; pause = min(2*pause, maxRetryPause) {
		began := time.Now()
		err := attempt()
		isFinal := r.Timeout == nil || !errors.Is(err, ErrUnusable) || errors.Is(err, errRetried)
		if isFinal || ctx.Err() != nil {
			return err
		}
		waited += min(time.Since(began), stallTimeout) // An attempt that has lasted longer has spent the rest working.
		left := r.Timeout(err) - waited
		if left <= 0 {
			return classified{err, errRetried}
		}
		if r.Waiting != nil {
			r.Waiting(err, waited)
		}
		spread := min(left, pause/2+rand.N(pause/2))
		waited += spread
		select {
		case <-time.After(spread):
		case <-ctx.Done():
			return unusable(context.Cause(ctx))
		}
	}
}

// WithRetry returns a bucket that repeats each of its requests. So a listing goes on with its page, a download
// at its byte, and an upload with its part. Create may then return ErrExists for what it has stored itself.
// Any other place is returned as it is.
func WithRetry(p Place, r Retry) Place {
	b, isBucket := p.(*bucket)
	if !isBucket {
		return p
	}
	retrying := *b
	retrying.retry = r
	return &retrying
}
