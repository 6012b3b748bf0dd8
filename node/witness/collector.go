package witness

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/http/api/clock"
	"coffer/ledgerchain"
	"coffer/node/task"
	"coffer/store"
)

const (
	firstPause   = time.Second // after a failure; it doubles
	longestPause = time.Minute
)

// Collector is the leader's work of asking the witnesses of the settings. All are asked
// for the same checkpoint, since a quorum counts below one note. No command waits for it.
type Collector struct {
	Client *http.Client // its timeout is how long one witness can delay the next round
	Tiles  *ledgerchain.TileCache
	Logger *slog.Logger
	Alert  func(text string, about ...any)

	failures map[settings.Witness]failure
}

// failure is what is kept of a witness until it cosigns again.
type failure struct {
	retry   task.Interval
	jitter  time.Duration // by which the pause is shorter
	alerted error
}

// Task is the collector for one leadership.
func (c Collector) Task() task.Task {
	c.failures = map[settings.Witness]failure{}
	return task.Task{Name: "witnesses", Next: c.next, Pass: c.pass}
}

func (c Collector) next(r store.Reader, now store.Time) (first store.Time, found bool) {
	for _, w := range settings.Witnesses.Of(r) {
		if due, ok := c.due(r, w, now); ok && (!found || due < first) {
			first, found = due, true
		}
	}
	return first, found
}

func (c Collector) due(r store.Reader, w settings.Witness, now store.Time) (store.Time, bool) {
	if _, behind := checkpoint.LagOf(r, w.Key); !behind || w.URL == "" {
		return 0, false
	}
	if f, failed := c.failures[w]; failed {
		due, ok := f.retry.Next(r, now)
		return due.Add(-f.jitter.Microseconds()), ok
	}
	return now, true
}

// question is one checkpoint on its way to one witness.
type question struct {
	witness settings.Witness
	signed  checkpoint.Signed
	old     uint64
	err     error
}

func (c Collector) pass(ctx context.Context, lead task.Lead) error {
	var questions []*question
	// A stale state would take a witness that is up to date for one that is ahead.
	err := lead.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		latest, _ := checkpoint.Latest(v)
		now := store.TimeOf(clock.Now(lead))
		for _, w := range settings.Witnesses.Of(v) {
			if due, ok := c.due(v, w, now); ok && due <= now {
				questions = append(questions, &question{witness: w, signed: latest, old: latest.OldSize(v, w.Key)})
			}
		}
		return nil
	})
	var asking sync.WaitGroup
	for _, q := range questions {
		asking.Go(func() { q.err = c.collect(ctx, lead, *q) })
	}
	asking.Wait()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	for _, q := range questions {
		c.record(q.witness, q.err)
	}
	return err
}

func (c Collector) collect(ctx context.Context, lead task.Lead, q question) error {
	lines, err := c.ask(ctx, lead, q)
	if r, _ := errors.AsType[Refusal](err); r.Status == http.StatusConflict && r.Size <= q.signed.Size {
		q.old = r.Size // an answer was lost, or somebody else has fed the witness
		lines, err = c.ask(ctx, lead, q)
	}
	if err != nil {
		return err
	}
	cosigned, err := ledgerchain.AddSignatures(q.signed.Note, lines)
	if err != nil {
		return checkpoint.ErrBadCosignature
	}
	_, err = checkpoint.Cosign.Submit(lead.Caller(ctx), lead, checkpoint.Cosignature{Note: cosigned, Key: q.witness.Key})
	return err
}

func (c Collector) ask(ctx context.Context, lead task.Lead, q question) (lines []byte, err error) {
	var request []byte
	err = lead.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
		request, err = q.signed.Request(ledgerchain.StoredTiles{State: v, Cache: c.Tiles}, q.old)
		return err
	})
	if err != nil {
		return nil, err
	}
	return Ask(ctx, c.Client, q.witness.URL, request)
}

// record lets a witness that fails rest. One that says no needs a person, who is told once;
// one that is away shows in its lag.
func (c Collector) record(w settings.Witness, err error) {
	if err == nil {
		delete(c.failures, w)
		return
	}
	f := c.failures[w]
	f.retry.Length = min(max(firstPause, 2*f.retry.Length), longestPause)
	f.jitter = rand.N(f.retry.Length / 4)
	f.retry.Begin()
	if cause := lastingCause(err); cause != nil && cause != f.alerted {
		f.alerted = cause
		c.Alert(fmt.Sprintf("witness %s (an independent server that cosigns checkpoints of the hash chain) does not cosign: %v%s", Label(w.Key), err, adviceOn(cause)))
	} else {
		c.Logger.Warn("no cosignature", "witness", Label(w.Key), "err", err, "retryIn", f.retry.Length.String())
	}
	c.failures[w] = f
}

func adviceOn(cause error) string {
	refusal, refused := errors.AsType[Refusal](cause)
	switch {
	case !refused:
		return ". Check that the key in COFFER_WITNESSES belongs to the witness at that URL."
	case refusal.Status == http.StatusForbidden:
		return ". If the log key was rotated, give the new public key to whoever runs the witness."
	case refusal.Status == http.StatusNotFound:
		return ". Whoever runs the witness must do that, for a new cluster and again after each restore."
	case refusal.Status == http.StatusBadRequest:
		return ". Retrying will not help, so compare the checkpoints with whoever runs the witness."
	}
	return ". The witness has seen a different history: this cluster was restored, rolled back or tampered with, or a copy of it is running. " +
		"Retrying will not help. Keep all files, and investigate with whoever runs the witness."
}

// lastingCause is the kind of a failure that asking again will not end; nil for all others.
func lastingCause(err error) error {
	if r, refused := errors.AsType[Refusal](err); refused {
		return Refusal{Status: r.Status}
	}
	if errors.Is(err, checkpoint.ErrBadCosignature) {
		return checkpoint.ErrBadCosignature
	}
	return nil
}
