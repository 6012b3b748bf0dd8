package node

import (
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/settings"
)

// alertReceiver is the operator's end of the alert URL.
type alertReceiver struct {
	url     string
	taken   journalled
	failing atomic.Bool
	refused atomic.Int64
}

func newAlertReceiver(t *testing.T) *alertReceiver {
	t.Helper()
	receiver := &alertReceiver{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if receiver.failing.Load() {
			receiver.refused.Add(1)
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		_, _ = io.Copy(&receiver.taken, r.Body) // A text that is cut short fails the test that awaits it.
	}))
	t.Cleanup(server.Close)
	receiver.url = server.URL
	return receiver
}

// awaits waits until an alert with a text has been taken.
func (r *alertReceiver) awaits(t *testing.T, text string) {
	t.Helper()
	late := time.Now().Add(time.Minute)
	for !strings.Contains(r.taken.String(), text) {
		if time.Now().After(late) {
			t.Fatalf("the operator does not hear %q, only %s", text, r.taken.String())
		}
		<-time.After(10 * time.Millisecond)
	}
}

func (h *hosted) setAlertURL(t *testing.T, url string) {
	t.Helper()
	update := settings.Update{By: "test", Changes: []settings.Change{{Name: settings.AlertURL.Name, Text: url}}}
	if _, err := settings.UpdateSettings.Submit(h.self(t.Context()), h, update); err != nil {
		t.Fatal(err)
	}
}

func TestANewAlertURLHearsOfAlarmsThatWereRaisedBefore(t *testing.T) {
	t.Parallel()
	h := mustHost(t, filepath.Join(t.TempDir(), "data"))
	defer h.end(t)
	h.raiseAlarm(fsm.RolledBack, "test")
	for range 2 {
		receiver := newAlertReceiver(t)
		h.setAlertURL(t, receiver.url)
		receiver.awaits(t, "alarm rolled_back about")
	}
}

func TestOtherAlertsDoNotPushOutAnAlarmWhileTheURLFails(t *testing.T) {
	t.Parallel()
	receiver := newAlertReceiver(t)
	receiver.failing.Store(true)
	h := mustHost(t, filepath.Join(t.TempDir(), "data"), func(c *Config) { c.Environment[settings.AlertURL.Name] = receiver.url })
	defer h.end(t)
	h.raiseAlarm(fsm.RolledBack, "test")
	h.until(t, "the URL refuses the alarm", func(scraped) bool { return receiver.refused.Load() > 0 })
	for range 3 * cap(h.alerts) {
		h.alerts <- "a webhook was given up"
	}
	receiver.failing.Store(false)
	receiver.awaits(t, "alarm rolled_back about")
}
