package node

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

func TestANodeIsIdleSoonAfterItsLastRequestOrLogEntry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var a activity
		var index uint64
		handler := a.watch(http.NotFoundHandler())
		for name, work := range map[string]func(){
			"request": func() {
				handler.ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil))
			},
			"log entry": func() { index++ },
		} {
			work()
			if a.isIdle(index) {
				t.Errorf("the node is idle right after a %s", name)
			}
			time.Sleep(idleAfter - time.Millisecond)
			if a.isIdle(index) {
				t.Errorf("the node is idle too soon after a %s", name)
			}
			time.Sleep(time.Millisecond)
			if !a.isIdle(index) {
				t.Errorf("the node is not idle %v after a %s", idleAfter, name)
			}
		}
	})
}

func TestABackupRateThatTheOperatorHasGivenAlwaysApplies(t *testing.T) {
	for _, isGiven := range []bool{false, true} {
		pace := new(activity).backupPace(&Config{BackupRate: 64 << 20, IsBackupRateGiven: isGiven}, func() uint64 { return 1 })
		if always := pace.IsIdle == nil; always != isGiven || pace.BytesPerSecond != 64<<20 {
			t.Errorf("with a given rate: %v; the limit is %d, and always applies: %v", isGiven, pace.BytesPerSecond, always)
		}
	}
}
