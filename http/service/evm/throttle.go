package evm

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"coffer/http/service/evm/eth"
)

// The pause after a node has limited the rate doubles from the first to the longest. A node may ask for more with Retry-After.
const (
	firstPause        = time.Second
	longestPause      = time.Minute
	longestAskedPause = 5 * time.Minute
)

// limitedAttempts is how often one call is made to a node that limits the rate. A pass that waits keeps what it has read so
// far, while one that fails has to ask for all of it again.
const limitedAttempts = 3

// limitWords are in the errors by which nodes and their providers limit the rate.
var limitWords = []string{"rate limit", "rate-limit", "too many requests", "request rate", "request limit", "request count"}

// limitOf reports whether a call has failed because the node limits the rate, and for how long the node asks to be left alone.
func limitOf(method string, err error) (asked time.Duration, isLimited bool) {
	if status, ok := errors.AsType[eth.StatusError](err); ok {
		return status.RetryAfter, status.StatusCode == http.StatusTooManyRequests
	}
	refused, ok := errors.AsType[*eth.CallError](err)
	if !ok {
		return 0, false
	}
	said := strings.ToLower(refused.Message)
	hasLimitWords := slices.ContainsFunc(limitWords, func(words string) bool { return strings.Contains(said, words) })
	// EIP-1474 has these words for any limit. For logs and the receipts of a block, they may mean that the node gives none, and
	// payouts must go on then. Their code, -32005, proves nothing, because Besu uses it for limits on gas too.
	isOverLimit := said == "limit exceeded" && method != "eth_getLogs" && method != "eth_getBlockReceipts"
	return 0, hasLimitWords || isOverLimit || refused.Code == http.StatusTooManyRequests
}

// errLimited is no refusal, because it says nothing about what was asked.
var errLimited = &nodeError{method: "rpcUrl", reason: "the node limits the rate of calls"}

// throttle keeps all calls away from a node for a while after it has limited the rate.
type throttle struct {
	mu    sync.Mutex
	pause time.Duration // the last one, or zero if a call has succeeded since
	until time.Time
}

// do makes a call, and repeats it after a pause if the node limits the rate. It returns errLimited instead of waiting for long.
func (t *throttle) do(ctx context.Context, method string, call func() error) error {
	for range limitedAttempts {
		wait := t.remaining()
		if wait > callLimit {
			break
		}
		if wait > 0 {
			await(ctx, wait, nil)
		}
		began := time.Now()
		err := call()
		asked, isLimited := limitOf(method, err)
		if !isLimited {
			t.relax(began)
			return err
		}
		t.tighten(began, asked)
	}
	return errLimited
}

func (t *throttle) remaining() time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	return time.Until(t.until)
}

// tighten begins the next pause. Calls that were under way together count as one.
func (t *throttle) tighten(began time.Time, asked time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if began.Before(t.until) {
		return
	}
	t.pause = min(max(2*t.pause, firstPause), longestPause)
	t.until = time.Now().Add(max(t.pause, min(asked, longestAskedPause)))
}

// relax lets the next pause be the shortest, unless the call was made before the last one had ended.
func (t *throttle) relax(began time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !began.Before(t.until) {
		t.pause = 0
	}
}
