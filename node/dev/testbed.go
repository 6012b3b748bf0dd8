package dev

import (
	"context"
	"encoding/hex"
	"fmt"
	"slices"
	"sync"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/testbed"
	"coffer/node/task"
	"coffer/store"
)

// Testbed is the testbed.Testbed of a node without peers. It serves one call at a time.
//
// A call first saves its act in a file, together with its id, and then brings the ledger up to date. If that second
// half is cut off, a repeat of the call finishes it.
type Testbed struct {
	DataDir    string
	Clock      *Clock
	ClockMoved func()
	Node       task.Lead
	Importer   bankimport.Importer

	mu sync.Mutex // also held while the bank of the tour works by itself
}

// Exclusively runs a function while no call is served. The Testbed may be nil.
func (t *Testbed) Exclusively(do func()) {
	if t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
	}
	do()
}

func (t *Testbed) read(ctx context.Context, read func(*store.View) error) error {
	return t.Node.Read(ctx, fsm.Linearizable, read)
}

// checkWritable refuses a call before it acts, if the ledger could not follow.
func (t *Testbed) checkWritable(ctx context.Context) error {
	return t.read(ctx, func(v *store.View) error {
		if fsm.StopWrites(fsm.Alarms(v)) {
			return fsm.ErrWriteFrozen
		}
		return ctx.Err()
	})
}

// awaitTasks returns when the leader has done all that some tasks have due by now. Their Next must depend on the state alone.
func (t *Testbed) awaitTasks(ctx context.Context, tasks ...task.Task) error {
	changed, stop := t.Node.Watch()
	defer stop()
	now := store.TimeOf(t.Clock.Now())
	for {
		busy := -1
		err := t.read(ctx, func(v *store.View) error {
			busy = slices.IndexFunc(tasks, func(one task.Task) bool {
				due, hasWork := one.Next(v, now)
				return hasWork && due <= now
			})
			return nil
		})
		if err != nil || busy < 0 {
			return err
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("wait for the task %s: %w", tasks[busy].Name, ctx.Err())
		}
	}
}

// unfinished turns a failure after the act into one that asks the client to repeat its call.
func unfinished(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w: %s", api.ErrOutcomeUnknown, err.Error())
}

// testOperator is the actor as which the test bank binds, exports and imports.
var testOperator = fsm.Actor{Kind: fsm.Operator, ID: "test-bank"}

// asOperator is the caller of one command of testOperator.
type asOperator struct{ context.Context }

func (asOperator) Origin() fsm.Origin {
	return fsm.Origin{Actor: testOperator, RequestID: fsm.NewRequestID()}
}
func (asOperator) Settled(fsm.Outcome) {}

// maxDoneCalls is how many calls the clock remembers, and each bank account too.
const maxDoneCalls = 1000

// doneCall is a call that has acted.
type doneCall struct {
	ID        string
	BodyHash  string
	Reference string `json:",omitempty"` // the bank's, of a deposit or a recall
}

// doneCalls are the latest calls, the oldest first.
type doneCalls []doneCall

// find returns the record of a call, which is new unless the call is a repeat. It refuses an id that came with another request.
func (d doneCalls) find(c testbed.Call) (call doneCall, isRepeat bool, err error) {
	call = doneCall{ID: hex.EncodeToString(c.Origin.RequestID[:]), BodyHash: hex.EncodeToString(c.Origin.BodyHash[:])}
	at := slices.IndexFunc(d, func(earlier doneCall) bool { return earlier.ID == call.ID })
	switch {
	case at < 0:
		return call, false, nil
	case d[at].BodyHash != call.BodyHash:
		return call, false, fsm.ErrKeyReused
	}
	return d[at], true, nil
}

func (d doneCalls) with(call doneCall) doneCalls {
	return append(d[max(0, len(d)+1-maxDoneCalls):], call)
}
