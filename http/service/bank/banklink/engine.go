package banklink

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

const (
	// lookEvery is the time between two looks at the state. All goroutines look at its multiples,
	// and so share a view.
	lookEvery = 200 * time.Millisecond
	// stepTimeout is how long one command waits for its answer.
	stepTimeout = 30 * time.Second
	// endTimeout is how long the end of a leadership waits for a directory that hangs.
	endTimeout = 5 * time.Second
)

// Engine works on all links while its node leads.
type Engine struct {
	Machine
	bankimport.Importer
	Node   fsm.Actor
	Clock  func() time.Time
	Logger *slog.Logger
}

// Work keeps workers for the present revision of each link, until the context ends.
func (e *Engine) Work(ctx context.Context) {
	var working sync.WaitGroup
	ends := map[link.Ref]context.CancelFunc{}
	for await(ctx, lookEvery) {
		var links []link.Link
		err := e.Reader.Read(ctx, fsm.Stale, func(v *store.View) error {
			links = link.All(v)
			return nil
		})
		if err != nil {
			continue
		}
		outdated := ends
		ends = map[link.Ref]context.CancelFunc{}
		for _, l := range links {
			end, begun := outdated[l.Ref()]
			if !begun {
				end = e.workerOf(&l).begin(ctx, &working)
			}
			ends[l.Ref()] = end
			delete(outdated, l.Ref())
		}
		for _, end := range outdated {
			end()
		}
	}
	waitAtMost(&working, endTimeout)
}

// await waits for the next multiple of a duration, and tells whether the context is still alive.
func await(ctx context.Context, beat time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(time.Until(time.Now().Truncate(beat).Add(beat))):
	}
	return ctx.Err() == nil
}

// waitAtMost may leave a worker behind in a system call. If it wakes up, it is like a deposed leader.
func waitAtMost(working *sync.WaitGroup, timeout time.Duration) {
	ended := make(chan struct{})
	go func() {
		working.Wait()
		close(ended)
	}()
	select {
	case <-ended:
	case <-time.After(timeout):
	}
}

// worker is what the goroutines of one revision of a link share. It does not change.
type worker struct {
	*Engine
	ref    link.Ref
	config link.Config
	copies copies
}

func (e *Engine) workerOf(l *link.Link) *worker {
	return &worker{Engine: e, ref: l.Ref(), config: l.Config, copies: e.copiesOf(l.Config.Tenant)}
}

func (w *worker) begin(ctx context.Context, working *sync.WaitGroup) context.CancelFunc {
	ctx, end := context.WithCancel(ctx)
	working.Go(func() { w.sending().work(ctx) })
	working.Go(func() { w.fetching().work(ctx) })
	working.Go(func() { w.watching().work(ctx) })
	working.Go(func() { w.guardCopies(ctx) })
	return end
}

// view reads the latest state. It returns link.ErrChanged once this revision runs no more.
func (w *worker) view(ctx context.Context, read func(*store.View) error) error {
	return w.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		if _, err := w.ref.Current(v); err != nil {
			return err
		}
		return read(v)
	})
}

// step is the caller of one command.
type step struct {
	context.Context
	actor fsm.Actor
}

func (s step) Origin() fsm.Origin  { return fsm.Origin{Actor: s.actor, RequestID: fsm.NewRequestID()} }
func (s step) Settled(fsm.Outcome) {}

// submit asks for a command as the node.
func submit[In, Out any](ctx context.Context, e *Engine, command fsm.Command[In, Out], in In) (Out, error) {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	return command.Submit(step{ctx, e.Node}, e.Proposer, in)
}
