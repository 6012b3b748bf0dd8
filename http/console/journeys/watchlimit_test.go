package journeys_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"coffer/http/service/page/pagetest"
	"coffer/node/command/probe"
)

func TestWatchAsksForAnAbsentAPIOnlyOnce(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "COFFER_SURFACES", "ledger")
	var absent, present atomic.Int32
	count := func(path string) bool {
		switch path {
		case "/api/qpaynet/health":
			absent.Add(1)
		case "/ledger/v1/health":
			present.Add(1)
		}
		return false
	}
	base := gatewayTo(t, b.URL, count, 0, "")
	err := (&probe.Watch{Bases: []string{base}, Out: io.Discard}).Once(t.Context())
	if err != nil || absent.Load() != 1 || present.Load() != 11 {
		t.Errorf("an absent API is asked %d times and a present one %d times, want 1 and 11: %v", absent.Load(), present.Load(), err)
	}
}

func TestWatchTakesCoffersRateLimitForAFaultOnlyIfItLasts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		isLimited     func(call int32) bool
		waits, passes bool
	}{
		"the limit ends":                {isLimited: func(call int32) bool { return call == 1 }, waits: true, passes: true},
		"the limit begins after an ok":  {isLimited: func(call int32) bool { return call > 1 }, passes: true},
		"the limit lasts after a pause": {isLimited: func(int32) bool { return true }, waits: true},
	} {
		t.Run(name, func(t *testing.T) {
			var calls atomic.Int32
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if isHealth(r.URL.Path) && !c.isLimited(calls.Add(1)) {
					_, _ = io.WriteString(w, `{"status":"ok","time":"2027-01-04T00:00:00Z"}`)
					return
				}
				w.Header().Set("Retry-After", "0")
				w.WriteHeader(http.StatusTooManyRequests)
				_, _ = io.WriteString(w, `{"status":429,"code":"rate_limit_exceeded","title":"Too many requests; try again later."}`)
			}))
			defer server.Close()
			var notes strings.Builder
			err := (&probe.Watch{Bases: []string{server.URL}, Modules: []string{"ledger"}, Out: io.Discard, Notes: &notes}).Once(t.Context())
			if (err == nil) != c.passes || (notes.Len() > 0) != c.waits {
				t.Errorf("watch says %q, and ends with %v", &notes, err)
			}
		})
	}
}
