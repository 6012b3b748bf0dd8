package banklink

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/store"
)

// How often the watcher looks at the state, and at sent/.
const (
	watchEvery = time.Second
	guardEvery = 4 * time.Second
)

// watcher finds the bank's silence. It touches no file, so nothing that hangs delays its alarm. It
// also works for a stopped link, whose batches still need an answer.
type watcher struct {
	*worker
	steps   uint64     // of the imports, when arrived was found
	arrived store.Time // of the last statement
}

func (w *worker) watching() *watcher { return &watcher{worker: w} }

func (w *watcher) work(ctx context.Context) {
	for await(ctx, watchEvery) {
		_ = w.step(ctx) // It fails only while the log does, and the next step tries again.
	}
}

func (w *watcher) step(ctx context.Context) error {
	var silence link.Silence
	var isNews bool
	now := w.Clock()
	err := w.Reader.Read(ctx, fsm.Stale, func(v *store.View) error {
		l, _ := link.Of(v, w.ref.Tenant)
		for _, b := range link.Unconfirmed(v, w.ref.Tenant) {
			isLate := b.Interrupted() || b.At.Add(l.Config.Silence) <= store.TimeOf(now)
			if isLate && silence.Batch == 0 && b.UnderWay(v) {
				silence.Batch = b.Number
			}
			isNews = isNews || b.IsOver(v)
		}
		days, err := calendarOf(l.Config.Calendar)
		if err == nil && l.Running(v) && !payment.IsRetired(v, w.ref.Tenant) { // A closed account gets no more statements.
			since := max(l.StartedAt, w.lastStatement(v))
			silence.Statements = now.After(days.twoDaysAfter(since.Std()))
		}
		isNews = isNews || silence != l.Silence
		return nil
	})
	if err != nil || !isNews {
		return err
	}
	_, err = submit(ctx, w.Engine, link.RecordSilence, link.Silent{Tenant: w.ref.Tenant, Silence: silence})
	return err
}

// lastStatement returns when new balances or lines were last imported, by the link or by a person.
// Lines count because some banks state no balances, for which there is another alarm.
func (w *watcher) lastStatement(v *store.View) store.Time {
	intake := payment.IntakeOf(v, w.ref.Tenant)
	if intake.Steps == w.steps {
		return w.arrived
	}
	line, _ := payment.LineAt(v, w.ref.Tenant, intake.Lines)
	w.steps = intake.Steps
	w.arrived = line.At
	for _, s := range payment.Statements(v, w.ref.Tenant) {
		w.arrived = max(w.arrived, s.At)
	}
	return w.arrived
}

// guardCopies halts a running link soon after an unknown batch appears, however far off its next attempt is.
func (w *worker) guardCopies(ctx context.Context) {
	for w.copies.root != "" && await(ctx, guardEvery) {
		err := w.view(ctx, func(*store.View) error { return nil })
		if link.ErrChanged.Is(err) {
			return
		}
		_ = w.guard(ctx) // The attempts meet the same error, and report it.
	}
}
