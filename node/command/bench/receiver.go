//go:build measure

package bench

import (
	"context"
	"fmt"
	"io"
	"iter"
	"net/http"
	"sync"
	"time"

	ledger "coffer/http/ledger/client"
)

// eventReceiver takes the webhooks of a ledger, and keeps their ids.
type eventReceiver struct {
	mu      sync.Mutex
	ids     map[string]bool
	repeats int
}

// ServeHTTP counts an event only if its whole body has come.
func (e *eventReceiver) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if _, err := io.Copy(io.Discard, r.Body); err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	id := r.Header.Get("Webhook-Id")
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.ids[id] {
		e.repeats++
	}
	e.ids[id] = true
}

func (e *eventReceiver) counts() (distinct, repeats int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return len(e.ids), e.repeats
}

// await waits for so many distinct events, as long as new ones keep coming.
func (e *eventReceiver) await(ctx context.Context, goal int) error {
	before := 0
	for grownAt := time.Now(); ctx.Err() == nil; pause(ctx, 10*time.Millisecond) {
		arrived, _ := e.counts()
		switch {
		case arrived >= goal:
			return nil
		case arrived > before:
			before = arrived
			grownAt = time.Now()
		case time.Since(grownAt) > patience:
			return fmt.Errorf("%d of %d events have arrived, and none for %v", arrived, goal, patience)
		}
	}
	return ctx.Err()
}

// check fails unless exactly the listed events have arrived.
func (e *eventReceiver) check(events iter.Seq2[ledger.Event, error]) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	listed := 0
	for event, err := range events {
		if err != nil {
			return err
		}
		if !e.ids[event.ID] {
			return fmt.Errorf("the event %s has not arrived", event.ID)
		}
		listed++
	}
	if listed != len(e.ids) {
		return fmt.Errorf("%d events have arrived, and the ledger lists %d", len(e.ids), listed)
	}
	return nil
}
