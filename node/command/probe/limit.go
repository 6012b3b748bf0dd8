package probe

import (
	"context"
	"net/http"
	"strconv"
	"time"

	"coffer/http/api/ratelimit"
	"coffer/store/visible"
)

// isLimited reports whether Coffer's own rate limit has refused the call. That says nothing about a module's health.
func (a *answer) isLimited() bool { return a.isOwn(http.StatusTooManyRequests) }

// retryAfter is how long the limit lasts. A proxy may drop the header, and no limit lasts longer than a window.
func (a *answer) retryAfter() time.Duration {
	seconds, err := strconv.ParseUint(a.header.Get("Retry-After"), 10, 16)
	if err != nil {
		return ratelimit.Window
	}
	return min(time.Duration(seconds)*time.Second, ratelimit.Window)
}

// noteLimit makes a refusal the state of a module, unless its health is known already.
func (h *health) noteLimit(a *answer) {
	if h.isJudged {
		return
	}
	h.state = a.health()
	h.isLimited = true
	h.retryAfter = a.retryAfter()
}

// awaitLimits waits for the end of the rate limits if nothing else is wrong, and reports whether it has done so.
// Earlier runs may have used a limit up, and a verdict without an answer could be false either way.
func (w *Watch) awaitLimits(ctx context.Context, all []*health) bool {
	var longest time.Duration
	isLimited := false
	for _, h := range all {
		switch {
		case h.isLimited:
			isLimited = true
			longest = max(longest, h.retryAfter)
		case !h.healthy():
			return false
		}
	}
	if !isLimited {
		return false
	}
	if w.Notes != nil {
		_, _ = visible.Fprintf(w.Notes, "This address has reached a rate limit of the server, so the command asks again in %v.\n", longest)
	}
	select {
	case <-time.After(longest):
		return true
	case <-ctx.Done():
		return false
	}
}
