package task

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"coffer/http/api"
)

// lazy is a target that takes everything, after a while.
type lazy time.Duration

func (l lazy) RoundTrip(r *http.Request) (*http.Response, error) {
	select {
	case <-time.After(time.Duration(l)):
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(""))}, nil
}

// TestASlowAnswerEndsTheLane: who takes nine seconds for each delivery, and takes it,
// held a lane for minutes, and 512 such subscriptions would take all lanes.
func TestASlowAnswerEndsTheLane(t *testing.T) {
	for pause, want := range map[time.Duration]int{9 * time.Second: laneWorkers, time.Second: laneLength} {
		synctest.Test(t, func(t *testing.T) {
			c := &Courier{Client: &http.Client{Transport: lazy(pause)}, Attempted: func(Sent) {}}
			d := &sender{Courier: c, reports: make(chan report, laneLength)}
			surface := &api.Surface{Webhooks: api.Webhooks{Sign: func(http.Header, api.Signing) {}}}
			l := lane{surface: surface, url: "http://shop.example", parcels: make([]parcel, laneLength)}
			l.send(t.Context(), d)
			close(d.reports)
			sent := 0
			for r := range d.reports {
				if !r.unsent {
					sent++
				}
				if r.Silent || !r.unsent && r.slow != (pause > promptly) {
					t.Errorf("after %v: %+v", pause, r)
				}
			}
			if sent != want {
				t.Errorf("who answers after %v got %d deliveries, want %d", pause, sent, want)
			}
		})
	}
}

func TestFailedDeliveriesGetDifferentJitters(t *testing.T) {
	d := &sender{Courier: &Courier{Attempted: func(Sent) {}}, reports: make(chan report, laneLength)}
	l := lane{surface: &api.Surface{}, url: "://no address", parcels: make([]parcel, laneLength)}
	l.send(t.Context(), d)
	close(d.reports)
	drawn := map[int64]bool{}
	for r := range d.reports {
		drawn[r.JitterPermille] = true
	}
	if len(drawn) < 2 {
		t.Errorf("drawn are %v", drawn)
	}
}

func TestWhoAnswersAfterHalfAMinuteIsNotWaitedFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := lane{surface: &api.Surface{Webhooks: api.Webhooks{Sign: func(http.Header, api.Signing) {}}}, url: "http://shop.example"}
		begun := time.Now()
		failure, silent := l.post(t.Context(), &http.Client{Transport: lazy(30 * time.Second)}, &parcel{}, begun)
		if waited := time.Since(begun); failure == "" || !silent || waited != 10*time.Second {
			t.Errorf("after %v: failure %q, silent %v", waited, failure, silent)
		}
	})
}
