package contract

import (
	"context"
	"net/http"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/clock/clocktest"
	"coffer/node"
	"coffer/node/exit"
	"coffer/store"
)

// walkFrozen stops business writes with an alarm, as replicas that differ do and
// a node without disk space. Nothing happens until an operator disarms it.
func walkFrozen(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, believing))
	for _, frozen := range []struct {
		kind, code string
	}{{fsm.Diverged, api.CodeWritesFrozen}, {fsm.NoSpace, api.CodeNoSpace}} {
		alarm := fsm.AlarmChange{Kind: frozen.kind, Node: "another", Reason: "test"}
		if _, err := fsm.RaiseAlarm.Submit(askedBy(t, fsm.Actor{Kind: fsm.Node, ID: "test"}), r.node, alarm); err != nil {
			t.Fatal(err)
		}
		for _, e := range c.writes() {
			request, body := r.asInProduction(e)
			r.refused(e, request, body, frozen.code)
			if !e.route.Spec.NoDryRun {
				request.URL.RawQuery = "dryRun=true"
				r.refused(e, request, body, frozen.code)
			}
		}
		if _, err := fsm.DisarmAlarm.Submit(askedBy(t, fsm.Actor{Kind: fsm.Node, ID: "test"}), r.node, alarm); err != nil {
			t.Fatal(err)
		}
	}
	client := newClient(r.node.URL())
	t.Cleanup(client.close)
	openWallet(t, client, signUp(t, r.node, "annette").token, "first")
	checkHealth(t, r.node)
}

// walkClosed takes the cluster away underneath a node that still answers.
func walkClosed(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, believing))
	if err := r.node.Cluster().Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, e := range c.reached() {
		request, body := r.asInProduction(e)
		request.Header.Set("Coffer-Consistency", "linearizable")
		r.refused(e, request, body, api.CodeUnavailable)
	}
}

// dyingNode starts a node whose end is in the hands of the test: exited is called
// where the process would end.
func dyingNode(t *testing.T, dir string, exited func(code int)) *node.Node {
	t.Helper()
	c := node.Config{
		DataDir: dir, HTTPAddr: "127.0.0.1:0", Isolated: true, Strict: true, Version: "test", Logger: apiLog(t), Clock: clocktest.Now,
		FlushBytes: 64 << 20, FlushEvery: time.Minute, LogBudget: 1 << 30, Exit: exited,
	}
	err := c.Complete(settings.Development, func(name string) (string, bool) {
		if text, own := believing[name]; own {
			return text, true
		}
		text, usual := apiEnvironment[name]
		return text, usual
	})
	if err != nil {
		t.Fatal(err)
	}
	n, err := node.Start(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// poison proposes a command that only a newer program knows: no node of this
// one can apply it, so each stops.
func poison(ctx context.Context, n *node.Node) {
	request := fsm.Request{Command: "later.command/1", Actor: fsm.Actor{Kind: fsm.Node, ID: "test"}, RequestID: fsm.NewRequestID()}
	_, _ = n.Propose(ctx, request) // nobody answers
}

// walkDying meets a node that must stop, between its decision and the end of its
// process: what it reads cannot be trusted any more, what it writes stays in the
// log without an answer.
func walkDying(t *testing.T, c *apiContract) {
	dir, exited, end := t.TempDir(), make(chan int), make(chan struct{})
	n := dyingNode(t, dir, func(code int) {
		exited <- code
		<-end
	})
	r := newRoad(t, c, n)
	go poison(t.Context(), n)
	if code := <-exited; code != exit.ExitStorage {
		t.Errorf("the node ends with code %d", code)
	}
	poisoned := n.Cluster().Status().LogLast
	var answers sync.WaitGroup
	var unknown atomic.Int64 // writes that were told so
	for _, e := range c.reached() {
		request, body := r.request(e)
		request.Header.Set("Coffer-Consistency", "linearizable")
		before := n.Cluster().Status()
		done := make(chan struct{})
		answers.Go(func() {
			defer close(done)
			if r.dies(e, request, body) {
				unknown.Add(1)
			}
		})
		eventually(t, e.String()+" is answered, or waits to be written or applied", func() bool {
			select {
			case <-done:
				return true
			default:
				now := n.Cluster().Status()
				return now.LogLast > before.LogLast || now.Requests > before.Requests
			}
		})
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel() // nobody waits for what is under way
	if err := n.Cluster().Close(ctx); err == nil {
		t.Error("a cluster whose machine hangs is closed")
	}
	answers.Wait()
	close(end)
	if err := n.Stop(context.WithoutCancel(t.Context())); err != nil {
		t.Logf("the end: %v", err) // as a node may end that is broken
	}
	if logged := userRequests(t, dir, poisoned); logged == 0 || logged != unknown.Load() {
		t.Errorf("the log holds %d writes, and the outcome of %d was called unknown", logged, unknown.Load())
	}
}

// userRequests counts the requests of users in the log behind an entry.
func userRequests(t *testing.T, dir string, behind uint64) (count int64) {
	t.Helper()
	for _, entry := range logged(t, dir, behind) {
		for _, encoded := range entry.Requests {
			var r fsm.Request
			if err := store.Decode(encoded, &r); err != nil {
				t.Fatal(err)
			}
			if r.Actor.Kind != fsm.Node {
				count++
			}
		}
	}
	return count
}

// logged reads the entries behind one from the log of a stopped node.
func logged(t *testing.T, dir string, behind uint64) (entries []fsm.Entry) {
	t.Helper()
	stored, err := raftboltdb.New(raftboltdb.Options{Path: filepath.Join(dir, "raft.db"), BoltOptions: &bbolt.Options{ReadOnly: true}})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = stored.Close() }() // nothing was written
	last, err := stored.LastIndex()
	if err != nil {
		t.Fatal(err)
	}
	for index := behind + 1; index <= last; index++ {
		var log raft.Log
		if err := stored.GetLog(index, &log); err != nil {
			t.Fatal(err)
		}
		if log.Type != raft.LogCommand {
			continue
		}
		entry, err := fsm.OpenEntry(log.Data)
		if err != nil {
			t.Fatal(err)
		}
		entries = append(entries, entry)
	}
	return entries
}

// dies wants one of the answers of a node that must stop, and returns whether it
// calls the outcome of a write unknown.
func (r *apiRoad) dies(e *endpoint, request *http.Request, body string) (unknown bool) {
	response, answer := r.send(request, body)
	if response == nil {
		return false
	}
	switch {
	case response.StatusCode == http.StatusInternalServerError && says(answer, e.refusal(api.CodeInternal)):
	case response.StatusCode == http.StatusServiceUnavailable && says(answer, e.refusal(api.CodeOutcomeUnknown)) && e.route.Writes():
		return true
	case response.StatusCode == http.StatusServiceUnavailable && says(answer, e.refusal(api.CodeUnavailable)) && e.route.Writes(): // it never left
	case isDown(response.StatusCode, []byte(answer)) && !e.route.Writes():
	default:
		r.t.Errorf("%s answers %d %s", e, response.StatusCode, answer)
	}
	return false
}
