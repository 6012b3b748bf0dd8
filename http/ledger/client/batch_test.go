package client

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// echo answers each transaction with its own reference. The tests with real nodes are in http/contract and
// node/tools/rig. This one gives the race detector the queue.
type echo struct{ requests atomic.Int64 }

// RoundTrip implements http.RoundTripper.
func (e *echo) RoundTrip(r *http.Request) (*http.Response, error) {
	e.requests.Add(1)
	time.Sleep(time.Millisecond)
	var asked struct {
		Reference    string `json:"reference"`
		Transactions []struct {
			Reference string `json:"reference"`
		} `json:"transactions"`
	}
	if err := json.NewDecoder(r.Body).Decode(&asked); err != nil {
		return nil, err
	}
	answer, err := json.Marshal(map[string]any{"reference": asked.Reference, "results": asked.Transactions})
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(bytes.NewReader(answer))}, err
}

func TestCallersAtOnceShareRequestsButNotResults(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := new(echo)
		c, err := New(Config{URLs: []string{"http://node.invalid"}, Key: "key", Transport: network})
		if err != nil {
			t.Fatal(err)
		}
		const callers, rounds = 64, 20
		var running sync.WaitGroup
		for caller := range callers {
			running.Go(func() {
				for round := range rounds {
					reference := strconv.Itoa(caller*rounds + round)
					got, err := c.Post(t.Context(), NewTransaction{Reference: reference})
					if err != nil || got.Reference != reference {
						t.Errorf("%s gets %q, %v", reference, got.Reference, err)
					}
				}
			})
		}
		running.Wait()
		if sent := network.requests.Load(); sent >= callers*rounds {
			t.Errorf("%d calls took %d requests", callers*rounds, sent)
		}
	})
}

// freezing is a network on which the node first.invalid stops to answer after some requests.
type freezing struct {
	echo
	after int64
}

// RoundTrip implements http.RoundTripper.
func (f *freezing) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Host == "first.invalid" && f.requests.Load() >= f.after {
		<-r.Context().Done()
		return nil, r.Context().Err()
	}
	return f.echo.RoundTrip(r)
}

func TestBatchesLeaveANodeThatHangsWhenTheirCallersDo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, err := New(Config{URLs: []string{"http://first.invalid", "http://second.invalid"}, Key: "key", Transport: &freezing{after: 10}})
		if err != nil {
			t.Fatal(err)
		}
		var running sync.WaitGroup
		for range 64 {
			running.Go(func() {
				failures := 0
				for range 20 {
					ctx, cancel := context.WithTimeout(t.Context(), time.Second)
					if _, err := c.Post(ctx, NewTransaction{}); err != nil {
						failures++
					}
					cancel()
				}
				if failures > 2 {
					t.Errorf("a caller has failed %d times", failures)
				}
			})
		}
		running.Wait()
	})
}
